import { addAbortSignal } from 'node:stream';
import type { ReadJob } from '../../libs/members/backup/job.ts';
import type { BackupAccess, BackupDriver, Counts } from '../../libs/reconciler/backup.ts';
import { drain } from './read-object.ts';

/** Reads all data as a backup would, discards it, and returns the engine's counts. */
export async function readData(
  { hosts, isDump }: ReadJob,
  copying: BackupDriver,
  access: BackupAccess,
): Promise<Counts> {
  const copy = await ((isDump && copying.dump) || copying).copy(hosts, access);
  for (const { open } of copy.parts) await drain(addAbortSignal(access.signal, open()));
  // Counting is optional.
  return (await copy.counts?.().catch(() => undefined)) ?? {};
}
