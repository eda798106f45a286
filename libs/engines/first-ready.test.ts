import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { formatOrigin } from '../members/backup/origin.ts';
import { origin } from '../members/testing/restored.ts';
import { readinessOf } from '../reconciler/readiness.ts';
import { mountingBackups } from './testing/mounting-backups.ts';
import { applied } from './testing/reconciled.ts';
import { allSimulated, type SimulatedCluster, simulated } from './testing/simulated.ts';

/** Deployments wait for Ready, and then start to write. So no restart and no setup of replication may come after it. */

async function assertDoneWhenReady(cluster: ReturnType<typeof applied>): Promise<void> {
  const state = () => [cluster.condition('Ready'), cluster.condition('Durable'), cluster.uids()];
  // MySQL's Ready is that of Oracle's API.
  await cluster.until(() => cluster.condition('Reconciling').startsWith('False'));
  const first = state();
  await cluster.rest();
  assert.deepEqual(state(), first);
}

for (const name of allSimulated)
  test(`${name}: a new cluster is done when it is first Ready`, () => assertDoneWhenReady(applied(name)));

for (const name of allSimulated)
  test(`${name}: the status of a new cluster names no field as changed`, async () => {
    const messages: string[] = [];
    await simulated(name).until('it rests', ({ status, steps, reason }) => {
      messages.push(...(status?.conditions ?? []).map(({ message }) => message));
      return reason === 'Healthy' && steps.length === 0;
    });
    assert.deepEqual(
      messages.filter((message) => message.includes('changed since')),
      [],
    );
  });

const kubernetesSteps = /^(apply(Budget|Service)|keepPassword|noteBegun|recordNotes|setLabels|takeClaim)$/;

/** The steps on the servers that are planned while the status says that all is done. */
async function stepsWhileReady({ until }: SimulatedCluster): Promise<string[]> {
  const found: string[] = [];
  await until('it rests', ({ status, steps, reason }) => {
    const [, reconciling] = readinessOf(status?.conditions ?? [], false);
    if (status && reconciling?.status === 'False')
      found.push(
        ...steps.flatMap(({ step, independent }) => (independent || kubernetesSteps.test(step) ? [] : step)),
      );
    return reason === 'Healthy' && steps.length === 0;
  });
  return found;
}

for (const name of allSimulated)
  test(`${name}: no server of a new cluster is set up after Ready`, async () =>
    assert.deepEqual(await stepsWhileReady(simulated(name)), []));

for (const edit of [{ replicas: 2 }, { shards: 4 }])
  test(`redis is Ready with ${JSON.stringify(edit)} only when the new nodes are in their shards`, async () => {
    const cluster = simulated('redis');
    await cluster.settle();
    cluster.edit(edit);
    assert.deepEqual(await stepsWhileReady(cluster), []);
  });

test('postgres is Ready only when a failover to its first replica is possible', async () => {
  const cluster = applied('postgres', { members: 1 });
  await cluster.rest();
  await cluster.edit({ members: 2 });
  await assertDoneWhenReady(cluster);
});

for (const [name] of mountingBackups)
  test(`${name}: a restored cluster is done when it is first Ready`, async () => {
    const cluster = applied(name);
    await cluster.annotate('restored-from', formatOrigin({ ...origin, releasesClaim: true }));
    await assertDoneWhenReady(cluster);
  });

// The last pod of a rolling update may still answer, and no other is outdated.
for (const name of allSimulated)
  test(`${name}: a cluster is not done while a member's pod terminates`, async (t) => {
    const cluster = simulated(name);
    await cluster.settle();
    const pod = cluster.pods().at(-1) ?? assert.fail();
    const deletionTimestamp = new Date(cluster.node.nowMs() + 30_000).toISOString();
    cluster.node.kube.put(resourceTypes.pod, { ...pod, metadata: { ...pod.metadata, deletionTimestamp } });
    t.mock.method(cluster.node, 'tick', () => undefined);
    const [, reconciling] = readinessOf((await cluster.pass()).status?.conditions ?? assert.fail(), false);
    assert.equal(reconciling?.status, 'True');
  });
