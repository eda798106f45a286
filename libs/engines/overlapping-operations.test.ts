import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controllerOf, resourceTypes } from '../kube/object.ts';
import { formatOrigin, replacementAnnotation } from '../members/backup/origin.ts';
import { origin } from '../members/testing/restored.ts';
import { reconciled } from './testing/reconciled.ts';

/** An operation ends although another one, or a fault, overlaps with it. */

for (const [name, spec] of [
  ['mysql', { members: 2 }],
  ['postgres', { members: 2 }],
  ['redis with one shard', { replicas: 1 }],
] as const)
  test(`${name}: a rolling update ends although the only replica is on a cordoned node`, async () => {
    const cluster = await reconciled(name, spec);
    const primary = cluster.primary();
    const replica = () => cluster.pods().find(({ metadata }) => metadata.name !== primary);
    await cluster.edit({ pod: { labels: { team: 'shop' } } });
    await cluster.until(() => replica()?.metadata.labels?.['team'] && cluster.node.running().length === 2);
    cluster.node.machines.cordon(Object(replica()?.['spec']).nodeName);
    await cluster.rest();
    assert.ok(cluster.pods().every(({ metadata }) => metadata.labels?.['team']));
    assert.equal(cluster.primary(), primary);
  });

test('a restore in place sets aside a PVC that has lost its labels', async () => {
  const cluster = await reconciled('postgres');
  const claim = () =>
    cluster.node.kube.kept(resourceTypes.claim).find(({ metadata }) => metadata.name === 'example-3') ??
    assert.fail();
  // The persisted state no longer names a replica that is away.
  for (const process of cluster.node.running()) if (process.name === 'example-3') process.frozenTicks = 100;
  await cluster.until(() => !cluster.annotation('notes')?.includes('example-3'));
  claim().metadata.labels = {};
  Object.assign(cluster.resource().metadata.annotations ?? {}, {
    [replacementAnnotation]: formatOrigin(origin),
  });
  await cluster.until(({ plan }) => plan?.reason !== 'Replacing');
  assert.equal(controllerOf(claim()), undefined);
});

test('a replica that a switchover has detached is not replaced while the former primary restarts', async () => {
  const cluster = await reconciled('postgres');
  await cluster.annotate('switchover-to', 'example-2');
  await cluster.until(() => cluster.primary() === 'example-2');
  // The kubelet has not probed it since.
  cluster.node.tick = () => undefined;
  const { status } = Object(cluster.pods().find(({ metadata }) => metadata.name === 'example-3'));
  status.containerStatuses[0].ready = true;
  for (const condition of status.conditions) condition.status = 'True';
  await cluster.lose('example-1');
  await cluster.annotate('replace', 'example-3');
  for (let count = 0; count < 3; count++)
    assert.notEqual((await cluster.pass()).plan?.reason, 'MemberReplaced');
});

test('a former primary is not rewound from a primary that terminates', async () => {
  const cluster = await reconciled('postgres');
  await cluster.annotate('switchover-to', 'example-2');
  await cluster.until(() => cluster.primary() === 'example-2');
  cluster.node.tick = () => undefined;
  await cluster.node.kube.delete(resourceTypes.pod, 'default', 'example-2', { uid: cluster.uids()[1] ?? '' });
  assert.notEqual((await cluster.pass()).plan?.reason, 'PrimaryDeposed');
});

test('a MySQL member rejoins although its deleted PVC blocks its restart', async () => {
  const cluster = await reconciled('mysql');
  const { node } = cluster;
  for (const { metadata } of node.kube.kept(resourceTypes.claim))
    if (metadata.name === 'example-3') metadata.deletionTimestamp = new Date(0).toISOString();
  node.kill('example-3');
  await cluster.annotate('restart-at', new Date(node.nowMs()).toISOString());
  await cluster.until(({ plan }) => plan?.reason === 'MemberJoining');
});
