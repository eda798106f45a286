import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { ArchiveSegment } from '../../libs/members/backup/archive-segments.ts';
import { clusterFolder } from '../../libs/members/backup/job.ts';
import type { DropsJob } from '../../libs/members/backup/partial/job.ts';
import { isStagingName } from '../../libs/members/backup/partial/names.ts';
import type { DropList, ListedDrop } from '../../libs/members/backup/partial/resource.ts';
import { isoSeconds, timeInName } from '../../libs/members/backup/time-name.ts';
import { hasPrefix } from '../../libs/members/spec/tenants.ts';
import type { LogBlock } from '../../libs/reconciler/backup.ts';
import type { Drop } from '../../libs/reconciler/partial.ts';
import { startOfFile } from './archive/ranges.ts';
import {
  latestStretch,
  openStretch,
  type Stretch,
  segmentsOf,
  split,
  stretchesIn,
} from './archive/stretch.ts';
import { inOrder } from './concurrency.ts';
import type { Reading } from './read.ts';
import { readSegment } from './read-log.ts';

/** Searches a cluster's archive for dropped and truncated tables. The engine reads its own log format. */

interface Searching extends Omit<Reading, 'job'> {
  job: Pick<DropsJob, 'cluster' | 'sinceMs' | 'untilMs' | 'database' | 'table' | 'prefix'>;
  parse(blocks: AsyncIterable<LogBlock>): Promise<Drop[]>;
  show(activity: string): void;
}

/** The search begins earlier than asked. A physical log has a table's name only with the first change of its page after a checkpoint. */
const leadMs = 3_600_000;

/** How long to wait for the archiver, which is some seconds behind. */
const catchUpMs = 30_000;

const [windowSize, readsAtOnce] = [20_000, 4];

/** Of the 4096 bytes of a termination message. */
const maxBytes = 3600;

export async function listDrops(searching: Searching): Promise<DropList> {
  const { job, signal } = searching;
  const home = clusterFolder(job.cluster);
  let latest = await latestStretch(searching, home);
  while (latest && latest.last.untilMs < job.untilMs && Date.now() < job.untilMs + catchUpMs) {
    await sleep(1000, undefined, { signal });
    latest = await latestStretch(searching, home);
  }
  if (!latest) throw new QuorateError('LOG_MISSING', 'nothing has been archived yet');
  const folders = await stretchesIn(searching, home);
  const found = new Map<string, ListedDrop>();
  let firstMs = Number.POSITIVE_INFINITY;
  for (const folder of folders.filter((each) => timeInName(each) <= job.untilMs)) {
    const stretch = await openStretch(searching, [folder]);
    if (!stretch || stretch.last.untilMs < job.sinceMs) continue;
    firstMs = Math.min(firstMs, stretch.first.untilMs);
    for (const drop of await searching.parse(withoutRepeats(blocksOf(searching, stretch)))) {
      const { beforeMs, ...rest } = drop;
      // A new file may repeat the end of the one before.
      if (isWanted(job, drop))
        found.set(JSON.stringify(drop), { before: new Date(beforeMs).toISOString(), ...rest });
    }
  }
  const all = [...found.values()].sort((a, b) => a.before.localeCompare(b.before));
  const drops = all.slice(-100);
  while (Buffer.byteLength(JSON.stringify(drops)) > maxBytes) drops.shift();
  const untilMs = Math.min(job.untilMs, latest.last.untilMs);
  return {
    items: drops,
    omitted: all.length - drops.length,
    since: isoSeconds(Math.min(untilMs, Math.max(job.sinceMs, firstMs))),
    until: isoSeconds(untilMs),
  };
}

/** The drop of a database counts for each of its tables. */
function isWanted(job: Searching['job'], { database, table, beforeMs }: Drop): boolean {
  if (beforeMs < job.sinceMs || beforeMs > job.untilMs) return false;
  if (isStagingName(database) || isStagingName(table ?? '')) return false;
  if (job.prefix !== undefined && !hasPrefix(job.prefix, database)) return false;
  if (job.database !== undefined && database !== job.database) return false;
  return job.table === undefined || table === undefined || [table, `public.${table}`].includes(job.table);
}

async function* blocksOf(searching: Searching, stretch: Stretch): AsyncGenerator<LogBlock> {
  const { job, show } = searching;
  const { before } = await split(stretch, ({ untilMs }) => untilMs < job.sinceMs - leadMs);
  const { after: last = stretch.last } = await split(stretch, ({ untilMs }) => untilMs < job.untilMs);
  const first = (before && (await startOfFile(stretch, before.file))) ?? stretch.first.number;
  const read = async (segment: ArchiveSegment) => ({
    ...segment,
    data: await buffer(readSegment(searching, segment)),
  });
  for (let from = first; from <= last.number; from += windowSize) {
    const to = Math.min(last.number, from + windowSize - 1);
    const segments = (await Array.fromAsync(segmentsOf(stretch, from, to))).sort(
      (a, b) => a.number - b.number,
    );
    for await (const { number, file, offset, data } of inOrder(segments, readsAtOnce, read)) {
      show(`searching the archive: ${Math.floor((20 * (number - first)) / (last.number + 1 - first)) * 5} %`);
      yield { file, offset, data };
    }
  }
}

/** Two archivers may have stored the same range. Throws LOG_MISSING at a gap, where a drop could hide. */
async function* withoutRepeats(blocks: AsyncIterable<LogBlock>): AsyncGenerator<LogBlock> {
  const ends = new Map<string, number>();
  for await (const { file, offset, data } of blocks) {
    const end = ends.get(file) ?? 0;
    // Retention may have deleted the beginning of the oldest file.
    if (offset > end && ends.size === 0) continue;
    if (offset > end) throw new QuorateError('LOG_MISSING', `the archive lacks a part of ${file}`);
    if (offset + data.length <= end) continue;
    ends.set(file, offset + data.length);
    yield { file, offset: end, data: data.subarray(end - offset) };
  }
}
