import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { describe, test } from 'node:test';
import {
  type ArchiveSegment,
  segmentName,
  segmentsIn,
} from '../../../libs/members/backup/archive-segments.ts';
import type { Store } from '../../../libs/store/store.ts';
import { memoryStore } from '../../../test/support/memory-store.ts';
import { type LogRange, logSince, logUntil, segmentsBefore, segmentsWithin } from './ranges.ts';
import { latestStretch } from './stretch.ts';

const home = 'shop/ns/orders/c';
const { signal } = new AbortController();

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

/** Lists backwards, one name at a time. */
const unordered = (store: Store): Store => ({
  ...store,
  isUnordered: true,
  async *scan(...asked) {
    for (const name of (await Array.fromAsync(store.scan(...asked))).flat().reverse()) yield [name];
  },
});

const sorted = async (some: AsyncIterable<ArchiveSegment>) =>
  segmentsIn((await Array.fromAsync(some)).map(segmentName));
const within = (range: LogRange | undefined) => sorted(segmentsWithin(range ?? assert.fail('no range')));

for (const kind of ['bucket', 'folder'])
  describe(`in a ${kind}`, () => {
    async function archiveOf(some: ArchiveSegment[]) {
      const store = memoryStore();
      for (const each of some) await store.write(segmentName(each), Readable.from([]), signal);
      return { store: kind === 'folder' ? unordered(store) : store, signal };
    }
    const until = async (backup: Parameters<typeof logUntil>[2], time: string, among = pieces) =>
      times(await within(await logUntil(await archiveOf(among), home, backup, Date.parse(at(time)))));
    const since = async (backup: Parameters<typeof logSince>[2], among = pieces) =>
      logSince(await archiveOf(among), home, backup);
    const [piece = assert.fail()] = pieces;

    test("PITR needs all segments from the backup's first log file on", async () => {
      const backup = { takenAt: at('08:25:00'), endedAt: at('08:26:00'), logFile: 'b' };
      assert.deepEqual(await until(backup, '08:29:59'), ['08:30']);
      assert.deepEqual(await until(backup, '08:30:01'), ['08:30', '08:40']);
    });

    test('PITR cannot target a time before the end of the backup', async () => {
      const backup = { takenAt: at('08:05:00'), endedAt: at('08:15:00'), logFile: 'a' };
      assert.deepEqual(await until(backup, '08:15:00'), ['08:10', '08:20']);
      await assert.rejects(until(backup, '08:14:59'), /before the end of the backup, 2026-12-24T08:15:00/);
    });

    test('a partly re-archived file also needs its beginning, wherever the pages end', async () => {
      for (const first of [1, 997, 998, 999, 99_998])
        for (const files of ['aba', 'abab', 'ababc']) {
          const twice = [...files].map((file, index) => ({ ...piece, file, number: first + index }));
          assert.deepEqual(
            await within(await since({ takenAt: at('08:05:00'), logFile: 'b' }, twice)),
            twice,
          );
        }
    });

    test('a stretch may change its format, but not to an unknown one', async () => {
      const mixed = Array.from({ length: 3500 }, (_, index) => ({
        ...piece,
        number: 8000 + index,
        file: index < 1200 ? 'a' : 'b',
        ...(index > 2100 && index < 3300 && { isCompressed: true as const }),
      }));
      assert.deepEqual(
        await within(await since({ takenAt: at('08:05:00'), logFile: 'b' }, mixed)),
        mixed.slice(1200),
      );
      for (const folder of [piece.stretch, `${home}/log`]) {
        const archive = await archiveOf([piece, { ...piece, stretch: `${folder}/format-3` }]);
        await assert.rejects(latestStretch(archive, home), { code: 'FORMAT_NEWER' });
      }
    });

    test('a gap ends the PITR range, and the error says where', async () => {
      const backup = { takenAt: at('08:05:00'), endedAt: at('08:06:00'), logFile: 'a' };
      await assert.rejects(until(backup, '09:15:00'), /the archive ends at 2026-12-24T08:40:00/);
      await assert.rejects(
        until(backup, '08:35:00', pieces.toSpliced(1, 1)),
        /the archive ends at 2026-12-24T08:10:00/,
      );
      await assert.rejects(
        until(backup, '08:35:00', pieces.slice(2)),
        /nothing was archived after the backup/,
      );
      assert.equal(await since({ takenAt: at('07:00:00'), logFile: 'a' }), undefined);
      assert.equal(await since({ takenAt: at('08:05:00') }), undefined, 'it was made without a log');
    });

    test('a segment that is deleted during a restore fails it', async () => {
      const range = await since({ takenAt: at('08:05:00'), logFile: 'a' });
      await range?.stretch.store.delete(names[1] ?? '', signal);
      await assert.rejects(within(range), /segment 2 of .* was deleted/);
    });

    test('pruning removes only the segments that no retained backup needs', async () => {
      const before = async (takenAt: string, logFile: string) =>
        times(await sorted(segmentsBefore(await archiveOf(pieces), home, { takenAt: at(takenAt), logFile })));
      assert.deepEqual(await before('08:35:00', 'b'), ['08:10', '08:20']);
      assert.deepEqual(await before('09:25:00', 'd'), ['08:10', '08:20', '08:30', '08:40', '09:10']);
      assert.deepEqual(await before('08:35:00', 'ba'), ['08:10', '08:20'], 'the file before has it');
      assert.deepEqual(await before('08:35:00', '0'), []);
    });
  });
