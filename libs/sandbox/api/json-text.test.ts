import assert from 'node:assert/strict';
import { test } from 'node:test';
import { duplicateFields } from './json-text.ts';

test('a duplicate field is reported with its path', () => {
  assert.deepEqual(duplicateFields('{"spec":{"size":1,"size":2}}'), ['spec.size']);
  assert.deepEqual(duplicateFields('{"a":[{"b":1},{"b":1,"c":{},"b":2}],"a":1}'), ['a[1].b', 'a']);
  assert.deepEqual(duplicateFields('{"a":1,"\\u0061":2}'), ['a']);
});

test('the same name in different objects, in strings or as a value is not a duplicate', () => {
  assert.deepEqual(duplicateFields('{"a":{"a":"\\"a\\":1,\\"a\\":2"},"b":[{"a":1},{"a":2}],"c":"a"}'), []);
  assert.deepEqual(duplicateFields('[]'), []);
});

test("excessive nesting and JavaScript's reserved field name are rejected", () => {
  assert.throws(() => duplicateFields(`${'['.repeat(501)}${']'.repeat(501)}`), /max depth/);
  assert.deepEqual(duplicateFields(`${'['.repeat(500)}${']'.repeat(500)}`), []);
  assert.throws(() => duplicateFields('{"x":{"__proto__":1}}'), /__proto__/);
});
