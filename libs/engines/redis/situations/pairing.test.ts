import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioOf } from '../testing/scenario.ts';

/** Every way to put two of six members on each of three nodes, up to the names of the nodes. */
const placements = [1, 2, 3, 4, 5].flatMap((second) => {
  const [third, ...rest] = [1, 2, 3, 4, 5].filter((each) => each !== second);
  return rest.map((fourth) =>
    [0, 1, 2, 3, 4, 5].map((member) =>
      [0, second].includes(member) ? 'a' : [third, fourth].includes(member) ? 'b' : 'c',
    ),
  );
});

for (const placement of placements)
  test(`members on the nodes ${placement.join('')}: pairs and primaries are moved until any node may be lost`, async () => {
    const scenario = await scenarioOf({ shards: 3, replicas: 1 });
    for (const name of ['a', 'b', 'c']) scenario.node.machines.add(name);
    for (const [index, { spec }] of scenario.pods().entries())
      Object.assign(spec as object, { nodeName: placement[index] });
    const pods = scenario.pods().map(({ metadata }) => metadata.uid);
    await scenario.settle();
    const { status } = await scenario.live(1);
    assert.partialDeepStrictEqual(status?.conditions, [{ type: 'SurvivesNodeLoss', status: 'True' }]);
    assert.deepEqual(
      scenario.pods().map(({ metadata }) => metadata.uid),
      pods,
      'no member was restarted',
    );
  });
