import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../kube/object.ts';
import { allSimulated, type SimulatedCluster, simulated } from './testing/simulated.ts';

/** A cluster with `backup.recover` creates no member before it knows its data, whatever its engine. */

const backup = { to: { s3: { bucket: 'backups' } }, recover: true };

const namesOf = ({ pods }: SimulatedCluster): string[] => pods().map(({ metadata }) => metadata.name);

/** The simulator runs no job, so this ends it. */
async function answer(cluster: SimulatedCluster, exitCode: number, words: object) {
  const { tick } = cluster.node;
  const terminated = {
    exitCode,
    message: JSON.stringify(words),
    finishedAt: new Date(cluster.nowMs()).toISOString(),
  };
  cluster.node.tick = () => {
    tick();
    for (const pod of cluster.pods().filter(({ metadata }) => metadata.name.includes('-find-')))
      pod['status'] = { containerStatuses: [{ name: 'backup', state: { terminated } }] };
  };
  return cluster.pass();
}

async function asking(...asked: Parameters<typeof simulated>): Promise<SimulatedCluster> {
  const cluster = simulated(...asked);
  for (let count = 0; count < 3; count++) await cluster.pass();
  assert.match(namesOf(cluster).join(), /^example-find-\w+$/);
  assert.deepEqual(cluster.node.kube.kept(resourceTypes.claim), []);
  return cluster;
}

const fetchJobOf = (pod: KubeObject): string =>
  JSON.stringify((pod['spec'] as { initContainers?: object[] }).initContainers ?? []);

for (const name of allSimulated) {
  const spec = { backup, ...(name === 'app' && { save: ['save'], load: ['load'] }) };

  test(`${name} starts empty only after a listing without backups`, async () => {
    const cluster = await asking(name, spec);
    const failed = await answer(cluster, 1, {
      code: 'STORE_REFUSED',
      message: 'AccessDenied',
      retryable: false,
    });
    assert.match(failed.blocked?.evidence ?? '', /AccessDenied/);
    assert.equal(namesOf(cluster).length, 1);
    await answer(cluster, 0, { folder: null });
    await cluster.settle();
    assert.doesNotMatch(namesOf(cluster).join(), /find/);
  });

  test(`${name} starts from the backup that was found`, async () => {
    const cluster = await asking(name, spec);
    assert.equal((await answer(cluster, 0, { folder: 'the/newest' })).reason, 'InitialDataFound');
    await cluster.until('a pod restores it', () =>
      cluster.pods().some((pod) => JSON.stringify(pod).includes('the/newest')),
    );
  });
}

test('retained PVCs come before any backup', async () => {
  const cluster = await asking('postgres', { backup });
  await answer(cluster, 0, { folder: null });
  await cluster.settle();
  await cluster.undo();
  await answer(cluster, 0, { folder: 'the/newest' });
  await cluster.settle();
  assert.doesNotMatch(cluster.pods().map(fetchJobOf).join(), /newest/);
});

test('a one-time copy needs a destination', async () => {
  const { blocked } = await simulated('etcd', { source: { host: 'old' } }).pass();
  assert.equal(blocked?.action, 'set spec.backup.to');
  await asking('etcd', { source: { host: 'old' }, backup });
});
