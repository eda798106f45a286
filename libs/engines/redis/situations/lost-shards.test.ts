import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { resourceTypes } from '../../../kube/object.ts';
import { acceptLossAnnotation } from '../../../reconciler/blocked.ts';
import { redisResource } from '../resource.ts';
import { scenarioOf } from '../testing/scenario.ts';

type Scenario = Awaited<ReturnType<typeof scenarioOf>>;

/** Deletes these object types for every node of the first `count` shards. */
async function lose(
  { node, facts }: Scenario,
  count: number,
  types = [resourceTypes.pod, resourceTypes.claim],
) {
  const names = node.running().map(({ name }) => name);
  const report = await facts();
  const lost = report.filter(({ of }) => of === null).slice(0, count);
  const isLost = (name: string) => {
    const own = report[names.indexOf(name)];
    return lost.some(({ id }) => id === own?.id || id === own?.of);
  };
  for (const object of types.flatMap((type) => node.kube.kept(type)))
    if (isLost(object.metadata.name)) object.metadata.deletionTimestamp = new Date(0).toISOString();
  return names.filter(isLost);
}

const accept = ({ node }: Scenario, loss: string | undefined) =>
  node.kube.patch(resourceTypeOf(redisResource), 'default', 'example', {
    metadata: { annotations: { [acceptLossAnnotation]: loss } },
  });

for (const [count, replicas] of [
  [1, 0],
  [2, 1],
] as const)
  test(`${count} of 3 shards with ${replicas} replica(s) permanently lost: accepting the loss does not cover a later one`, async () => {
    const scenario = await scenarioOf({ shards: 3, replicas });
    for (let times = 0; times < 2; times++) {
      const names = await lose(scenario, count);
      const { blocked, steps } = await scenario.live(40);
      assert.deepEqual(steps, []);
      for (const name of names) assert.ok(blocked?.evidence.includes(name), blocked?.evidence);
      assert.match(
        blocked?.evidence ?? '',
        /the keys of \d+ of 16384 slots; clients get errors for all keys/,
      );
      assert.match(blocked?.action ?? '', /quorate recover redis\/default\/example/);
      assert.ok(blocked?.action.includes(`${acceptLossAnnotation}=${blocked.loss}`));
      await accept(scenario, blocked?.loss);
      await scenario.settle();
      assert.equal(scenario.pods().length, 3 * (1 + replicas));
      assert.deepEqual(scenario.simulator.violations(), []);
    }
  });

test('a node with a surviving PVC returns, and no loss has to be accepted', async () => {
  const scenario = await scenarioOf({ shards: 3, replicas: 1 });
  await lose(scenario, 1, [resourceTypes.pod]);
  for (let moments = 0; moments < 40; moments++) {
    const { blocked } = await scenario.live(1);
    assert.equal(blocked?.loss, undefined);
    scenario.node.tick();
  }
  await scenario.settle();
  assert.deepEqual(scenario.simulator.violations(), []);
});
