import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resumeTimers } from './timers.ts';

test("a timer goes on in another worker, whatever that one's clock says, until a reconcile does not ask", () => {
  let nowMs = 50;
  const first = resumeTimers(undefined, () => nowMs);
  assert.deepEqual([first.lastedMs('silence', 1500), first.lastedMs('isolation', 0)], [1500, 0]);
  nowMs += 100;
  const second = resumeTimers({ value: first.running(), ageMs: 500 }, () => 7_000_000);
  assert.equal(second.lastedMs('silence', 1500), 2100);
  const third = resumeTimers({ value: second.running(), ageMs: 500 }, () => 3);
  assert.equal(third.running(), undefined);
  assert.deepEqual([third.lastedMs('silence', 0), third.lastedMs('isolation', 0)], [2600, 0]);
});

test('a memo of another version is ignored', () => {
  assert.equal(resumeTimers({ value: ['anything'], ageMs: 500 }).lastedMs('constructor', 0), 0);
});
