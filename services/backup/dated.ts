import { messageOf } from '../../libs/errors/catalogue.ts';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import type { OpenBackup } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';

/** Single-file backups, named by a common prefix, the revision and the time. */

/** E.g. `orders_v2041_2026-12-17-03:00:00`. */
export const datedName = ({ folder }: BackupJob, { revision }: OpenBackup, now: Date): string =>
  `${folder}_v${revision}_${now.toISOString().slice(0, 19).replace('T', '-')}`;

const behindName = /^_v\d+_(\d{4}-\d\d-\d\d-\d\d:\d\d:\d\d)$/;

/** Keeps the newest `keep` files, by time. Never rejects: it returns the error instead. */
export async function deleteOldFiles(options: {
  job: BackupJob;
  newest: string;
  store: Store;
  signal: AbortSignal;
}): Promise<{ trouble?: string }> {
  const { job, newest, store, signal } = options;
  const { folder: name, keep } = job;
  if (typeof keep !== 'number') return {};
  const timeOf = (object: string) =>
    object.startsWith(name) ? behindName.exec(object.slice(name.length))?.[1] : undefined;
  try {
    const objects = await store.list(`${name}_v*`, signal);
    const old = objects
      .flatMap(({ name: object }) => {
        const time = timeOf(object);
        return time === undefined || object === newest ? [] : [{ object, time }];
      })
      .sort((a, b) => (a.time < b.time ? 1 : -1))
      .slice(keep - 1)
      .map(({ object }) => object);
    for (const object of old) await store.delete(object, signal);
    return {};
  } catch (error) {
    return { trouble: messageOf(error) };
  }
}
