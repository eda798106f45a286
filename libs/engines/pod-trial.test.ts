import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { describe, test } from 'node:test';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypes } from '../kube/object.ts';
import { isReady } from '../members/testing/faults.ts';
import { flawedPods, sidecarsFail, tooLarge } from '../members/testing/flaws.ts';
import { forecast } from '../reconciler/forecast.ts';
import { observeForForecast } from '../reconciler/observe-for-forecast.ts';
import { replay } from '../reconciler/replay.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';
import { zookeeperRules } from './zookeeper/rules.ts';

/** An edit of the pods proves itself on one member, and repairs build from what last worked. */

const onRequest = { maintenance: { windows: [] } };
type Cluster = Awaited<ReturnType<typeof reconciled>>;

for (const name of allSimulated)
  test(`${name}: while a bad edit waits for the window, lost pods return without it`, async () => {
    const cluster = await reconciled(name, onRequest);
    await cluster.edit({ pod: flawedPods.unmounted });
    await cluster.lose();
    await cluster.until(({ plan }) => {
      assert.deepEqual(cluster.having('flaw-'), []);
      return plan?.reason === 'AwaitingMaintenanceWindow';
    });
  });

for (const flaw of ['ignored', 'unmounted', 'crashing', 'sidecarsFailing'] as const) {
  test(`a pod that is ${flaw} is recreated after the revert, also outside the window`, async () => {
    const cluster = await reconciled('etcd');
    await cluster.edit({ pod: flawedPods[flaw] });
    await cluster.until(() => cluster.having('flaw-').length > 0);
    await cluster.edit({
      pod: { schedulerName: null, volumes: null, env: null, sidecars: null },
      ...onRequest,
    });
    await cluster.rest();
    assert.deepEqual(cluster.having('flaw-'), []);
  });

  test(`a pod that is ${flaw} is the only one, falls back, and is tried again on request`, async () => {
    const cluster = await reconciled('postgres');
    const tried = new Set<string>();
    await cluster.edit({ pod: flawedPods[flaw] });
    await cluster.until(({ plan }) => {
      for (const each of cluster.having('flaw-')) tried.add(each);
      cluster.node.skip(2000);
      return plan?.blocked;
    });
    assert.deepEqual(
      [tried.size, cluster.having('flaw-'), cluster.condition('SpecApplied')],
      [1, [], 'False PodSpecRefused'],
    );
    cluster.node.disturbances.flawOf = () => undefined;
    await cluster.annotate('restart-at', new Date(cluster.node.nowMs()).toISOString());
    await cluster.rest();
    assert.equal(cluster.having('flaw-').length, 3);
    // The value of a variable is secret.
    assert.doesNotMatch(JSON.stringify(cluster.decisions), /flaw-crashing/);
    for (const decision of cluster.decisions)
      assert.deepEqual(replay(cluster.engine, decision), { outcome: 'equal' });
  });
}

for (const name of ['mongodb', 'kafka', 'cassandra'] as const)
  test(`${name}: a member falls back soon if another vanishes with its PVC, and is what it was`, async () => {
    const cluster = await reconciled(name);
    const { kube } = cluster.node;
    const servers = () => cluster.pods().map(({ spec }) => Object(spec).containers[0]);
    const [{ image, command }] = servers();
    await cluster.edit({ image, pod: flawedPods.ignored });
    await cluster.until(() => cluster.having('flaw-').length > 0);
    const lost = cluster.pods().find(({ metadata }) => !cluster.having('flaw-').includes(metadata.name));
    for (const type of [resourceTypes.pod, resourceTypes.claim])
      for (const each of kube.kept(type))
        if (each.metadata.name === lost?.metadata.name) kube.remove(type, each);
    const lostMs = cluster.node.nowMs();
    await cluster.until(() => cluster.pods().length > 1 && cluster.having('flaw-').length === 0);
    assert.ok(cluster.node.nowMs() - lostMs < 40_000);
    for (const server of servers()) assert.equal(server.command[2], command[2]);
  });

test('members that all fail with the spec that worked get the edit, also outside the window', async () => {
  for (const flaw of ['crashing', 'refused', 'unschedulable'] as const) {
    const cluster = await reconciled('zookeeper', onRequest);
    cluster.node.disturbances.flawOf = (pod) => (pod.metadata.labels?.['cure'] ? undefined : flaw);
    await cluster.edit({ pod: { labels: { cure: 'yes' } } });
    await cluster.lose();
    await cluster.rest();
    assert.equal(cluster.node.running().length, 3);
  }
});

describe('a pod that the API server refuses', () => {
  test('replaces no running one, and is tried again after a minute', async () => {
    const cluster = await reconciled('postgres', { members: 1 });
    const uids = cluster.uids();
    await cluster.edit({ pod: flawedPods.refused });
    await cluster.rest('PodSpecRefused');
    assert.deepEqual(cluster.uids(), uids);
    assert.match(cluster.status.blocked?.evidence ?? '', /is forbidden/);
    cluster.node.disturbances.flawOf = () => undefined;
    cluster.node.skip(60_000);
    await cluster.rest();
    assert.deepEqual(cluster.having('flaw-'), ['example-1']);
  });

  test('ends the forecast as Blocked', async () => {
    const { engine, node, key, edit } = await reconciled('postgres', { members: 1 });
    const resource = await edit({ pod: { resources: { requests: { cpu: '2' }, limits: { cpu: '1' } } } });
    const { signal } = new AbortController();
    const found = await forecast(engine, {
      ...(await observeForForecast(engine, { key, kube: node.kube, resource, signal }, true)),
      ...{ resource, spec: engine.resource.spec.parse(resource['spec']), nowMs: node.nowMs() },
      dryRunCreate: () => Promise.reject(new QuorateError('KUBE_INVALID', 'the request is above the limit')),
    });
    assert.deepEqual([found?.end, found?.steps.map(({ step }) => step)], ['blocked', ['tryPod']]);
  });
});

