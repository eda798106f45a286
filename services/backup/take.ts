import { isError, messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import { type BackupJob, clusterFolder, folders, type Taken } from '../../libs/members/backup/job.ts';
import { type ChunkedManifest, manifestName } from '../../libs/members/backup/manifest.ts';
import { isSnapshotFolder } from '../../libs/members/backup/snapshots/names.ts';
import type { BackupAccess, BackupDriver, Counts, OpenBackup } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import { abortAbandoned } from './abandoned.ts';
import { leaseForBackup } from './chunks/lease.ts';
import { pruneChunks } from './chunks/prune.ts';
import { chunkFolder } from './chunks/read.ts';
import { similarChunks, writeParts } from './chunks/write.ts';
import { datedName, deleteOldFiles, recordWriter } from './dated.ts';
import { deleteOld, type Tidied } from './delete-old.ts';
import { contentsAt, noteContents } from './known-contents.ts';
import { deleteFolder, writeManifest } from './manifests.ts';
import type { Cipher } from './read-object.ts';
import { survey } from './scrub.ts';
import { type Copy, cutSnapshots, type SnapshotLink } from './snapshots.ts';
import { writeFile } from './take-file.ts';
import { destination, type Waiting } from './waiting.ts';

export interface Taking extends BackupAccess {
  job: BackupJob;
  copying: BackupDriver;
  store: Store;
  cipher: Cipher | undefined;
  now(): Date;
  snapshotLink?: SnapshotLink;
  waiting?: Waiting;
  progress(doneBytes: number, expectedBytes: number | undefined): void;
}

/** Throws CONFIG_INVALID if the engine cannot back up single databases. */
export function databasesOf(
  { databases }: BackupDriver,
  engine: string,
): NonNullable<BackupDriver['databases']> {
  if (databases) return databases;
  throw new QuorateError('CONFIG_INVALID', `${engine} can back up only a whole cluster`);
}

function copyFor({ job, copying, password, tls, foreign, signal }: Taking): Promise<OpenBackup> {
  const access = { password, tls, foreign, signal };
  const reader = job.isAlone ? copying.survivor : copying.volume;
  if (job.volumeOf && reader) return reader.copy(job.volumeOf, folders.volume, access);
  if (job.type === 'dump' && !copying.dump)
    throw new QuorateError(
      'CONFIG_INVALID',
      `${job.engine} has no backups of the type dump: change spec.type`,
    );
  if (job.type === 'dump' && copying.dump) return copying.dump.copy(job.hosts, access);
  const hasBoth = copying.copyFiles ?? copying.volume;
  if (job.type === 'logical' && !hasBoth && copying.snapshots)
    throw new QuorateError(
      'CONFIG_INVALID',
      `${job.engine} has no logical backups: ${copying.dump ? 'use the type dump' : 'remove spec.type'}`,
    );
  if (job.type && !hasBoth && !copying.snapshots)
    throw new QuorateError('CONFIG_INVALID', `${job.engine} has only one type of backup: remove spec.type`);
  if (job.databases) return databasesOf(copying, job.engine).copy(job.hosts, job.databases, access);
  if (!job.isAlone)
    return (job.type === 'logical' ? copying.copy : (copying.copyFiles ?? copying.copy))(job.hosts, access);
  const [host = ''] = job.hosts;
  if (copying.copyOf) return copying.copyOf(host, access);
  const why = `${job.engine} cannot back up a single member`;
  throw new QuorateError('CONFIG_INVALID', why);
}

async function begin(taking: Taking, open: (taking: Taking) => Promise<Copy>): Promise<Copy> {
  const { waiting } = taking;
  waiting?.next(
    'a member to begin the backup, which may take a checkpoint, a lock, or the end of another backup',
  );
  const copy = await open(taking);
  waiting?.next(destination);
  return waiting ? { ...copy, parts: waiting.watching(copy.parts, copy.from) } : copy;
}

/** If a member turns out to have damaged data, the others are used, and it is named. */
export async function take(taking: Taking): Promise<Taken> {
  try {
    return await takeOnce(taking);
  } catch (error) {
    if (!isError(error, 'BACKUP_MEMBER_DAMAGED')) throw error;
    const { job } = taking;
    const hosts = job.hosts.filter((host) => host !== error.fields['host']);
    if (hosts.length === 0 || hosts.length === job.hosts.length) throw error;
    const taken = await take({ ...taking, job: { ...job, hosts } }).catch(() => Promise.reject(error));
    return { ...taken, damagedMember: String(error.fields['host']).split('.')[0] };
  }
}

/** Streams a backup to the storage in constant memory, and reads it back. Retention is applied only after that. */
async function takeOnce(taking: Taking): Promise<Taken> {
  const { job, store, signal } = taking;
  await abortAbandoned(job, store, signal);
  if (job.fileOf) return takeFile(taking);
  let freed: string[] = [];
  const { manifest, copy, hasMetDamage } = await takeChunks(taking).catch(async (error: unknown) => {
    // If `keep` was lowered to make room, that applies first.
    if (isError(error, 'STORE_FULL')) ({ deleted: freed } = await tidy(taking, []));
    if (freed.length === 0) throw error;
    return takeChunks(taking).catch((again: Error) =>
      Promise.reject(Object.assign(again, { deleted: freed })),
    );
  });
  const { parts, storedBytes, counts } = manifest;
  taking.waiting?.next(`${destination}, where expired backups are deleted and the others checked`);
  const tidied = await tidy(taking, freed);
  const snapshots = manifest.format === 3 ? manifest.snapshots : undefined;
  const sizeBytes = (snapshots ?? parts).reduce((sum, part) => sum + part.sizeBytes, 0);
  return {
    ...summaryOf(copy, counts),
    sizeBytes,
    storedBytes,
    ...(snapshots && { snapshots }),
    ...(job.type === 'dump' && { isDump: true }),
    ...tidied,
    ...(await survey(taking, hasMetDamage)),
  };
}

async function tidy({ job, store, signal }: Taking, earlier: string[]): Promise<Tidied> {
  const tidied = await deleteOld({ job, store, signal }, earlier);
  const trouble = await pruneChunks(store, clusterFolder(job.cluster), signal).catch((error: unknown) => ({
    trouble: messageOf(error).slice(0, 500),
  }));
  return { ...trouble, ...tidied };
}

const summaryOf = ({ version, revision, from }: OpenBackup, counts: Counts | undefined) => ({
  version,
  from,
  ...(counts && { counts }),
  ...(revision !== undefined && { revision }),
});

function progressOf({ progress }: Taking, { parts }: OpenBackup): (doneBytes: number) => void {
  const expected = parts.map(({ expectedBytes }) => expectedBytes);
  const expectedBytes = expected.every((bytes) => bytes !== undefined)
    ? expected.reduce((sum, bytes) => sum + bytes, 0)
    : undefined;
  return (doneBytes) => progress(doneBytes, expectedBytes);
}

const checksums = 'the members to count and checksum their data';

/** The manifest is written last. A failed attempt leaves its shared chunks, so the next one need not upload them. */
async function takeChunks(
  taking: Taking,
): Promise<{ manifest: ChunkedManifest; copy: OpenBackup; hasMetDamage: boolean }> {
  const { job, store, cipher, now, signal } = taking;
  const { folder, cluster, isEncrypted, keep, owner, ownKeep, keySecret, extra, isFull, isIncremental } = job;
  let hasMetDamage = false;
  const onDamage = (): void => {
    hasMetDamage = true;
  };
  const place = { store, cipher, folder, signal, onDamage };
  const isSnapshot = job.type === 'snapshot';
  const lease =
    isFull || isSnapshot
      ? undefined
      : await leaseForBackup({ ...place, folder: chunkFolder(folder, true) }, isIncremental);
  let copy: Copy | undefined;
  try {
    const similar = lease && (await similarChunks(place));
    taking.waiting?.next(checksums);
    const noted = await noting(taking);
    const takenAt = now().toISOString();
    copy = await begin(taking, isSnapshot ? cutSnapshots : copyFor);
    const progress = progressOf(taking, copy);
    const written = await writeParts(place, copy.parts, similar, (doneBytes) => {
      // After a long outage, the next attempt need not wait for the end of this one.
      lease?.assertHeld();
      progress(doneBytes);
    });
    await copy.close?.();
    const endedAt = now().toISOString();
    taking.waiting?.next(checksums);
    const counts = await countsOf(copy);
    await noted?.().catch(notNoted);
    taking.waiting?.next(destination);
    const { version, logFile, retentionMs } = copy;
    const snapshots = await copy.snapshots?.();
    const manifest: ChunkedManifest = {
      ...(snapshots ? { format: 3, snapshots } : { format: 2 }),
      ...{ cluster, version, takenAt, endedAt, isEncrypted, ...written },
      ...(counts && { counts }),
      ...(logFile !== undefined && { logFile }),
      ...(retentionMs !== undefined && { retentionMs }),
      ...(job.type === 'dump' && { isDump: true }),
      ...(keep !== undefined && { keep }),
      ...(owner && { owner }),
      ...(ownKeep !== undefined && { ownKeep }),
      ...(keySecret && { keySecret }),
      ...(extra && { extra }),
      ...(job.schedule !== undefined && { schedule: job.schedule }),
      ...(job.had && { had: job.had }),
    };
    lease?.assertHeld();
    await writeManifest(store, folder, manifest, signal);
    lease?.assertHeld();
    return { manifest, copy, hasMetDamage };
  } catch (error) {
    await Promise.all([copy?.close?.(), discard(folder, store)]);
    throw error;
  } finally {
    await lease?.release();
  }
}

async function takeFile(taking: Taking): Promise<Taken> {
  const { job, store, cipher, now, signal } = taking;
  const begun = now();
  const copy = await begin(taking, copyFor);
  const folder = job.isDated ? datedName(job, copy, begun) : job.folder;
  await recordWriter(job, folder, store, signal);
  let sizeBytes = 0;
  for (const part of copy.parts)
    sizeBytes = await writeFile({ store, cipher, folder, signal }, part, progressOf(taking, copy));
  const summary = summaryOf(copy, await countsOf(copy));
  const tidied = job.isDated && (await deleteOldFiles({ job, newest: folder, store, signal }));
  return { ...summary, sizeBytes, deleted: [], ...tidied };
}

const notNoted = (error: unknown): undefined =>
  void console.error(`no checksums were noted for drills: ${messageOf(error)}`);

/** A backup is worth more than its checksums. The drill says if they are missing. */
async function noting(taking: Taking): Promise<(() => Promise<void>) | undefined> {
  const { job, copying, password, tls, signal } = taking;
  const read =
    job.notesContents && !job.isAlone ? contentsAt(copying, job.hosts, { password, tls, signal }) : undefined;
  return read && noteContents(read, { ...taking, folder: job.folder }).catch(notNoted);
}

/** Counting is optional. */
async function countsOf(copy: OpenBackup): Promise<Counts | undefined> {
  try {
    return await copy.counts?.();
  } catch (error) {
    console.error(`the backup's content was not counted: ${messageOf(error)}`);
    return undefined;
  }
}

/** The timeout of the cleanup after a failure. Retention removes the rest. */
const discardTimeoutMs = 10_000;

async function discard(folder: string, store: Store): Promise<void> {
  const signal = AbortSignal.timeout(discardTimeoutMs);
  try {
    await store.delete(`${folder}/${manifestName}`, signal);
    if (!isSnapshotFolder(folder)) await deleteFolder(store, folder, signal);
  } catch {
    // The failure that led here is the one to report.
  }
}
