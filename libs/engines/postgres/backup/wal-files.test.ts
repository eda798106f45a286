import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isError } from '../../../errors/catalogue.ts';
import { historyOf, nextIn, segmentAt, segmentBytes } from './wal-files.ts';

/** In PostgreSQL's format. Timeline 2 was lost before it was seen, so 3 follows 1. */
const history = '1\t0/2800000\tno recovery target specified\n\n3\t1/2000000\tno recovery target specified\n';
const present = { timeline: 4, bytes: 2 ** 32 + 5 * segmentBytes };

const after = (timeline: number, bytes: number) => {
  const file = segmentAt({ timeline, bytes });
  const { place, isBegun } = nextIn(history, present, { file, offset: bytes % segmentBytes });
  return [segmentAt(place), place.bytes % segmentBytes, isBegun];
};

test("WAL segment names match PostgreSQL's", () => {
  assert.equal(segmentAt(present), '000000040000000100000005');
  assert.equal(segmentAt({ timeline: 1, bytes: 2 ** 32 - 1 }), '0000000100000000000000FF');
});

test('an empty archive starts at the current segment', () => {
  const { place } = nextIn(history, { ...present, bytes: present.bytes + 7 }, undefined);
  assert.deepEqual(place, present);
});

test('archiving resumes up to the promotion, then rereads that segment on the new timeline', () => {
  assert.deepEqual(after(4, present.bytes - 1), ['000000040000000100000004', segmentBytes - 1, false]);
  assert.deepEqual(after(1, 0x27fffff), ['000000010000000000000002', 0x7fffff, false]);
  assert.deepEqual(after(1, 0x2800000), ['000000030000000000000002', 0, true]);
  // The old primary wrote more WAL, which was never acknowledged.
  assert.deepEqual(after(1, 0x9000000), ['000000030000000000000002', 0, true]);
});

test("after a timeline history file, archiving continues with that timeline's WAL", () => {
  const { place, isBegun } = nextIn(history, present, { file: historyOf(3), offset: 41 });
  assert.deepEqual([segmentAt(place), isBegun], ['000000030000000000000002', false]);
});

test('an abandoned timeline and a server on an older timeline are both rejected', () => {
  assert.throws(
    () => after(2, 0x2900000),
    (error) => isError(error, 'LOG_INTERRUPTED'),
  );
  assert.throws(() => after(5, 0), /on timeline 4, but the archive is on timeline 5/);
});
