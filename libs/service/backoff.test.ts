import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { backoffMs, nextTickMs, wait } from './backoff.ts';

const range = { baseMs: 100, capMs: 5000 };

test('the delay doubles up to the cap, less at most a random half', async () => {
  assert.deepEqual(
    [0, 1, 2, 5, 6, 1000].map((attempt) => backoffMs(attempt, range, () => 0)),
    [100, 200, 400, 3200, 5000, 5000],
  );
  await fc.assert(
    fc.property(
      fc.nat(2000),
      fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
      (attempt, random) => {
        const fullMs = backoffMs(attempt, range, () => 0);
        const delayMs = backoffMs(attempt, range, () => random);
        assert.ok(delayMs >= fullMs / 2 && delayMs <= fullMs);
      },
    ),
  );
});

test('timers align on the same tick, and never repeat one', () => {
  const wokenMs = (periodMs: number, nowMs: number) => nowMs + nextTickMs(periodMs, nowMs);
  assert.equal(wokenMs(5000, 26_300), wokenMs(30_000, 1700));
  assert.equal(wokenMs(5000, wokenMs(5000, 0) - 1), wokenMs(10_000, 0));
});

test('a wait ends early when its signal is aborted, before or during it', async () => {
  const stop = new AbortController();
  const waiting = wait(3_600_000, stop.signal);
  stop.abort();
  await waiting;
  await wait(3_600_000, stop.signal);
});
