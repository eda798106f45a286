import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isError } from '../../../errors/catalogue.ts';
import { fileAt, fileBytes, historyOf, nextIn } from './wal-files.ts';

/** As PostgreSQL writes it: 2 was lost before it was seen, so 3 came after 1. */
const history = '1\t0/2800000\tno recovery target specified\n\n3\t1/2000000\tno recovery target specified\n';
const present = { timeline: 4, bytes: 2 ** 32 + 5 * fileBytes };

/** After so many bytes of that timeline. */
const after = (timeline: number, bytes: number) => {
  const file = fileAt({ timeline, bytes });
  const { place, isBegun } = nextIn(history, present, { file, offset: bytes % fileBytes });
  return [fileAt(place), place.bytes % fileBytes, isBegun];
};

test('files are named as PostgreSQL names them', () => {
  assert.equal(fileAt(present), '000000040000000100000005');
  assert.equal(fileAt({ timeline: 1, bytes: 2 ** 32 - 1 }), '0000000100000000000000FF');
});

test('who has nothing begins with the file of now', () => {
  const { place } = nextIn(history, { ...present, bytes: present.bytes + 7 }, undefined);
  assert.deepEqual(place, present);
});

test('it goes on where it ended, until the promotion; then with the whole file in which that was', () => {
  assert.deepEqual(after(4, present.bytes - 1), ['000000040000000100000004', fileBytes - 1, false]);
  assert.deepEqual(after(1, 0x27fffff), ['000000010000000000000002', 0x7fffff, false]);
  assert.deepEqual(after(1, 0x2800000), ['000000030000000000000002', 0, true]);
  // The old primary has written more, which nobody had confirmed.
  assert.deepEqual(after(1, 0x9000000), ['000000030000000000000002', 0, true]);
});

test('where only the history of a promotion has come, what was written after it comes next', () => {
  const { place, isBegun } = nextIn(history, present, { file: historyOf(3), offset: 41 });
  assert.deepEqual([fileAt(place), isBegun], ['000000030000000000000002', false]);
});

test('what did not lead to the server of now is left, and one that is behind is none to follow', () => {
  assert.throws(
    () => after(2, 0x2900000),
    (error) => isError(error, 'LOG_INTERRUPTED'),
  );
  assert.throws(() => after(5, 0), /at timeline 4, and 5 has begun/);
});
