import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels, resourceTypes } from '../kube/object.ts';
import type { Facts } from '../members/facts/facts.ts';
import { observeIsolation } from '../members/observe/isolation.ts';
import { breakDisk } from '../members/testing/disk-faults.ts';
import { resumeTimers, withTimers } from '../reconciler/timers.ts';
import { mongodbRules } from './mongodb/rules.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const labelled = (cluster: Cluster, label: string) =>
  cluster.pods().flatMap(({ metadata }) => (metadata.labels?.[label] ? metadata.name : []));

async function neverFences(cluster: Cluster) {
  for (let count = 0; count < 12; count++) {
    await cluster.pass();
    assert.deepEqual(labelled(cluster, labels.fenced), []);
  }
}

for (const engine of allSimulated.filter((name) => name !== 'app'))
  test(`${engine} fences a frozen member from clients until it is back, but none if all are silent`, async () => {
    const cluster = await reconciled(engine);
    const all = cluster.node.running();
    const frozen = all.find(({ name }) => name === cluster.primary()) ?? all[0] ?? assert.fail();
    frozen.frozenTicks = 500;
    await cluster.until(() => labelled(cluster, labels.fenced).length > 0);
    assert.deepEqual(labelled(cluster, labels.fenced), [frozen.name]);
    assert.notEqual(cluster.primary(), frozen.name);
    frozen.frozenTicks = 1;
    await cluster.rest();
    assert.deepEqual([labelled(cluster, labels.fenced), labelled(cluster, labels.serving)], [[], []]);

    for (const process of cluster.node.running()) process.hiddenTicks = 500;
    await neverFences(cluster);
  });

for (const engine of ['postgres', 'mysql', 'kafka'] as const)
  test(`${engine} does not fence a member that only Quorate cannot reach`, async () => {
    const cluster = await reconciled(engine);
    Object.assign(cluster.node.running().findLast(({ name }) => name !== cluster.primary()) ?? {}, {
      hiddenTicks: 500,
    });
    await neverFences(cluster);
  });

test('a fenced pod that Kubernetes still takes for ready leaves the client Service', async () => {
  const cluster = await reconciled('zookeeper');
  const [lost = assert.fail(), ...others] = cluster.node.running().toReversed();
  lost.hiddenTicks = 500;
  await cluster.until(() => labelled(cluster, labels.fenced).length > 0);
  const service = await cluster.node.kube.get(resourceTypes.service, 'default', 'example-client');
  assert.equal(Object(service?.['spec']).selector[labels.serving], 'true');
  assert.deepEqual(labelled(cluster, labels.serving).sort(), others.map(({ name }) => name).sort());
});

test('a primary whose disk hangs is fenced from clients, although it answers', async () => {
  const cluster = await reconciled('postgres');
  const old = cluster.primary();
  breakDisk(cluster.node, old, 'unkillable');
  await cluster.until(() => labelled(cluster, labels.fenced).length > 0);
  assert.deepEqual(labelled(cluster, labels.fenced), [old]);
  assert.notEqual(cluster.primary() ?? old, old);
});

test('a member that is cut off is fenced only once that has outlasted an election', async () => {
  const cluster = await reconciled('mongodb');
  const apart = Object.assign(cluster.node.running().at(-1) ?? assert.fail(), { isCutOff: true });
  await neverFences(cluster);
  const [{ facts }, nowMs] = [await cluster.pass(), cluster.node.nowMs()];
  let last: Parameters<typeof resumeTimers>[0];
  const fencedAfter = (ms: number) => {
    const timers = resumeTimers(last, () => ms);
    const isolated = withTimers(timers, () => observeIsolation(mongodbRules, facts as Facts, nowMs + ms));
    last = { value: timers.running(), ageMs: 3000 };
    const seen = { ...(facts as Facts), ...isolated };
    const { steps } = cluster.engine.plan(mongodbRules.resource.spec.parse({}), seen, nowMs + ms);
    return steps.filter(({ why }) => why.includes('fencing it')).map(({ subject }) => subject);
  };
  assert.deepEqual([0, 3000, 6000].map(fencedAfter), [[], [], [apart.name]]);
});
