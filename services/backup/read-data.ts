import { pipeline } from 'node:stream/promises';
import type { ReadJob } from '../../libs/members/backup/job.ts';
import type { Access, Copying, Counts } from '../../libs/reconciler/backup.ts';
import { nowhere } from './read.ts';

/** Reads all that a cluster has, as a backup of it would, and keeps nothing. Tells how much there is, as far as its engine counts. */
export async function readData({ hosts }: ReadJob, copying: Copying, access: Access): Promise<Counts> {
  const copy = await copying.copy(hosts, access);
  for (const { open } of copy.parts) await pipeline(open(), nowhere(), { signal: access.signal });
  // What cannot be counted was read all the same.
  return (await copy.counts?.().catch(() => undefined)) ?? {};
}
