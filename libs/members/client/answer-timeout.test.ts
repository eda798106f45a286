import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { answerTimeoutMs, timeoutAt } from './answer-timeout.ts';
import { timedClient } from './member-client.ts';

test('only a nearly saturated operator waits longer for a member, and at most four times as long', () => {
  assert.deepEqual(
    [0, 0.75, 0.875, 0.99, 1].map((each) => timeoutAt(each, 200)),
    [1500, 1500, 3000, 6000, 6000],
  );
});

test('a saturated operator that still reacts quickly waits hardly longer', () => {
  assert.deepEqual(
    [5, 50].map((turnMs) => timeoutAt(1, turnMs)),
    [1650, 3000],
  );
});

test("the operator's own delay does not count against a member", async () => {
  const client = timedClient((_ip, { timeoutMs }) => ({ look: async () => timeoutMs }));
  await nextTurn();
  for (let seconds = 0; seconds < 20 && answerTimeoutMs() < 6000; seconds++)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
  assert.deepEqual(await client.ask(client.connect, '::1', new AbortController().signal), {
    ok: true,
    value: 6000,
  });
});
