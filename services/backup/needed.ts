import { Readable } from 'node:stream';
import type { BackupSource } from '../../libs/members/backup/job.ts';
import { timeInName, timeName } from '../../libs/members/backup/time-name.ts';
import type { Store } from '../../libs/store/store.ts';

/**
 * A restore writes a marker beside the backup, which protects it from retention. The marker is in the storage, because
 * the restore may run in another Kubernetes cluster, or start after the deleting pod.
 */

const beginning = 'restoring-';

/** How long a marker lasts. A pod may stay Pending over a weekend. */
const neededMs = 3 * 24 * 3_600_000;

export async function markNeeded(
  { folder, fileOf }: BackupSource,
  store: Store,
  now: Date,
  signal: AbortSignal,
): Promise<void> {
  // A single-file backup has no folder.
  if (fileOf !== undefined) return;
  const name = `${folder}/${beginning}${timeName(now.getTime())}`;
  // A restore also works with read-only credentials.
  await store.write(name, Readable.from(['restoring'], { objectMode: false }), signal).catch(() => undefined);
}

/** Whether this backup has a current marker. */
export const isNeeded = async (
  store: Store,
  folder: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<boolean> =>
  (await store.list(`${folder}/${beginning}*`, signal)).some(
    ({ name }) => nowMs - timeInName(name) < neededMs,
  );
