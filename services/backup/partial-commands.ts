import { backupDriverOf } from '../../libs/engines/backups.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import {
  dropsJob,
  type PartialReport,
  partialJob,
  scratchFolders,
} from '../../libs/members/backup/partial/job.ts';
import type { PartialDriver } from '../../libs/reconciler/partial.ts';
import { listDrops } from './drops.ts';
import { accessFor, jobAs, placeOf } from './environment.ts';
import { runPartialTask } from './partial.ts';
import { serveProgress } from './progress.ts';

/** The commands of a Restore with `spec.database` or `spec.listDrops`. */

type Report = Promise<{ partial: PartialReport }>;

async function driverOf(engine: string): Promise<PartialDriver> {
  const driver = await (await backupDriverOf(engine)).partial?.();
  if (!driver) throw new QuorateError('CONFIG_INVALID', `${engine} can restore only a whole cluster`);
  return driver;
}

function showingProgress(): (activity: string) => void {
  let activity = 'connecting';
  serveProgress((_request, reply) => reply.end(JSON.stringify({ activity })));
  return (next) => {
    activity = next.slice(0, 500);
  };
}

/** Drivers keep their connections until the signal. */
async function untilDone<Result>(
  given: AbortSignal,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const done = new AbortController();
  try {
    return await work(AbortSignal.any([given, done.signal]));
  } finally {
    done.abort();
  }
}

export const restorePart = (ended: AbortSignal): Report =>
  untilDone(ended, async (signal) => {
    const [job, show] = [jobAs(partialJob), showingProgress()];
    const driver = await driverOf(job.engine);
    const target = await driver.open({ hosts: job.hosts, access: accessFor(job, signal) }, job.part);
    const scratch = job.scratch && {
      hosts: job.scratch.hosts,
      access: accessFor(job.scratch, signal, scratchFolders),
    };
    return { partial: { outcome: await runPartialTask({ job, target, scratch, show, signal }) } };
  });

export const searchArchive = (ended: AbortSignal): Report =>
  untilDone(ended, async (signal) => {
    const [job, show] = [jobAs(dropsJob), showingProgress()];
    const { drops } = await driverOf(job.engine);
    const cluster = { hosts: job.hosts, access: accessFor(job, signal) };
    const place = await placeOf(job);
    const listed = await listDrops({
      ...place,
      job,
      signal,
      show,
      parse: (blocks) => drops(blocks, cluster),
    });
    return { partial: { listed } };
  });
