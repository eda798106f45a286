import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exceededLimit, isTooDeep } from './spec-limits.ts';

const nested = (levels: number): unknown => JSON.parse(`${'{"a":'.repeat(levels)}1${'}'.repeat(levels)}`);

test('an ordinary spec is within the limits', () => {
  assert.equal(
    exceededLimit({ size: 3, pod: { affinity: nested(50), labels: { a: 'b'.repeat(20_000) } } }),
    undefined,
  );
  assert.equal(exceededLimit(undefined), undefined);
});

test('a spec that is too deep or too long is reported by field', () => {
  for (const levels of [101, 9000, 100_000])
    assert.match(
      exceededLimit({ size: 3, pod: { affinity: nested(levels) } }) ?? '',
      /^spec\.pod\.affinity is nested deeper/,
    );
  const long = { size: 3, pod: { labels: { a: 'x'.repeat(70_000), b: 'y' }, annotations: { c: 'z' } } };
  assert.match(exceededLimit(long) ?? '', /^spec\.pod\.labels makes the spec 700\d\d bytes long/);
});

test('a long field name is truncated in the error', () => {
  for (const value of ['x', nested(101)]) {
    const why = exceededLimit({ config: { ['x'.repeat(1_200_000)]: value } }) ?? '';
    assert.match(why.slice(0, 200), /^spec\.config\.x{100}… (makes the spec|is nested)/);
  }
});

test('depth is counted through lists, too', () => {
  assert.equal(isTooDeep([[[1]]], 3), false);
  assert.equal(isTooDeep([[[[1]]]], 3), true);
});
