import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createLimiter } from './limiter.ts';

test('work waits for a slot, is skipped if aborted, and continues after a failure', async () => {
  const inTurn = createLimiter(1);
  const [first, stop] = [Promise.withResolvers<void>(), new AbortController()];
  const begun: string[] = [];
  const ended = Promise.allSettled([
    inTurn(() => first.promise),
    inTurn(async () => begun.push('aborted'), stop.signal),
    inTurn(async () => begun.push('last')),
  ]);
  assert.equal(begun.length, 0);
  stop.abort();
  first.reject(new Error('it fails'));
  assert.deepEqual(
    (await ended).map(({ status }) => status),
    ['rejected', 'rejected', 'fulfilled'],
  );
  await inTurn(async () => begun.push('later'));
  assert.deepEqual(begun, ['last', 'later']);
});
