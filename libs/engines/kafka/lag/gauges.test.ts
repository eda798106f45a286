import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Commit, lagValues, maxSeries } from './gauges.ts';

const ends = new Map([
  ['orders-0', 1000n],
  ['orders-1', 50n],
]);

const commit = (group: string, index: number, offset: bigint): Commit => ({
  group,
  topic: 'orders',
  index,
  offset,
});

function lagsOf(commits: Commit[]): { lags: Record<string, number>; complete: number | undefined } {
  const values = lagValues({ commits, ends, isComplete: true });
  const complete = values.pop()?.value;
  return { lags: Object.fromEntries(values.map(({ labels, value }) => [labels['group'], value])), complete };
}

test("a group's lag is the sum over its partitions, and a commit beyond the end hides none", () => {
  const commits = [
    commit('mail', 0, 990n),
    commit('mail', 1, 45n),
    commit('ahead', 0, 999n),
    commit('ahead', 1, 9000n),
  ];
  assert.deepEqual(lagsOf(commits), { lags: { mail: 15, ahead: 1 }, complete: 1 });
});

test('a partition whose end is unknown makes the sample incomplete', () => {
  assert.deepEqual(lagsOf([commit('mail', 0, 990n), commit('mail', 2, 0n)]), {
    lags: { mail: 10 },
    complete: 0,
  });
});

test('of too many groups, those that lag most are reported', () => {
  const many = (offset: bigint) =>
    Array.from({ length: 2 * maxSeries }, (_, index) => commit(`g${index}`, 0, offset));
  const { lags, complete } = lagsOf([...many(999n), commit('slow', 0, 0n)]);
  assert.deepEqual([Object.keys(lags).length, lags['slow'], complete], [maxSeries, 1000, 0]);
  assert.equal(lagsOf(many(1000n)).complete, 1, 'groups without lag are no loss');
});
