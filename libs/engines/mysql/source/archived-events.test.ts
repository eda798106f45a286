import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import type { LogBlock } from '../../../reconciler/backup.ts';
import { logMagic } from '../backup/binlog-events.ts';
import { archivedEvents, serverIdOf } from './archived-events.ts';

/** Events of 30 bytes, numbered by their server id. */
function fileOf(...numbers: number[]): Buffer {
  const events = numbers.map((number) => {
    const event = Buffer.alloc(30);
    event.writeUInt32LE(number, 5);
    event.writeUInt32LE(event.length, 9);
    return event;
  });
  return Buffer.concat([logMagic, ...events]);
}

const files = { a: fileOf(1, 2, 3), b: fileOf(4, 5) };

async function numbersIn(...parts: [file: 'a' | 'b', offset: number, end?: number][]): Promise<number[]> {
  const blocks = parts.map(
    ([file, offset, end]): LogBlock => ({ file, offset, data: files[file].subarray(offset, end) }),
  );
  const found: number[] = [];
  for await (const event of archivedEvents(Readable.from(blocks))) found.push(serverIdOf(event));
  return found;
}

test('each event comes once, although blocks overlap and end within events', async () => {
  assert.deepEqual(
    await numbersIn(['a', 0, 40], ['a', 20, 70], ['a', 0, 34], ['a', 70], ['b', 0], ['a', 0]),
    [1, 2, 3, 4, 5],
  );
});

test('the torn end of a file is dropped', async () => {
  assert.deepEqual(await numbersIn(['a', 0, 70], ['b', 0]), [1, 2, 4, 5]);
});

test('a gap is an error', async () => {
  await assert.rejects(numbersIn(['a', 0, 34], ['a', 64]), { code: 'LOG_INTERRUPTED' });
  await assert.rejects(numbersIn(['b', 34]), { code: 'LOG_INTERRUPTED' });
});
