import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { createSoleStream } from './nats/simulator/simulator.ts';
import { reconciled } from './testing/reconciled.ts';

async function withSoleStreamOn(member: string) {
  const cluster = await reconciled('nats', { members: 3 });
  assert.equal(cluster.condition('SurvivesNodeLoss'), 'True Spread');
  createSoleStream(cluster.node.running(), member, 'orders');
  await cluster.rest();
  async function loseVolume(name: string): Promise<void> {
    const { kube } = cluster.node;
    const claim = await kube.get(resourceTypes.claim, 'default', name);
    await kube.delete(resourceTypes.claim, 'default', name, { uid: claim?.metadata.uid ?? '' });
    await cluster.lose(name);
  }
  return { cluster, loseVolume };
}

test('a stream with one replica is a single point of failure, and its member is still updated', async () => {
  const { cluster } = await withSoleStreamOn('example-2');
  assert.equal(cluster.condition('SurvivesNodeLoss'), 'False SinglePointOfFailure');
  const before = cluster.uids();
  await cluster.edit({ pod: { nodeSelector: { disk: 'fast' } } });
  await cluster.rest();
  assert.ok(cluster.uids().every((uid) => !before.includes(uid)));
});

test('its loss blocks the cluster until exactly that loss is accepted', async () => {
  const { cluster, loseVolume } = await withSoleStreamOn('example-2');
  await loseVolume('example-2');
  await cluster.annotate('accept-loss', 'example-1');
  const { plan } = await cluster.until((each) => each.plan?.blocked);
  assert.equal(plan?.blocked?.loss, 'example-2');
  assert.match(plan?.blocked?.evidence ?? '', /streams: orders$/);
  assert.match(cluster.condition('Ready'), /^False/);

  await cluster.annotate('accept-loss', 'example-2');
  await cluster.rest();
  assert.deepEqual([cluster.pods().length, cluster.annotation('accept-loss')], [3, undefined]);
});

test('a member without such a stream is replaced without a person', async () => {
  const { cluster, loseVolume } = await withSoleStreamOn('example-2');
  await loseVolume('example-3');
  await cluster.until(() => cluster.pods().some(({ metadata }) => metadata.name === 'example-4'));
  assert.ok(cluster.decisions.every(({ plan }) => !plan?.blocked));
});
