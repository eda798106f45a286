import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeRecords, judgeStarts } from './workers.ts';

const record = (worker: string, atMs: number, code?: string) => ({
  worker,
  time: new Date(atMs).toISOString(),
  durationMs: { observe: 50, plan: 0, act: 50 },
  ...(code && { error: { code } }),
});

test('two reconciles of a cluster at once are found, unless the first has lost its task', () => {
  assert.deepEqual(judgeRecords([record('b', 100), record('a', 0)]), []);
  assert.deepEqual(judgeRecords([record('a', 0, 'TASK_LOST'), record('b', 99)]), []);
  assert.match(judgeRecords([record('a', 0), record('b', 99)])[0]?.evidence ?? '', /^b began .* of a$/);
});

test('a second restart of a member is found', () => {
  const starts = new Map([
    ['db-1', new Set('ab')],
    ['db-2', new Set('cde')],
  ]);
  assert.deepEqual(judgeStarts(starts), [{ rule: 'done-twice', evidence: 'db-2 restarted 2 times' }]);
});
