import { messageOf } from '../../libs/errors/catalogue.ts';
import { type BackupJob, clusterFolder } from '../../libs/members/backup/job.ts';
import { timeInName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';

/** No attempt runs for this long. */
export const abandonedMs = 7 * 24 * 3_600_000;

/** Each attempt has a folder `<time>-<Backup>-<attempt>`. */
function attemptOf(folder: string): { backup: string | undefined; attempt: number } {
  const [, backup, attempt] = /T\d{6}-(\w+)-(\d+)$/.exec(folder) ?? [];
  return { backup, attempt: Number(attempt) };
}

/** Whether an upload is from an earlier attempt of this Backup, or too old for any. */
function isAbandoned({ folder, fileOf, isDated }: BackupJob, name: string): boolean {
  if (fileOf) return isDated ? /^_v\d+_[\d:-]+$/.test(name.slice(folder.length)) : name === folder;
  const otherFolder = name.slice(0, name.lastIndexOf('/'));
  const [own, other] = [attemptOf(folder), attemptOf(otherFolder)];
  const isEarlier = other.backup === own.backup && other.attempt < own.attempt;
  return isEarlier || timeInName(folder) - timeInName(otherFolder) > abandonedMs;
}

/** A killed pod leaves its upload parts behind. Failing to remove them does not fail the backup. */
export async function abortAbandoned(job: BackupJob, store: Store, signal: AbortSignal): Promise<void> {
  const below = job.fileOf ? `${job.folder}*` : clusterFolder(job.cluster);
  const briefly = AbortSignal.any([signal, AbortSignal.timeout(20_000)]);
  await store
    .abortUploads?.(below, (name) => isAbandoned(job, name), briefly)
    .catch((error: unknown) => console.error(`unfinished uploads were not aborted: ${messageOf(error)}`));
}
