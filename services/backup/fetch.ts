import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type FetchJob, shareOf } from '../../libs/members/backup/job.ts';
import { objectOf, partsOf, type Reading, readPart } from './read.ts';

/** The folder in that of the data where the files of a backup lie until the member has begun with them. */
export const fetchedFolder = 'backup';

/**
 * Fetches a member's share of a backup into the data folder that it is to begin with. Each file appears when it is whole and as it
 * was kept, so this may be ended and begun again at any time.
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
