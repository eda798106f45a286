import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../../../kube/object.ts';
import { scenarioOf } from '../testing/scenario.ts';

for (const shards of [1, 3])
  test(`${shards} shard(s): the pod of a terminating PVC is kept until a replica has the data`, async () => {
    const scenario = await scenarioOf({ shards, replicas: 0 });
    const [claim] = scenario.node.kube.kept(resourceTypes.claim);
    assert.ok(claim);
    claim.metadata.deletionTimestamp = new Date(0).toISOString();
    const { status } = await scenario.live(2);
    const degraded = status?.conditions.find(({ type }) => type === 'Degraded');
    assert.equal(degraded?.reason, 'ClaimTerminating');
    await scenario.edit({ pod: { labels: { team: 'a' } } });
    const { blocked } = await scenario.live(20);
    assert.match(blocked?.action ?? '', /^set spec.replicas to 1:/);
    await scenario.edit({ replicas: 1 });
    await scenario.settle();
    await scenario.edit({ replicas: 0 });
    await scenario.settle();
    const claims = scenario.node.kube.kept(resourceTypes.claim);
    assert.ok(claims.every(({ metadata }) => metadata.deletionTimestamp === undefined));
    assert.deepEqual(scenario.simulator.violations(), []);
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
    const scenario = await scenarioOf(
      { shards, replicas, ...memory('1Gi') },
      { lastWords: (_process, pod) => (hasMemory(pod, needed) ? undefined : 'OOMKilled') },
    );
    needed = 2;
    scenario.node.kill(scenario.pods().at(-1)?.metadata.name ?? '');
    await scenario.live(20);
    await scenario.edit(memory('4Gi'));
    await scenario.settle();
    assert.deepEqual(scenario.simulator.violations(), []);
  });

  test(`${title}: an upgrade to a nonexistent version can be reverted`, async () => {
    const scenario = await scenarioOf({ shards, replicas });
    scenario.node.disturbances.missingImages.add('docker.io/library/redis:7.0.99');
    await scenario.edit({ version: '7.0.99' });
    await scenario.live(20);
    await scenario.edit({ version: '7.0.15' });
    await scenario.settle();
    assert.deepEqual(scenario.simulator.violations(), []);
  });
}
