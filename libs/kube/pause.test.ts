import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isError } from '../errors/catalogue.ts';
import { createPause, retryAfterSecondsOf } from './pause.ts';

test('the longest Retry-After applies, capped at a minute', async () => {
  let nowMs = 0;
  const pause = createPause(() => nowMs);
  /** The remaining seconds, as KUBE_BUSY reports them, or 0. */
  const leftSeconds = async () => {
    try {
      await pause.end('GET /a', 0, new AbortController().signal);
      return 0;
    } catch (error) {
      assert.ok(isError(error, 'KUBE_BUSY'));
      return error.fields['retryAfterSeconds'];
    }
  };
  assert.equal(await leftSeconds(), 0);
  pause.begin(5);
  pause.begin(2);
  assert.equal(await leftSeconds(), 5);
  nowMs = 4500;
  assert.equal(await leftSeconds(), 1);
  nowMs = 5000;
  assert.equal(await leftSeconds(), 0);
  pause.begin(3600);
  assert.equal(await leftSeconds(), 60);
});

test('Retry-After is read in seconds, from a busy or unready API server', () => {
  const asked = (status: number, report?: string) => retryAfterSecondsOf(status, { 'retry-after': report });
  assert.deepEqual([asked(429, '1'), asked(503, '30'), asked(429, '0')], [1, 30, 0]);
  const date = 'Fri, 31 Dec 2999 23:59:59 GMT';
  for (const report of [undefined, '', 'soon', '-1', '1.5', date])
    assert.equal(asked(429, report), undefined);
  for (const status of [200, 301, 500]) assert.equal(asked(status, '1'), undefined);
});
