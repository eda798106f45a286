import { setTimeout as sleep } from 'node:timers/promises';
import type { z } from 'zod';
import { backupDriverOf } from '../../libs/engines/backups.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { compareJob, type dataRead, readJob } from '../../libs/members/backup/job.ts';
import { compare, extentOf } from '../../libs/members/contents/compare.ts';
import { listed } from '../../libs/members/contents/differences.ts';
import { checkRestored } from './drill.ts';
import { accessFor, jobAs, placeOf, sourceAccess } from './environment.ts';
import { contentsAt, noteContents, readKnown } from './known-contents.ts';
import type { Reading } from './read.ts';
import { readData } from './read-data.ts';

/** The commands that compare a cluster with its source: for drills, and for one-time copies. */

type Read = z.infer<typeof dataRead>;

const unreadable = 'not compared: the contents, which Quorate cannot read';

/** On each side of the target time, for clocks that differ and logs that count whole seconds. */
const marginMs = 2000;

export async function chooseDrillTime(reading: Reading): Promise<string | undefined> {
  const { job, signal } = reading;
  if (!job.engine || !job.hosts) return undefined;
  const read = contentsAt(await backupDriverOf(job.engine), job.hosts, accessFor(job, signal));
  const noted = read && (await noteContents(read, { ...reading, folder: job.folder }));
  const at = new Date(Date.now() + marginMs).toISOString();
  await sleep(2 * marginMs, undefined, { signal });
  await noted?.(at);
  return at;
}

export async function readRestored(signal: AbortSignal): Promise<Read> {
  const job = jobAs(readJob);
  const { backup, hosts, queries = [] } = job;
  const [copying, access] = [await backupDriverOf(job.engine), accessFor(job, signal)];
  const counts = await readData(job, copying, access);
  const known =
    backup && (await readKnown({ ...(await placeOf(backup)), folder: backup.folder, signal }, backup.at));
  const checked = await contentsAt(copying, hosts, access)?.((copy) => checkRestored(copy, known, queries));
  if (checked === undefined && queries.length > 0)
    throw new QuorateError('COPY_DIFFERS', 'backup.drillQueries: this database has no queries');
  return { counts, checked: `${backup?.at ? `after PITR to ${backup.at}, ` : ''}${checked ?? unreadable}` };
}

export async function compareWithSource(signal: AbortSignal): Promise<Read> {
  const job = jobAs(compareJob);
  const copying = await backupDriverOf(job.engine);
  const [theirs, own] = [sourceAccess(job.source, signal), accessFor(job, signal)];
  // A copy without a password of its own may have kept the source's authentication.
  const { password, foreign: { username } = {} } = theirs;
  const isRefused = await contentsAt(
    copying,
    job.hosts,
    own,
  )?.((copy) => copy.inventory()).then(
    () => false,
    () => username !== undefined,
  );
  const readSource = contentsAt(copying, [job.source.host], theirs);
  const readCopy = contentsAt(
    copying,
    job.hosts,
    isRefused ? { ...own, password, foreign: { port: job.port, username } } : own,
  );
  if (!readSource || !readCopy) return { counts: {}, checked: unreadable };
  const { differences, skipped, objects, tables } = await readSource((source) =>
    readCopy((copy) =>
      compare({
        source,
        copy,
        compared: new Map(),
        isAtRest: true,
        mayHaveMore: true,
        catchUp: async () => true,
        pace: async () => signal.throwIfAborted(),
      }),
    ),
  );
  if (differences.length > 0) throw new QuorateError('COPY_DIFFERS', listed(differences));
  return {
    counts: {},
    checked: `${extentOf({ objects, tables })}${skipped.length > 0 ? `; not compared: ${listed(skipped, 600)}` : ''}`,
  };
}
