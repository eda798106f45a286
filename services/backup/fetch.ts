import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type FetchJob, shareOf } from '../../libs/members/backup/job.ts';
import { objectOf, partsOf, type Reading, readPart } from './read.ts';

/** The subfolder of the data directory that holds the backup during a restore. */
export const fetchedFolder = 'backup';

/**
 * Downloads a member's share of a backup. Each file appears only after it is verified, so this can be interrupted and
 * repeated.
 */
export async function fetchBackup(
  options: Reading & { job: FetchJob; isEachAlone?: true | undefined },
): Promise<void> {
  const { job, store, cipher, signal } = options;
  const parts = await partsOf(options);
  const folder = join(job.dataFolder, fetchedFolder);
  await mkdir(folder, { recursive: true });
  const { index } = job.share;
  const own = options.isEachAlone ? parts.slice(index, index + 1) : shareOf(parts, job.share);
  for (const { name, check } of own) {
    const path = join(folder, name);
    if (existsSync(path)) continue;
    const half = `${path}.half`;
    await rm(half, { force: true });
    const target = createWriteStream(half, { flush: true });
    await readPart({ store, cipher, name: objectOf(job, name), check: check(), signal, target });
    await rename(half, path);
  }
}
