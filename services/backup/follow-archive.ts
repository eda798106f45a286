import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { logFolder, segmentsIn, segmentsNear } from '../../libs/members/backup/archive-segments.ts';
import type { LogBlock, LogPosition } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import { readSegment } from './read-log.ts';
import type { Cipher } from './read-object.ts';

const pollMs = 2000;

/** A stretch of weeks takes hundreds of requests to list. That is needed only if nothing new is found where it belongs. */
const idlePolls = 30;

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
  const listed = async (folder: string) =>
    segmentsIn((await store.list(folder, signal)).map(({ name }) => name));
  const all = await listed(`${kind.toLowerCase()}/${cluster}`);
  const begin = (stretch: string): string => stretch.slice(stretch.indexOf(`/${logFolder}/`));
  const stretch = all.map((each) => each.stretch).reduce((a, b) => (a && begin(a) > begin(b) ? a : b), '');
  const own = all.filter((each) => each.stretch === stretch);
  const file = own.findLast((each) => each.file <= from.file)?.file;
  let next = own.find((each) => each.file === file)?.number;
  if (next === undefined)
    throw new QuorateError('LOG_INTERRUPTED', `the archive of ${cluster} does not go back to ${from.file}`);
  for (let segments = own, idle = 0; ; ) {
    const first: number = next;
    for (const segment of segments.filter(({ number }) => number >= first)) {
      if (segment.number > next)
        throw new QuorateError('LOG_INTERRUPTED', `the archive of ${cluster} lacks segment ${next}`);
      const data = await buffer(readSegment(archive, segment));
      yield { file: segment.file, offset: segment.offset, untilMs: segment.untilMs, data };
      next = segment.number + 1;
    }
    idle = next > first ? 0 : (idle + 1) % idlePolls;
    await sleep(pollMs, undefined, { signal });
    // An earlier release archives uncompressed, in another folder.
    const isNear = segments.at(-1)?.isCompressed !== undefined || segments.length === 0;
    segments = await listed(isNear && idle < idlePolls - 1 ? segmentsNear(stretch, next) : stretch);
  }
}
