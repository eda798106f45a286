import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ArchiveSegment,
  segmentName,
  segmentsBefore,
  segmentsIn,
  segmentsSince,
  segmentsUntil,
} from './archive-segments.ts';

const at = (time: string): string => `2026-12-24T${time}Z`;

/** Pieces of a stretch, each as `file time`, counted from `first` on. */
const stretch = (begun: string, first: number, ...pieces: string[]): string[] =>
  pieces.map((text, index) => {
    const [file = '', time = ''] = text.split(' ');
    const place = { stretch: `shop/ns/orders/c/log/20261224T${begun}-first`, number: first + index, file };
    const content = { offset: 7, sizeBytes: 9, sha256: 'ab'.repeat(32) };
    return segmentName({ ...place, ...content, untilMs: Date.parse(at(time)) });
  });

const names = [
  ...stretch('080000', 1, 'a 08:10:00', 'a 08:20:00', 'b 08:30:00', 'b 08:40:00'),
  ...stretch('090000', 1, 'c 09:10:00', 'd 09:20:00', 'd 09:30:00'),
];
const pieces = segmentsIn(names.toReversed());
const times = (found: ArchiveSegment[]) =>
  found.map(({ untilMs }) => new Date(untilMs).toISOString().slice(11, 16));

test('a segment is fully described by its name, and other objects are ignored', () => {
  assert.deepEqual(pieces.map(segmentName), names);
  assert.deepEqual(segmentsIn(['shop/ns/orders/c/20261224T080000-abcd-1/manifest.json']), []);
});

test("PITR needs all segments from the backup's first log file on", () => {
  const backup = { takenAt: at('08:25:00'), endedAt: at('08:26:00'), logFile: 'b' };
  assert.deepEqual(times(segmentsUntil(Date.parse(at('08:29:59')), backup, pieces)), ['08:30']);
  assert.deepEqual(times(segmentsUntil(Date.parse(at('08:30:01')), backup, pieces)), ['08:30', '08:40']);
});

test('PITR cannot target a time before the end of the backup', () => {
  const backup = { takenAt: at('08:05:00'), endedAt: at('08:15:00'), logFile: 'a' };
  const until = (time: string) => segmentsUntil(Date.parse(at(time)), backup, pieces);
  assert.deepEqual(times(until('08:15:00')), ['08:10', '08:20']);
  assert.throws(() => until('08:14:59'), /before the end of the backup, 2026-12-24T08:15:00/);
});

test('a partly re-archived file also needs its beginning', () => {
  const piece = pieces[0];
  assert.ok(piece);
  const twice = ['a', 'b', 'a'].map((file, index) => ({ ...piece, file, number: index + 1 }));
  const found = segmentsSince({ takenAt: at('08:05:00'), logFile: 'b' }, twice);
  assert.deepEqual(
    found.map(({ file }) => file),
    ['a', 'b', 'a'],
  );
});

test('a gap ends the PITR range, and the error says where', () => {
  const backup = { takenAt: at('08:05:00'), endedAt: at('08:06:00'), logFile: 'a' };
  const until = (time: string, among: ArchiveSegment[]) => () =>
    segmentsUntil(Date.parse(at(time)), backup, among);
  assert.throws(until('09:15:00', pieces), /the archive ends at 2026-12-24T08:40:00/);
  assert.throws(until('08:35:00', pieces.toSpliced(1, 1)), /the archive ends at 2026-12-24T08:10:00/);
  assert.throws(until('08:35:00', pieces.slice(2)), /nothing was archived after the backup/);
  assert.deepEqual(segmentsSince({ takenAt: at('07:00:00'), logFile: 'a' }, pieces), []);
  assert.deepEqual(segmentsSince({ takenAt: at('08:05:00') }, pieces), [], 'it was made without a log');
});

test('pruning removes only the segments that no retained backup needs', () => {
  const before = (takenAt: string, logFile: string) =>
    times(segmentsBefore({ takenAt: at(takenAt), logFile }, pieces));
  assert.deepEqual(before('08:35:00', 'b'), ['08:10', '08:20']);
  assert.deepEqual(before('09:25:00', 'd'), ['08:10', '08:20', '08:30', '08:40', '09:10']);
  assert.deepEqual(before('08:35:00', 'ba'), ['08:10', '08:20'], 'the file before has it');
  assert.deepEqual(before('08:35:00', '0'), []);
});
