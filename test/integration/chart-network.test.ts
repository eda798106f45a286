import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KubeObject } from '../../libs/kube/object.ts';
import {
  existingServers,
  render,
  replicated,
  scraped,
  withoutLogins,
  workloadsOf,
} from '../support/chart.ts';

/** A pseudo port: any port, but only of database members. */
const anyOfMembers = 0;

test('the chart lets through what the services need, and nothing else', async () => {
  const shared = [53, 5353, 443, 6443];
  const bundled = {
    watcher: { in: [8080], out: [...shared, 4223] },
    worker: { in: [8080], out: [...shared, 4223, anyOfMembers, 6379] },
    observer: { in: [8080], out: [...shared, 4223] },
    nats: { in: [4223], out: [] },
    redis: { in: [6379], out: [] },
    standby: { in: [8080], out: [...shared, 4223, anyOfMembers, 6379, 8080] },
  };
  assert.deepEqual(openPorts(await render(replicated)), sorted(bundled));
  const elsewhere = {
    watcher: { in: [8080], out: [...shared, 4222, 4223] },
    worker: { in: [8080], out: [...shared, 4222, 4223, anyOfMembers, 6380] },
    observer: { in: [8080], out: [...shared, 4222, 4223] },
  };
  assert.deepEqual(openPorts(await render({ ...existingServers, ...replicated })), sorted(elsewhere));
  for (const [endpoint, port] of [
    ['http://collector:4318', 4318],
    ['https://collector.example/otlp', 443],
    ['http://collector', 80],
  ] as const) {
    const { observer } = openPorts(await render({ ...replicated, tracing: { endpoint } }));
    assert.deepEqual(observer?.out, [...new Set([...bundled.observer.out, port])].sort());
  }
});

test('the small pod exposes only what its services need, and never its Redis', async () => {
  const out = [53, 5353, 443, 6443, 4223, anyOfMembers];
  assert.deepEqual(
    openPorts(await render({})),
    sorted({ operator: { in: [8080, 4223], out }, standby: { in: [8080], out: [...out, 8080] } }),
  );
  const operator = { in: [8080], out: [...out, 4222, 6380] };
  assert.deepEqual(
    openPorts(await render(existingServers)),
    sorted({ operator, standby: { ...operator, out: [...operator.out, 8080] } }),
  );
});

test('without logins, the policies follow NATS to its port', async () => {
  const out = [53, 5353, 443, 6443, 4222, anyOfMembers];
  assert.deepEqual(
    openPorts(await render(withoutLogins)),
    sorted({ operator: { in: [8080, 4222], out }, standby: { in: [8080], out: [...out, 8080] } }),
  );
});

test("only Quorate's own pods and the named scrapers reach its metrics", async () => {
  const peersOf = async (values: object): Promise<unknown[]> =>
    (await render(values))
      .flatMap(({ kind, spec }) => (kind === 'NetworkPolicy' ? ((spec as PolicySpec).ingress ?? []) : []))
      .filter((rule) => portsOf(rule).includes(8080))
      .flatMap(({ from }) => from ?? 'anyone');
  const matchLabels = {
    'app.kubernetes.io/name': 'quorate',
    'app.kubernetes.io/instance': 'quorate',
    'app.kubernetes.io/part-of': 'quorate-services',
  };
  const own = { podSelector: { matchLabels } };
  for (const size of [{}, replicated]) {
    assert.deepEqual(await peersOf(size), [own]);
    assert.deepEqual(await peersOf({ ...size, ...scraped }), [own, ...scraped.networkPolicies.scrapers]);
  }
  await assert.rejects(render({ serviceMonitor: { enabled: true } }), /Name it in networkPolicies.scrapers/);
});

type Ports = Record<string, { in: number[]; out: number[] }>;

/** The ports that policies open for each workload. Without a deny-all policy none is listed, since all are open. */
function openPorts(objects: KubeObject[]): Ports {
  const policies = objects.flatMap(({ kind, spec }) =>
    kind === 'NetworkPolicy' ? [spec as PolicySpec] : [],
  );
  const ports = workloadsOf(objects).map(({ metadata, spec }) => {
    const pod = spec.template.metadata.labels;
    const own = policies.filter(({ podSelector }) =>
      Object.entries(podSelector.matchLabels).every(([label, value]) => pod[label] === value),
    );
    const deniesAll = own.some(
      ({ ingress, egress, policyTypes }) => !ingress && !egress && policyTypes.length === 2,
    );
    assert.ok(deniesAll, metadata.name);
    const open = (rules: Rule[]) => rules.flatMap(portsOf);
    return [
      metadata.name.replace(/^quorate-/, ''),
      {
        in: open(own.flatMap(({ ingress = [] }) => ingress)),
        out: open(own.flatMap(({ egress = [] }) => egress)),
      },
    ] as const;
  });
  return sorted(Object.fromEntries(ports));
}

const sorted = (ports: Ports): Ports =>
  Object.fromEntries(
    Object.entries(ports).map(([name, open]) => [
      name,
      { in: [...new Set(open.in)].sort(), out: [...new Set(open.out)].sort() },
    ]),
  );

interface Rule {
  ports?: { port: number }[];
  from?: unknown[];
  to?: object[];
}

function portsOf({ ports, to }: Rule): number[] {
  if (ports) return ports.map(({ port }) => port);
  const members = { matchLabels: { 'app.kubernetes.io/managed-by': 'quorate' } };
  assert.deepEqual(to, [{ namespaceSelector: {}, podSelector: members }]);
  return [anyOfMembers];
}

interface PolicySpec {
  podSelector: { matchLabels: Record<string, string> };
  policyTypes: string[];
  ingress?: Rule[];
  egress?: Rule[];
}
