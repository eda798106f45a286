import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type LogPiece,
  pieceName,
  piecesBefore,
  piecesIn,
  piecesSince,
  piecesUntil,
} from './archive-segments.ts';

const at = (time: string): string => `2026-12-24T${time}Z`;

/** Pieces of a stretch, each as `file time`, counted from `first` on. */
const stretch = (begun: string, first: number, ...pieces: string[]): string[] =>
  pieces.map((text, index) => {
    const [file = '', time = ''] = text.split(' ');
    const place = { stretch: `shop/ns/orders/c/log/20261224T${begun}-first`, number: first + index, file };
    const content = { offset: 7, sizeBytes: 9, sha256: 'ab'.repeat(32) };
    return pieceName({ ...place, ...content, untilMs: Date.parse(at(time)) });
  });

const names = [
  ...stretch('080000', 1, 'a 08:10:00', 'a 08:20:00', 'b 08:30:00', 'b 08:40:00'),
  ...stretch('090000', 1, 'c 09:10:00', 'd 09:20:00', 'd 09:30:00'),
];
const pieces = piecesIn(names.toReversed());
const times = (found: LogPiece[]) =>
  found.map(({ untilMs }) => new Date(untilMs).toISOString().slice(11, 16));

test('all that has to be known of a piece is in its name; other objects are none', () => {
  assert.deepEqual(pieces.map(pieceName), names);
  assert.deepEqual(piecesIn(['shop/ns/orders/c/20261224T080000-abcd-1/manifest.json']), []);
});

test('a backup is brought to a moment by all that was written since the file of its beginning', () => {
  const backup = { takenAt: at('08:25:00'), endedAt: at('08:26:00'), logFile: 'b' };
  assert.deepEqual(times(piecesUntil(Date.parse(at('08:29:59')), backup, pieces)), ['08:30']);
  assert.deepEqual(times(piecesUntil(Date.parse(at('08:30:01')), backup, pieces)), ['08:30', '08:40']);
});

test('a backup leads to no moment before its end', () => {
  const backup = { takenAt: at('08:05:00'), endedAt: at('08:15:00'), logFile: 'a' };
  const until = (time: string) => piecesUntil(Date.parse(at(time)), backup, pieces);
  assert.deepEqual(times(until('08:15:00')), ['08:10', '08:20']);
  assert.throws(() => until('08:14:59'), /the backup ended later: 2026-12-24T08:15:00/);
});

test('of a file that some of was kept twice, the beginning is needed, too', () => {
  const piece = pieces[0];
  assert.ok(piece);
  const twice = ['a', 'b', 'a'].map((file, index) => ({ ...piece, file, number: index + 1 }));
  const found = piecesSince({ takenAt: at('08:05:00'), logFile: 'b' }, twice);
  assert.deepEqual(
    found.map(({ file }) => file),
    ['a', 'b', 'a'],
  );
});

test('where something is missing, it leads no further, and says until when', () => {
  const backup = { takenAt: at('08:05:00'), endedAt: at('08:06:00'), logFile: 'a' };
  const until = (time: string, among: LogPiece[]) => () => piecesUntil(Date.parse(at(time)), backup, among);
  assert.throws(until('09:15:00', pieces), /all is kept until 2026-12-24T08:40:00/);
  assert.throws(until('08:35:00', pieces.toSpliced(1, 1)), /all is kept until 2026-12-24T08:10:00/);
  assert.throws(until('08:35:00', pieces.slice(2)), /nothing is kept since the backup/);
  assert.deepEqual(piecesSince({ takenAt: at('07:00:00'), logFile: 'a' }, pieces), []);
  assert.deepEqual(piecesSince({ takenAt: at('08:05:00') }, pieces), [], 'it was made without a log');
});

test('with the oldest backup goes what only those before it needed', () => {
  const before = (takenAt: string, logFile: string) =>
    times(piecesBefore({ takenAt: at(takenAt), logFile }, pieces));
  assert.deepEqual(before('08:35:00', 'b'), ['08:10', '08:20']);
  assert.deepEqual(before('09:25:00', 'd'), ['08:10', '08:20', '08:30', '08:40', '09:10']);
  assert.deepEqual(before('08:35:00', 'ba'), ['08:10', '08:20'], 'the file before has it');
  assert.deepEqual(before('08:35:00', '0'), []);
});
