import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type ArchiveSegment, segmentsIn, segmentsNear } from '../../libs/members/backup/archive-segments.ts';
import type { LogBlock, LogPosition } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import { startOfFile } from './archive/ranges.ts';
import { openStretch, type Stretch, segmentsOf, stretchesIn } from './archive/stretch.ts';
import { inOrder } from './concurrency.ts';
import { clustersIn, newestFirst } from './manifests.ts';
import { readSegment } from './read-log.ts';
import type { Cipher } from './read-object.ts';

const pollMs = 2000;

/** Finding the end of a stretch takes dozens of requests. That is needed only if nothing new is found where it belongs. */
const idlePolls = 30;

/** How many segments are listed and sorted at a time, while a standby catches up. */
const windowSize = 20_000;

/** Each may take 32 MiB of memory. */
const readsAtOnce = 4;

interface Archive {
  store: Store;
  cipher: Cipher | undefined;
  kind: string;
  /** NAMESPACE/NAME. */
  cluster: string;
  signal: AbortSignal;
}

/**
 * Another cluster's archived log, from the beginning of the file `from.file` or of the last one before it. Blocks may
 * repeat. Throws LOG_INTERRUPTED at a gap.
 */
export async function* followArchive(archive: Archive, from: LogPosition): AsyncGenerator<LogBlock> {
  const { store, kind, cluster, signal } = archive;
  const clusters = await clustersIn(store, `${kind.toLowerCase()}/${cluster}`, signal);
  const folders = await Promise.all(clusters.map((each) => stretchesIn(archive, each)));
  const stretch = await openStretch(archive, newestFirst(folders.flat()));
  const start = stretch && (await startOfFile(stretch, from.file));
  if (!stretch || start === undefined)
    throw new QuorateError('LOG_INTERRUPTED', `the archive of ${cluster} does not go back to ${from.file}`);
  const read = async (segment: ArchiveSegment) => ({
    ...segment,
    data: await buffer(readSegment(archive, segment)),
  });
  let next = start;
  for await (const segments of batchesFrom(stretch, start))
    for await (const { number, file, offset, untilMs, data } of inOrder(segments, readsAtOnce, read)) {
      if (number > next)
        throw new QuorateError('LOG_INTERRUPTED', `the archive of ${cluster} lacks segment ${next}`);
      yield { file, offset, untilMs, data };
      next = number + 1;
    }
}

/** The segments in order, also those that are archived later. */
async function* batchesFrom(opened: Stretch, start: number): AsyncGenerator<ArchiveSegment[]> {
  const { store, signal, folder } = opened;
  for (let next = start, stretch = opened; ; stretch = (await openStretch(opened, [folder])) ?? stretch) {
    while (next <= stretch.last.number) {
      const to = Math.min(stretch.last.number, next + windowSize);
      yield (await Array.fromAsync(segmentsOf(stretch, next, to))).sort((a, b) => a.number - b.number);
      next = to + 1;
    }
    for (let idle = 0; idle < idlePolls; idle++) {
      await sleep(pollMs, undefined, { signal });
      const names = (await store.list(segmentsNear(folder, next, stretch.last), signal)).map(
        ({ name }) => name,
      );
      const fresh = segmentsIn(names).filter(({ number }) => number >= next);
      const last = fresh.at(-1);
      if (last) [next, idle] = [last.number + 1, 0];
      yield fresh;
    }
  }
}
