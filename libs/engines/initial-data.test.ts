import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../kube/definition.ts';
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

test('a cluster whose original still archives starts as an inert copy', async () => {
  const cluster = await asking('postgres', { backup });
  await answer(cluster, 0, { folder: 'the/newest', isGrowing: true });
  const inert = await cluster.until(
    'it reports that',
    ({ status }) => status?.conditions.some(({ type }) => type === 'Inert') === true,
  );
  assert.match(JSON.stringify(inert.status), /subscriptions/);
});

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

const annotationOf = ({ node, engine }: SimulatedCluster, name: string): string =>
  node.kube.kept(resourceTypeOf(engine.resource))[0]?.metadata.annotations?.[`quorate.io/${name}`] ?? '';

test('a recovered cluster has the volumes that it had, and is inert if it was', async () => {
  const cluster = await asking('postgres', { backup, storage: { size: '400Mi', max: '2Gi' } });
  const needs = { had: { sizes: { data: '900Mi' }, inert: 'server' }, volumes: {} };
  await answer(cluster, 0, { folder: 'the/newest', needs });
  await cluster.settle();
  const sizes = cluster.node.kube
    .kept(resourceTypes.claim)
    .map(({ spec }) => Object(spec).resources.requests.storage);
  assert.deepEqual([new Set(sizes), annotationOf(cluster, 'inert')], [new Set(['900Mi']), 'server']);
});

const snapshots = [{ volume: 'data', name: 'gone', sizeBytes: 1 }];
const ofSnapshots = { folder: 'postgres/default/example/c/20261217T030000-snapshot-ab12-1', snapshots };

test('without the newest snapshot, a cluster starts from an older backup that the archive continues', async () => {
  const cluster = await asking('postgres', { backup });
  await answer(cluster, 0, { ...ofSnapshots, fallback: { folder: 'the/older', at: '2026-12-17T04:00:00Z' } });
  assert.match(annotationOf(cluster, 'restored-from'), /"the\/older".*2026-12-17T04/);
});

test('if that loses writes, it waits for the command in its status', async () => {
  const cluster = await asking('postgres', { backup });
  const fallback = { folder: 'the/older', losesSince: '2026-12-13T03:00:00Z' };
  const { blocked } = await answer(cluster, 0, { ...ofSnapshots, fallback });
  assert.match(blocked?.evidence ?? '', /no VolumeSnapshot.*lacks the writes since 2026-12-13T03:00:00Z/);
  assert.equal(annotationOf(cluster, 'restored-from'), '');
  const [, key = '', value] = /annotate .* (\S+)=(\S+)$/.exec(blocked?.action ?? '') ?? [];
  const metadata = { annotations: { [key]: value } };
  await cluster.node.kube.patch(resourceTypeOf(cluster.engine.resource), 'default', 'example', { metadata });
  await cluster.pass();
  assert.match(annotationOf(cluster, 'restored-from'), /"the\/older"/);
});

for (const [name, version, later] of [
  ['postgres', '14.19', '15.18'],
  ['zookeeper', '3.8.4', '3.9.6'],
] as const)
  test(`${name} ${version} says at once that it cannot be backed up, and names a version that can`, async () => {
    const backedUp = async (spec: object) => {
      const { status } = await simulated(name, {
        backup: { to: backup.to, schedule: '0 3 * * *' },
        ...spec,
      }).pass();
      return status?.conditions.find(({ type }) => type === 'BackedUp');
    };
    const { status, reason, message = '' } = (await backedUp({ version })) ?? {};
    assert.deepEqual([status, reason], ['False', 'BackupUnsupported']);
    assert.match(message, /raise spec.version/);
    assert.equal((await backedUp({ version: later }))?.reason, 'NoneYet');
  });
