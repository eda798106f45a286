import { createWriteStream, existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { type FetchJob, shareOf } from '../../libs/members/backup/job.ts';
import { freeing } from './chunks/memory.ts';
import { type Part, partsOf, type Reading, readingAhead } from './read.ts';
import { untar } from './untar.ts';

/** The subfolder of the data directory that holds the backup during a restore. */
export const fetchedFolder = 'backup';

/**
 * Downloads a member's share of a backup. Each file appears only after it is verified, so this can be interrupted and
 * repeated.
 */
export async function fetchBackup(
  options: Reading & { job: FetchJob; isEachAlone?: true | undefined },
): Promise<void> {
  const { job, signal } = options;
  const parts = await partsOf(options);
  const folder = join(job.dataFolder, fetchedFolder);
  await mkdir(folder, { recursive: true });
  const { index } = job.share;
  const own = options.isEachAlone ? parts.slice(index, index + 1) : shareOf(parts, job.share);
  const pathOf = ({ name, isTar }: Part) => join(folder, isTar ? name.replace(/\.tar$/, '') : name);
  for await (const part of readingAhead(own.filter((each) => !existsSync(pathOf(each))))) {
    const [{ isTar, read }, path] = [part, pathOf(part)];
    const half = `${path}.half`;
    await rm(half, { recursive: true, force: true });
    await (isTar
      ? untar(freeing(read()), half)
      : pipeline(read(), createWriteStream(half, { flush: true }), { signal }));
    await rename(half, path);
  }
}
