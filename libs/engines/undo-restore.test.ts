import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blockerOf } from '../controllers/restore/target-status.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../kube/object.ts';
import { formatOrigin } from '../members/backup/origin.ts';
import { origin } from '../members/testing/restored.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const pvcs = ({ node }: Cluster) =>
  node.kube
    .kept(resourceTypes.claim)
    .filter(controllerOf)
    .map(({ metadata }) => metadata.uid)
    .sort();

const failureOf = (cluster: Cluster) => blockerOf({ ...cluster.resource(), status: cluster.status }).failure;

/** Until its first new member exists. */
async function restore(cluster: Cluster, restoreName: string) {
  const before = cluster.uids();
  await cluster.annotate('replace-with', formatOrigin({ ...origin, restore: restoreName, restoreName }));
  await cluster.until(() => cluster.uids().some((uid) => !before.includes(uid)));
}

/** Changes the status of pods after each tick of the simulated kubelet. */
function failPods(cluster: Cluster, statusOf: (pod: KubeObject) => object | false) {
  const { tick } = cluster.node;
  cluster.node.tick = () => {
    tick();
    for (const pod of cluster.pods()) pod['status'] = statusOf(pod) || pod['status'];
  };
}

function failLoads(cluster: Cluster, failed: object) {
  const terminated = { exitCode: 1, message: JSON.stringify({ message: 'no', ...failed }) };
  const status = { phase: 'Failed', containerStatuses: [{ name: 'backup', state: { terminated } }] };
  const loaders = new Set();
  failPods(
    cluster,
    ({ metadata }) => metadata.labels?.[labels.engine] === 'load' && loaders.add(metadata.uid) && status,
  );
  return loaders;
}

for (const name of allSimulated.filter((each) => each !== 'app'))
  test(`${name}: after two unfinished restores in place, the old members return, also days later`, async () => {
    const cluster = await reconciled(name);
    const before = pvcs(cluster);
    await restore(cluster, 'first');
    await restore(cluster, 'second');
    cluster.node.skip(3 * 24 * 3_600_000);
    await cluster.annotate('undo-restore', 'second');
    await cluster.rest();
    assert.deepEqual(pvcs(cluster), before);
    assert.deepEqual(['undo-restore', 'replaced-data'].map(cluster.annotation), [undefined, undefined]);
  });

test('an undo survives a crash after each write', async () => {
  const cluster = await reconciled('postgres');
  const before = pvcs(cluster);
  const { kube } = cluster.node;
  const { patch } = kube;
  kube.patch = async (...args) => {
    const patched = await patch(...args);
    if (args[4]) throw new Error('the worker has died');
    return patched;
  };
  await restore(cluster, 'first');
  cluster.node.skip(3 * 24 * 3_600_000);
  await cluster.annotate('undo-restore', 'first');
  await cluster.until(() => !cluster.annotation('replaced-data'));
  kube.patch = patch;
  await cluster.rest();
  assert.deepEqual(pvcs(cluster), before);
});

test('neither another restore nor a finished one is undone', async () => {
  const cluster = await reconciled('postgres', { members: 1 });
  await cluster.annotate('undo-restore', 'other');
  await restore(cluster, 'first');
  const restored = pvcs(cluster);
  await cluster.rest();
  await cluster.annotate('undo-restore', 'first');
  await cluster.rest();
  assert.deepEqual(pvcs(cluster), restored);
});

for (const [code, retryable, attempts] of [
  ['RESTORE_REFUSED', false, 1],
  ['UNEXPECTED', true, 5],
] as const)
  test(`a load that fails with ${code} ends at attempt ${attempts}, and the status has the way back`, async () => {
    const cluster = await reconciled('nats');
    const [before, loaders] = [pvcs(cluster), failLoads(cluster, { code, retryable })];
    await restore(cluster, 'first');
    await cluster.until(() => failureOf(cluster));
    assert.deepEqual([loaders.size, cluster.condition('Blocked')], [attempts, 'True Loading']);
    await cluster.annotate('undo-restore', /undo-restore=(\S+)$/.exec(failureOf(cluster) ?? '')?.[1]);
    await cluster.rest();
    assert.deepEqual([pvcs(cluster), failureOf(cluster)], [before, undefined]);
  });

test('an outage of the store is retried without limit', async () => {
  const cluster = await reconciled('nats');
  const loaders = failLoads(cluster, { code: 'STORE_UNREACHABLE', retryable: true });
  await restore(cluster, 'first');
  await cluster.until(() => loaders.size > 7);
  assert.equal(failureOf(cluster), undefined);
});

test('a member that keeps crashing on its backup fails the restore', async () => {
  const cluster = await reconciled('postgres', { members: 1 });
  await restore(cluster, 'first');
  const crashing = {
    ...{ name: 'restore', restartCount: 1, state: { waiting: { reason: 'CrashLoopBackOff' } } },
    lastState: { terminated: { exitCode: 1, message: 'no such library' } },
  };
  const containerStatuses = [{ name: 'postgres', state: { waiting: { reason: 'PodInitializing' } } }];
  failPods(cluster, () => ({ phase: 'Pending', containerStatuses, initContainerStatuses: [crashing] }));
  await cluster.pass();
  assert.equal(failureOf(cluster), undefined);
  crashing.restartCount = 4;
  await cluster.pass();
  assert.match(failureOf(cluster) ?? '', /no such library.*undo-restore=first$/);
});
