import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createTestLog } from '../../test/support/log.ts';
import { logFirst } from './log.ts';

test('a repeated message is logged once per window', () => {
  const log = createTestLog();
  let nowMs = 0;
  const sparing = logFirst(log, () => nowMs);
  for (const key of ['a', 'b']) {
    sparing.warn({ key }, 'a run failed');
    sparing.info({ key }, 'runs succeed again');
  }
  nowMs += 10_000;
  sparing.warn({ key: 'c' }, 'a run failed');
  const reported = log.lines.filter(({ level }) => level !== 'debug');
  assert.deepEqual(
    reported.map(({ fields, message }) => `${message}: ${fields['key']}`),
    ['a run failed: a', 'runs succeed again: a', 'a run failed: c'],
  );
  assert.equal(log.lines.length, 5);
});