for (const name of allSimulated)
  test(`${name}: a resize is done in place outside the window, and an infeasible one stops at the first pod`, async () => {
    const cluster = await reconciled(name, onRequest);
    const before = [cluster.uids(), cluster.primary()];
    await cluster.edit({ pod: { resources: { requests: { cpu: '20m' } } } });
    await cluster.rest();
    assert.equal(cluster.having('"20m"').length, cluster.pods().length);
    await cluster.edit({ pod: tooLarge });
    await cluster.rest('PodSpecOnTrial');
    assert.deepEqual(
      [cluster.having('"cpu":"500"').length, cluster.uids(), cluster.primary()],
      [1, ...before],
    );
    assert.match(cluster.condition('SpecApplied'), /^False/);
  });

describe('sidecars', () => {
  /** As the endpoints controller would count them. */
  function endpointsOf({ node, pods }: Cluster, service: string): number {
    const found = node.kube.kept(resourceTypes.service).find(({ metadata }) => metadata.name === service);
    const { selector, publishNotReadyAddresses } = Object(found?.['spec']);
    return pods()
      .filter(({ metadata }) =>
        Object.entries(selector).every(([label, value]) => metadata.labels?.[label] === value),
      )
      .filter((pod) => publishNotReadyAddresses || isReady(pod)).length;
  }
  function fail(cluster: Cluster, count: number): void {
    for (const [index, { metadata }] of cluster.pods().entries())
      Object.assign(metadata.annotations ?? {}, { [sidecarsFail]: index < count ? 'yes' : '' });
  }
  const withSidecar = { pod: { sidecars: [{ name: 'sidecar', image: 'sidecar:1' }] } };

  test('unready ones hurry no edit: it waits for the window, and goes one at a time, after a switchover', async () => {
    const cluster = await reconciled('postgres', { ...withSidecar, ...onRequest });
    const uids = cluster.uids();
    cluster.node.disturbances.flawOf = () => 'sidecarsFailing';
    await cluster.edit({ pod: { priorityClassName: 'high' } });
    cluster.node.skip(3_600_000);
    await cluster.rest('AwaitingMaintenanceWindow');
    assert.deepEqual(cluster.uids(), uids);
    await cluster.edit({ maintenance: null });
    await cluster.until(({ plan }) => {
      assert.ok(cluster.node.running().length >= 2 && plan?.reason !== 'PrimaryLost');
      return plan?.reason === 'Healthy';
    });
    assert.equal(cluster.having('"high"').length, 3);
  });

  test('a broken exporter takes no member out of service, and is reported', async () => {
    const cluster = await reconciled('postgres', { monitoring: {} });
    fail(cluster, 2);
    await cluster.rest();
    assert.deepEqual(
      [endpointsOf(cluster, 'example-client'), endpointsOf(cluster, 'example-replica')],
      [3, 2],
    );
    cluster.node.skip(70_000);
    await cluster.rest();
    assert.deepEqual(
      [cluster.condition('Available'), cluster.condition('Degraded')],
      ['True Serving', 'True MemberNotReady'],
    );
    Object.assign(cluster.node.running().at(-1) ?? {}, { frozenTicks: 3 });
    await cluster.pass();
    assert.equal(endpointsOf(cluster, 'example-client'), 2);
    fail(cluster, 0);
    await cluster.rest();
    assert.doesNotMatch(
      JSON.stringify([cluster.pods(), cluster.node.kube.kept(resourceTypes.service)]),
      /io\/serving/,
    );
  });

  test("the user's own take their members out of service, but never the last", async () => {
    const cluster = await reconciled('etcd');
    await cluster.edit(withSidecar);
    await cluster.rest();
    for (const [failing, endpoints] of [
      [1, 2],
      [3, 3],
    ] as const) {
      fail(cluster, failing);
      await cluster.rest();
      assert.equal(endpointsOf(cluster, 'example-client'), endpoints);
    }
  });
});

test('an edit from which no pod can be built replaces no running one', async ({ mock }) => {
  const cluster = await reconciled('zookeeper');
  const [uids, { process }] = [cluster.uids(), zookeeperRules];
  mock.method(zookeeperRules, 'process', (member: Parameters<typeof process>[0]) =>
    member.template.pod.labels ? assert.fail('no labels') : process(member),
  );
  await cluster.edit({ pod: { labels: { team: 'a' } } });
  await cluster.rest('PodSpecRefused');
  assert.deepEqual(cluster.uids(), uids);
  assert.match(cluster.status.blocked?.evidence ?? '', /cannot be built: no labels/);
});

test('the trial of the largest spec fits into the 256 KiB of annotations, beside the copy of kubectl apply', async () => {
  const env = [{ name: 'LARGE', value: randomBytes(49_000).toString('base64') }];
  const cluster = await reconciled('zookeeper', { pod: { env } });
  await cluster.edit({ pod: { labels: { team: 'a' } } });
  await cluster.until(({ plan }) => {
    const { metadata, spec } = cluster.resource();
    const all = [JSON.stringify(spec), ...Object.entries(metadata.annotations ?? {}).flat()];
    assert.ok(all.join('').length < 200 * 1024, `${all.join('').length} bytes`);
    return plan?.reason === 'Healthy';
  });
  assert.ok(cluster.pods().every(({ metadata }) => metadata.labels?.['team'] === 'a'));
});
