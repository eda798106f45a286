import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { basename } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { connectBus } from '../../libs/bus/bus.ts';
import type { ClusterIncidents } from '../../libs/inspect/incidents/incident.ts';
import { readPeriod } from '../../libs/inspect/records/period.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { dataOf } from '../../libs/members/auth/password.ts';
import { amountsOf } from '../../libs/usage/sample.ts';
import { logTo } from '../../services/cli/show/log.ts';
import { reply, startScriptedApi } from '../support/kube-api.ts';
import { podReplaced, publishRecords } from '../support/recorded.ts';
import { startNats } from '../support/servers.ts';

/** What `quorate report` and `quorate usage` make of the incidents in a real NATS. */

const hourMs = 3_600_000;
const nowMs = Date.now();
const carts = podReplaced('shop', 'carts', nowMs - hourMs / 2);
const resource = carts
  .flatMap((entry) => ('event' in entry ? [entry.event.event['data'] as KubeObject] : []))
  .findLast(({ kind }) => kind === 'EtcdCluster');
// A phrase of the incident's timeline is made a secret.
const planted = 'the others keep quorum';
const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'carts' }, data: dataOf({ planted }) };

const row = 'FATAL: cannot apply canary@example.org';
const terminated = { exitCode: 1, message: `starting\n${row}\n` };
const crashing = {
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'carts-1', uid: 'crashing' } },
  spec: { containers: [{ name: 'etcd' }] },
  status: { containerStatuses: [{ name: 'etcd', lastState: { terminated } }] },
};
const warning = {
  ...{ apiVersion: 'v1', kind: 'Event', metadata: { name: 'warning' }, involvedObject: { uid: 'crashing' } },
  message: `carts-1 is failing: CrashLoopBackOff (exit code 1: ${row})`,
};

const api = await startScriptedApi(({ url }, response) => {
  const { pathname, searchParams } = new URL(url, 'https://api');
  if (pathname.endsWith('/etcdclusters/carts')) return reply(response, 200, resource);
  const lists: Record<string, object[]> = {
    pods: pathname.includes('/namespaces/shop/') ? [crashing] : [],
    events: [warning],
    secrets: searchParams.has('labelSelector') ? [secret] : [],
  };
  const items = lists[basename(pathname)] ?? [];
  reply(response, 200, { metadata: { resourceVersion: '1' }, items });
});
const nats = await startNats();
const { signal } = new AbortController();
const bus = await connectBus({ url: nats.url, name: 'test', log: logTo(() => {}), signal });
after(async () => {
  await bus.close();
  await Promise.all([api.stop(), nats.stop()]);
});
await publishRecords(nats.url, [...carts, ...podReplaced('shop', 'tills', nowMs - hourMs / 4)]);
const keys = ['etcd/shop/carts', 'etcd/shop/tills', 'etcd/shop/unrecorded'];
const clusters = Object.fromEntries(keys.map((key) => [key, amountsOf({ cpuAsked: 1 })]));
await bus.publishUsage('local', { atMs: nowMs - hourMs, everyMs: 2 * hourMs, lacks: {}, clusters });

async function quorate<Printed>(...args: string[]): Promise<Printed> {
  const env = { ...process.env, KUBECONFIG: api.kubeconfigPath, NATS_URL: nats.url };
  const { stdout } = await promisify(execFile)(process.execPath, ['services/cli/main.ts', ...args], { env });
  return JSON.parse(stdout);
}

test('a bug report has the incidents, also those before its records, without secrets', async () => {
  const since = new Date().toISOString();
  const report = await quorate<{ incidents: ClusterIncidents; records: unknown[] }>(
    ...['report', 'etcd/shop/carts', '--file', '-', '--since', since],
  );
  assert.deepEqual(report.records, []);
  assert.partialDeepStrictEqual(report.incidents.incidents, [
    { cause: { kind: 'PodDeleted', member: 'carts-2' } },
  ]);
  assert.match(JSON.stringify(report.incidents), /\(secret\) without it/);
  assert.ok(!JSON.stringify(report).includes(planted));
});

test('a bug report has nothing of the logs, unless they are asked for', async () => {
  const reportWith = (...flags: string[]) =>
    quorate<{ logs: object; missing: string[] }>('report', 'etcd/shop/carts', '--file', '-', ...flags);
  const plain = await reportWith();
  // Neither read nor tried.
  assert.deepEqual([plain.logs, plain.missing.filter((part) => part.startsWith('log of'))], [{}, []]);
  assert.doesNotMatch(JSON.stringify(plain), /canary/);
  assert.match(JSON.stringify(plain), /carts-1 is failing: CrashLoopBackOff \(exit code 1: /);
  assert.equal(JSON.stringify(await reportWith('--logs')).match(/canary/g)?.length, 2);
});

test('usage has the availability of each cluster and namespace, and none without records', async () => {
  type Row = Record<string, number>;
  const [carts, tills, unrecorded] = await quorate<[Row, Row, Row]>('usage', '--json');
  for (const { availability_min_percent: least = 0, availability_max_percent: most } of [carts, tills])
    assert.ok(least > 99 && least < 100 && most === 100, `${least} to ${most}`);
  const [cartsHours = 0, tillsHours = 0] = [carts['availability_hours'], tills['availability_hours']];
  assert.ok(Math.abs(cartsHours - tillsHours - 0.25) < 0.001);
  assert.partialDeepStrictEqual(unrecorded, { cluster: keys[2], availability_min_percent: null });

  const [shop] = await quorate<[Row]>('usage', '--json', '--by', 'namespace');
  assert.ok(Math.abs(Number(shop['downtime_max_seconds']) - 2 * Number(carts['downtime_max_seconds'])) < 0.2);
  const [without] = await quorate<[Row]>('usage', '--json', '--no-availability');
  assert.partialDeepStrictEqual(without, { cluster: keys[0], availability_hours: null });
});

test("a period's records can be limited, and begin with the resource as it was before them", async () => {
  const wanted = { kube: 'local', key: { engine: 'etcd', namespace: 'shop', name: 'carts' }, signal };
  const cut = await readPeriod(bus, { ...wanted, since: new Date(0), most: 2 });
  assert.deepEqual([cut.isCut, cut.records.length], [true, 4]);
  assert.equal(
    JSON.stringify(cut.records.at(-1)),
    JSON.stringify(carts.findLast((entry) => 'decision' in entry)),
  );

  // It reads from three hours before the period.
  const since = new Date(Date.now() + 3 * hourMs);
  const later = podReplaced('shop', 'carts', Date.now())
    .filter((entry) => 'event' in entry)
    .slice(-1);
  await publishRecords(nats.url, later);
  const { records } = await readPeriod(bus, { ...wanted, since });
  assert.equal(records.length, 2);
  assert.partialDeepStrictEqual(records[0], { event: { event: { data: resource } } });
});
