import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels, resourceTypes } from '../../../kube/object.ts';
import { reconciled } from '../../testing/reconciled.ts';
import type { Data } from '../simulator/server.ts';
import { imagesWithOtherCollation } from '../simulator/simulator.ts';
import { noSlotSync } from '../slots.ts';

async function withSlot(spec: object = {}) {
  const cluster = await reconciled('postgres', { members: 3, ...spec });
  const { kube } = cluster.node;
  const primary = cluster.primary() ?? assert.fail();
  const dataOf = (name: string) => cluster.node.disks().get(name)?.['data'] as Data;
  dataOf(primary).slots = ['cdc'];
  const cordon = (member: string) => {
    const { nodeName } = Object(cluster.pods().find(({ metadata }) => metadata.name === member)?.['spec']);
    const node = kube.kept(resourceTypes.node).find(({ metadata }) => metadata.name === nodeName);
    Object.assign(node ?? assert.fail(), { spec: { unschedulable: true } });
  };
  const budget = () => Object(kube.kept(resourceTypes.budget)[0]?.['spec']);
  const blocked = async () => (await cluster.until(({ plan }) => plan?.blocked)).plan?.blocked;
  return { cluster, primary, dataOf, cordon, budget, blocked };
}

test('a rolling update stops before the primary, until the loss of its logical slot is accepted', async () => {
  const { cluster, primary, blocked } = await withSlot();
  await cluster.edit({ pod: { nodeSelector: { disk: 'nvme' } } });
  assert.equal((await blocked())?.loss, 'cdc');
  assert.deepEqual([cluster.primary(), cluster.having('nvme').length], [primary, 2]);
  await cluster.annotate('accept-loss', 'cdc');
  await cluster.rest();
  assert.equal(cluster.having('nvme').length, 3);
});

test('a drain of the primary waits until a replica has synced the slot, and that replica is promoted', async () => {
  const { cluster, primary, dataOf, cordon, budget, blocked } = await withSlot();
  await cluster.rest();
  assert.equal(budget().minAvailable, 3);
  cordon(primary);
  assert.match((await blocked())?.evidence ?? '', /stays primary.*slots cdc$/);
  assert.deepEqual([cluster.primary(), budget().minAvailable], [primary, 3]);
  dataOf('example-3').slotSync = { ...noSlotSync, synced: ['cdc'] };
  await cluster.until(() => cluster.primary() === 'example-3');
});

test('a slot holds up neither the drain of a replica nor a failover', async () => {
  const { cluster, primary, cordon, budget } = await withSlot();
  cordon('example-2');
  await cluster.rest();
  assert.equal(budget().minAvailable, 2);
  assert.match(JSON.stringify(budget().selector), /"NotIn","values":\["2"\]/);
  await cluster.lose(primary);
  await cluster.until(() => ![primary, undefined].includes(cluster.primary()));
});

test('a major upgrade does not begin while it would drop a slot', async () => {
  const { cluster, blocked } = await withSlot({ version: '16.4' });
  await cluster.edit({ version: '17.2', majorUpgrade: 'pg_upgrade' });
  assert.match((await blocked())?.evidence ?? '', /major upgrade.*cdc/);
  assert.equal(cluster.pods().length, 3);
  await cluster.annotate('accept-loss', 'cdc');
  await cluster.until(() => cluster.pods().length === 4);
});

test('an image with another collation reaches one replica, which serves no reads, until it is reverted or accepted', async () => {
  const cluster = await reconciled('postgres', { members: 3, version: '17.2' });
  const primary = cluster.primary();
  const readers = () => cluster.pods().filter(({ metadata }) => metadata.labels?.[labels.role] === 'replica');
  imagesWithOtherCollation.add(Object(cluster.pods()[0]?.['spec']).containers[0].image.replace(/2$/, '3'));
  async function tryImage(): Promise<string | undefined> {
    await cluster.edit({ version: '17.3' });
    const { plan } = await cluster.until((each) => each.plan?.blocked);
    assert.deepEqual([cluster.having(':17.3').length, readers().length, cluster.primary()], [1, 1, primary]);
    return plan?.blocked?.loss;
  }
  await tryImage();
  await cluster.edit({ version: '17.2' });
  await cluster.rest();
  assert.deepEqual([cluster.having(':17.3').length, readers().length], [0, 2]);
  await cluster.annotate('accept-loss', await tryImage());
  await cluster.rest();
  assert.equal(cluster.having(':17.3').length, 3);
});
