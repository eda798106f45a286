import assert from 'node:assert/strict';
import { test } from 'node:test';
import { spareOf } from '../../reconciler/forecast.ts';
import { planner } from './planner.ts';
import { storyOf } from './testing/scenario.ts';

/** What the margin says of a cluster that is well, and whether it serves after its primary and others were lost at once. */
async function afterLoss(members: number, lost: number) {
  const story = await storyOf({ members });
  const facts = await story.observe();
  const roles = planner.roles?.(facts) ?? {};
  const isPrimary = ({ name }: { name: string }) => Number(roles[name] === 'primary');
  const processes = story.node.running().toSorted((a, b) => isPrimary(b) - isPrimary(a));
  for (const process of processes.slice(0, lost)) process.frozenTicks = Number.POSITIVE_INFINITY;
  for (let count = 0; count < 40; count++) {
    story.node.tick();
    await story.pass();
  }
  const after = await story.observe();
  const [before, left] = [facts, after].map((each) => spareOf(planner.margin(each) ?? assert.fail()));
  const serves = Object.values(planner.roles?.(after) ?? {}).includes('primary');
  assert.equal(Number(left) >= 0, serves, 'the margin tells whether it serves');
  return { spare: before, serves };
}

for (const [members, spare] of [
  [1, 0],
  [2, 1],
  [3, 1],
  [4, 2],
  [5, 2],
] as const)
  test(`of ${members} members ${spare} can be lost at once, and no more`, async () => {
    assert.deepEqual(await afterLoss(members, spare), { spare, serves: true });
    assert.deepEqual(await afterLoss(members, spare + 1), { spare, serves: false });
  });
