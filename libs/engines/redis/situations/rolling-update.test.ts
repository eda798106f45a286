import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../../../kube/object.ts';
import { scenarioOf } from '../testing/scenario.ts';

for (const shards of [1, 3])
  test(`${shards} shard(s): the pod of a terminating PVC is kept until a replica has the data`, async () => {
    const story = await scenarioOf({ shards, replicas: 0 });
    const [claim] = story.node.kube.kept(resourceTypes.claim);
    assert.ok(claim);
    claim.metadata.deletionTimestamp = new Date(0).toISOString();
    const { status } = await story.live(2);
    const degraded = status?.conditions.find(({ type }) => type === 'Degraded');
    assert.equal(degraded?.reason, 'ClaimTerminating');
    await story.edit({ pod: { labels: { team: 'a' } } });
    const { blocked } = await story.live(20);
    assert.match(blocked?.action ?? '', /^set spec.replicas to 1:/);
    await story.edit({ replicas: 1 });
    await story.settle();
    await story.edit({ replicas: 0 });
    await story.settle();
    const claims = story.node.kube.kept(resourceTypes.claim);
    assert.ok(claims.every(({ metadata }) => metadata.deletionTimestamp === undefined));
    assert.deepEqual(story.simulator.violations(), []);
  });

/** `least` is in Gi. */
const hasMemory = (pod: KubeObject | undefined, least: number): boolean => {
  const { containers = [] } = (pod?.['spec'] ?? {}) as {
    containers?: { resources?: { limits?: { memory: string } } }[];
  };
  return Number.parseInt(containers[0]?.resources?.limits?.memory ?? '', 10) >= least;
};

for (const [shards, replicas] of [
  [1, 0],
  [1, 1],
  [3, 0],
  [3, 1],
] as const) {
  const title = `${shards} shard(s) with ${replicas} replica(s)`;

  test(`${title}: a memory increase reaches a node that cannot start without it`, async () => {
    let needed = 1;
    const memory = (amount: string) => ({ pod: { resources: { limits: { memory: amount } } } });
    const story = await scenarioOf(
      { shards, replicas, ...memory('1Gi') },
      { lastWords: (_process, pod) => (hasMemory(pod, needed) ? undefined : 'OOMKilled') },
    );
    needed = 2;
    story.node.kill(story.pods().at(-1)?.metadata.name ?? '');
    await story.live(20);
    await story.edit(memory('4Gi'));
    await story.settle();
    assert.deepEqual(story.simulator.violations(), []);
  });

  test(`${title}: an upgrade to a nonexistent version can be reverted`, async () => {
    const story = await scenarioOf({ shards, replicas });
    story.node.weather.missingImages.add('docker.io/library/redis:7.0.99');
    await story.edit({ version: '7.0.99' });
    await story.live(20);
    await story.edit({ version: '7.0.15' });
    await story.settle();
    assert.deepEqual(story.simulator.violations(), []);
  });
}
