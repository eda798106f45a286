import { Readable } from 'node:stream';
import { messageOf } from '../../libs/errors/catalogue.ts';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import type { OpenBackup } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';

/** Single-file backups, named by a common prefix, the revision and the time. */

const timeText = (time: Date): string => time.toISOString().slice(0, 19).replace('T', '-');

/** E.g. `orders_v2041_2026-12-17-03:00:00`. */
export const datedName = ({ folder }: BackupJob, { revision }: OpenBackup, now: Date): string =>
  `${folder}_v${revision}_${timeText(now)}`;

const behindName = /^_v\d+_(\d{4}-\d\d-\d\d-\d\d:\d\d:\d\d)$/;

/** Such a file has no manifest. Its record is outside the prefix, where no script takes it for a snapshot. */
const recordsOf = (name: string): string => name.replace(/[^/]*$/, '.quorate/$&');
const recordOf = (file: string, uid: string): string => `${recordsOf(file)}.${uid}`;

/** Comes before the file. Credentials may allow nothing but the prefix, so a failure does not fail the backup. */
export async function recordWriter(
  { writer }: BackupJob,
  file: string,
  store: Store,
  signal: AbortSignal,
): Promise<void> {
  if (!writer) return;
  await store
    .write(recordOf(file, writer.uid), Readable.from([writer.uid], { objectMode: false }), signal)
    .catch((error: unknown) => console.error(`the file's owner was not recorded: ${messageOf(error)}`));
}

/** A file without a record is the resource's if it dates from its lifetime, and no other is known to write there. */
async function ownership(
  { folder, writer }: BackupJob,
  store: Store,
  signal: AbortSignal,
): Promise<(file: string, time: string) => boolean> {
  if (!writer) return () => true;
  const records = new Set((await store.list(`${recordsOf(folder)}_v*`, signal)).map(({ name }) => name));
  const isAlone = [...records].every((name) => name.endsWith(`.${writer.uid}`));
  const since = timeText(new Date(writer.createdAtMs));
  return (file, time) => records.has(recordOf(file, writer.uid)) || (isAlone && time >= since);
}

/** Keeps the newest `keep` of the resource's own files, by time. Never rejects: it returns the error instead. */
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
    const isOwn = await ownership(job, store, signal);
    const old = objects
      .flatMap(({ name: object }) => {
        const time = timeOf(object);
        return time === undefined || object === newest || !isOwn(object, time) ? [] : [{ object, time }];
      })
      .sort((a, b) => (a.time < b.time ? 1 : -1))
      .slice(keep - 1)
      .map(({ object }) => object);
    for (const object of old) {
      await store.delete(object, signal);
      if (job.writer) await store.delete(recordOf(object, job.writer.uid), signal);
    }
    return {};
  } catch (error) {
    return { trouble: messageOf(error) };
  }
}
