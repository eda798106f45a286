import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printable } from './screen.ts';

test('control characters stay text, and only our colours reach a terminal', () => {
  assert.equal(
    printable('a\x1b[2J\x1b]0;title\x07\r\x9b\n\tü', true),
    'a\\u001b[2J\\u001b]0;title\\u0007\\u000d\\u009b\n\tü',
  );
  assert.equal(printable('\x1b[31mred\x1b[39m \x1b[8m', true), '\x1b[31mred\x1b[39m \\u001b[8m');
  assert.equal(printable('\x1b[31m'), '\\u001b[31m');
});
