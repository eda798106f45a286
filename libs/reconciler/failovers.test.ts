import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Decision } from './decision.ts';
import { type Failovers, nextFailovers } from './failovers.ts';

interface Situation {
  reason?: string;
  phase?: string;
  steps?: { step: string; subject?: string }[];
  /** The member whose process is another one than before, or is being drained. */
  restarted?: string;
  drained?: string;
}

/** `roles`: one letter for each of the members a, b and c. P is a primary, R a replica, and - does not respond. */
function at(seconds: number, roles: string, situation: Situation = {}): Decision {
  const { reason = 'Any', phase = 'Running', steps = [], restarted, drained } = situation;
  const names = ['a', 'b', 'c'];
  const topology = names.map((name, index) => ({
    name,
    role: { P: 'primary', R: 'replica' }[roles.charAt(index)],
  }));
  const processes = names.map((name) => [
    name,
    { id: name === restarted ? 'new' : 'old', ...(name === drained && { isDrained: true }) },
  ]);
  const health = { topology, processes: Object.fromEntries(processes) };
  return { nowMs: seconds * 1000, plan: { reason, status: { phase } }, steps, health } as unknown as Decision;
}

const after = (...decisions: Decision[]): Failovers | undefined =>
  [at(1, 'PRR'), ...decisions].reduce(nextFailovers, undefined);

test('a failover lasts from the loss of the primary to its successor', () => {
  const { count, totalSeconds, last } = after(at(10, '-RR'), at(12, '-RR'), at(17, '-PR')) ?? {};
  assert.deepEqual([count, totalSeconds], [1, 7]);
  assert.deepEqual(last, { from: 'a', to: 'b', at: '1970-01-01T00:00:17.000Z', seconds: 7 });
});

const deletes = (subject: string): Situation => ({ steps: [{ step: 'deletePod', subject }] });
const switchover: Situation = { reason: 'Switchover', steps: [{ step: 'any' }] };

const cases: [what: string, count: number, ...Decision[]][] = [
  ['an election that is over before the next reconcile', 1, at(10, 'RPR', { restarted: 'a' })],
  ['a primary that returns', 0, at(10, '-RR'), at(20, 'PRR', { restarted: 'a' })],
  ['a primary that steps down', 0, at(10, 'RRR'), at(11, 'RPR')],
  ['a switchover that restarts the primary', 0, at(10, 'PRR', switchover), at(11, '-RR'), at(200, '-PR')],
  ['a rolling update', 0, at(10, 'PRR', deletes('a')), at(12, '-PR')],
  ['a drain', 0, at(10, 'PRR', { drained: 'a' }), at(12, '-PR')],
  ["a loss during another member's restart", 1, at(10, 'PRR', deletes('c')), at(12, '-P-')],
  ['a loss long after a cancelled switchover', 1, at(10, 'PRR', switchover), at(100, '-PR')],
  ['a lost primary whose pod Quorate deletes', 1, at(10, '-RR', deletes('a')), at(12, '-PR')],
  ['a stop and a start', 0, at(10, '---', { phase: 'Stopped' }), at(100, 'RPR', { restarted: 'a' })],
  [
    'a new shard after another was removed',
    0,
    at(5, 'PPR'),
    at(10, 'P-R', { reason: 'Healthy' }),
    at(20, 'P-P'),
  ],
  ['records that arrive twice', 1, at(10, '-RR'), at(12, '-PR'), at(1, 'PRR'), at(10, '-RR'), at(12, '-PR')],
];

for (const [what, count, ...decisions] of cases)
  test(`${what}: ${count}`, () => assert.equal(after(...decisions)?.count, count));

test('nothing changes while the primary stays, or stays lost', () => {
  for (const roles of ['PRR', '-RR']) {
    const before = after(at(10, roles));
    assert.equal(nextFailovers(before, at(500, roles)), before);
  }
});
