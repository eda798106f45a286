import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { chunksOf } from './chunks.ts';

test('chunks have the requested sizes, and lose no bytes', async () => {
  const text = 'abcdefghijklmnopqrstuvwxyz';
  const blocks = [text.slice(0, 5), text.slice(5, 6), text.slice(6)].map((each) => Buffer.from(each));
  const source = Readable.from(blocks, { objectMode: false });
  const pieces: string[] = [];
  let before: Buffer | undefined;
  for await (const { chunk, isLast } of chunksOf(source, (index) => (index < 3 ? 2 : 7))) {
    // The one before is still as it was: it may be on its way.
    if (before) assert.equal(before.toString(), pieces.at(-1));
    pieces.push(`${chunk}`);
    before = chunk;
    assert.equal(isLast, pieces.join('') === text);
  }
  assert.deepEqual(pieces, ['ab', 'cd', 'ef', 'ghijklm', 'nopqrst', 'uvwxyz']);
});
