import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Behind, behindBy, behindText } from './lag.ts';

const reported = (unit: Behind['unit'], ...amounts: number[]) =>
  amounts.map((amount) => behindBy(amount, unit)).map((behind) => behind && behindText(behind));

test('a small lag is omitted, and a large one is rounded to a power of ten', () => {
  assert.deepEqual(reported('seconds', -20, 9.9, Number.NaN), [undefined, undefined, undefined]);
  assert.deepEqual(reported('seconds', 10, 99.9, 3600), ['over 10 s', 'over 10 s', 'over 1,000 s']);
  assert.deepEqual(reported('entries', 999, 1000, 25_000), [
    undefined,
    'over 1K entries',
    'over 10K entries',
  ]);
  assert.deepEqual(reported('bytes', 9e6, 15e6, 2e9), [undefined, 'over 10 MB', 'over 1 GB']);
});
