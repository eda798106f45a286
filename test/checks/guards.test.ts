import assert from 'node:assert/strict';
import { test } from 'node:test';
import { guards, read, sourceWithout } from '../mutation/guards.ts';

test('each guard of test/mutation/guards.yaml is in the source, and has one test', () => {
  for (const guard of guards) {
    const { tests, title } = guard;
    assert.doesNotThrow(() => sourceWithout(guard));
    assert.equal(read(tests).split(`'${title}':`).length, 2, `${tests} must have one test "${title}"`);
  }
});
