import {
  type ArchiveSegment,
  digitsOf,
  logFolder,
  segmentOf,
  segmentsIn,
} from '../../../libs/members/backup/archive-segments.ts';
import { foldersIn, type Store } from '../../../libs/store/store.ts';
import { inOrder } from '../concurrency.ts';

/**
 * Lists parts of an archive that may have millions of segments. A segment's name begins with its number, so a name
 * prefix selects a range, in every object store. A file system has no such index, and streams its directory instead.
 */

export interface Archive {
  store: Store;
  signal: AbortSignal;
}

interface Located extends Archive {
  folder: string;
  /** Where its segments are. Each format has a directory. */
  stems: string[];
}

/** A run of segments, as far as it reached when it was opened. */
export interface Stretch extends Located {
  first: ArchiveSegment;
  last: ArchiveSegment;
}

/** A block is the segments whose numbers differ only in their last three digits: one page of a listing. */
const blockSize = 1000;
const blockDigits = 6;
const blockOf = (number: number): string => digitsOf(number).slice(0, blockDigits);
const blocksAtOnce = 4;

/** The directories of a cluster's stretches, oldest first. Throws FORMAT_NEWER. */
export const stretchesIn = (archive: Archive, home: string): Promise<string[]> =>
  knownFolders(archive, `${home}/${logFolder}`);

async function knownFolders({ store, signal }: Archive, below: string): Promise<string[]> {
  const folders = await foldersIn(store, below, signal);
  for (const folder of folders) segmentOf(`${folder}/`);
  return folders;
}

/** The first of these stretches that has a segment. */
export async function openStretch(
  { store, signal }: Archive,
  folders: string[],
): Promise<Stretch | undefined> {
  for (const folder of folders) {
    const place = { store, signal, folder, stems: [folder] };
    const [formats, uncompressed] = await Promise.all([
      knownFolders(place, `${folder}/format-*`),
      firstWith(place, '0'),
    ]);
    place.stems = uncompressed ? [folder, ...formats] : formats;
    const some = await firstWith(place, '0');
    if (!some) continue;
    const blocks = store.isUnordered
      ? ['0']
      : new Set([blockOf(some.number), await lastBlock(place, () => true)]);
    let [first, last] = [some, some];
    for (const digits of blocks)
      for await (const names of namesWith(place, digits))
        for (const segment of segmentsIn(names)) {
          if (segment.number < first.number) first = segment;
          if (segment.number > last.number) last = segment;
        }
    return { ...place, first, last };
  }
  return undefined;
}

export const latestStretch = async (archive: Archive, home: string): Promise<Stretch | undefined> =>
  openStretch(archive, (await stretchesIn(archive, home)).reverse());

async function* namesWith({ store, signal, stems }: Located, digits: string): AsyncGenerator<string[]> {
  for (const stem of stems) yield* store.scan(`${stem}/${digits}*`, signal);
}

async function firstWith(
  { store, signal, stems }: Located,
  digits: string,
): Promise<ArchiveSegment | undefined> {
  const firsts = stems.map(async (stem) => {
    for await (const names of store.scan(`${stem}/${digits}*`, signal, { pageSize: 1 }))
      if (names.some(segmentOf)) return names;
    return [];
  });
  return segmentsIn((await Promise.all(firsts)).flat())[0];
}

type Test = (segment: ArchiveSegment) => boolean;

/** The last block that begins with a segment that `isEarly`. It takes one round trip for each digit. */
async function lastBlock(place: Located, isEarly: Test, highest = '1'): Promise<string> {
  let digits = '0';
  while (digits.length < blockDigits) {
    const choices = [...'123456789'].map((digit) => digits + digit).filter((each) => each <= highest);
    const firsts = await Promise.all(choices.map((each) => firstWith(place, each)));
    digits = choices[firsts.findLastIndex((first) => first && isEarly(first))] ?? `${digits}0`;
  }
  return digits;
}

/** The segments with these numbers, inclusive, in batches. Only an object store yields them in order. */
export async function* batchesOf(
  stretch: Stretch,
  from = 0,
  to = stretch.last.number,
): AsyncGenerator<ArchiveSegment[]> {
  function isWithin(name: string): boolean {
    const number = Number.parseInt(name.slice(name.lastIndexOf('/') + 1), 10);
    return number >= from && number <= to;
  }
  function* blocks(): Generator<string> {
    const start = Math.max(from, stretch.first.number);
    for (let number = start - (start % blockSize); number <= to; number += blockSize) yield blockOf(number);
  }
  const pages = stretch.store.isUnordered
    ? namesWith(stretch, '0')
    : inOrder(blocks(), blocksAtOnce, async (digits) =>
        (await Array.fromAsync(namesWith(stretch, digits))).flat(),
      );
  for await (const names of pages) yield segmentsIn(names.filter(isWithin));
}

export async function* segmentsOf(
  stretch: Stretch,
  from?: number,
  to?: number,
): AsyncGenerator<ArchiveSegment> {
  for await (const batch of batchesOf(stretch, from, to)) yield* batch;
}

/**
 * The last segment that `isEarly`, and the first that is not. Times and files grow with the numbers, except where two
 * pods have briefly archived the same range. The blocks on both sides cover that.
 */
export async function split(
  stretch: Stretch,
  isEarly: Test,
): Promise<Record<'before' | 'after', ArchiveSegment | undefined>> {
  const { isUnordered } = stretch.store;
  const block = isUnordered ? 0 : Number(await lastBlock(stretch, isEarly, blockOf(stretch.last.number)));
  let before: ArchiveSegment | undefined;
  let after: ArchiveSegment | undefined;
  for await (const batch of batchesOf(stretch, (block - 1) * blockSize)) {
    for (const segment of batch) {
      if (!isEarly(segment)) after = after && after.number <= segment.number ? after : segment;
      else if (!before || segment.number >= before.number) before = segment;
    }
    if (!isUnordered && batch.length > 0 && !batch.some(isEarly)) break;
  }
  return { before, after };
}

/** The size of a range, and the first and last number that it lacks. Takes one byte of memory for each number. */
export async function measure(
  stretch: Stretch,
  from = stretch.first.number,
  to = stretch.last.number,
): Promise<{ sizeBytes: number; missing?: { first: number; last: number } }> {
  const present = new Uint8Array(to - from + 1);
  let sizeBytes = 0;
  for await (const batch of batchesOf(stretch, from, to))
    for (const segment of batch) {
      present[segment.number - from] = 1;
      sizeBytes += segment.sizeBytes;
    }
  if (!present.includes(0)) return { sizeBytes };
  return { sizeBytes, missing: { first: from + present.indexOf(0), last: from + present.lastIndexOf(0) } };
}
