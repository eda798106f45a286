import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { unlessStalled } from './stall.ts';

/** Work that ends after ten hours. */
function longWork(t: TestContext, bytesAt: (minute: number) => number | undefined): Promise<string> {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const { promise, resolve } = Promise.withResolvers<string>();
  let minute = 0;
  const watched = unlessStalled(promise, () => bytesAt(minute));
  for (; minute < 600; minute++) t.mock.timers.tick(60_000);
  resolve('done');
  return watched;
}

test('work that stops moving data fails, and may be retried', (t) =>
  assert.rejects(
    longWork(t, (minute) => Math.min(minute, 100) * 1e9 + minute * 200),
    { code: 'RESTORE_STALLED', retryable: true },
  ));

test('slow work goes on', async (t) => assert.equal(await longWork(t, (minute) => minute * 100_000), 'done'));

test('work that cannot be measured goes on', async (t) =>
  assert.equal(await longWork(t, () => undefined), 'done'));
