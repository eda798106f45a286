import { createHash } from 'node:crypto';
import { type Duplex, PassThrough, type Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { isError, messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { BackupJob, Taken } from '../../libs/members/backup/job.ts';
import { type Manifest, manifestName } from '../../libs/members/backup/manifest.ts';
import type {
  BackupAccess,
  BackupDriver,
  BackupFile,
  Counts,
  OpenBackup,
} from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';
import { abortAbandoned } from './abandoned.ts';
import { datedName, deleteOldFiles } from './dated.ts';
import { deleteOld } from './delete-old.ts';
import { type Cipher, checkPart, objectOf, readPart } from './read.ts';

export interface Taking extends BackupAccess {
  job: BackupJob;
  copying: BackupDriver;
  store: Store;
  cipher: Cipher | undefined;
  now(): Date;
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

function copyFor({ job, copying, password, tls, signal }: Taking): Promise<OpenBackup> {
  const access = { password, tls, signal };
  if (job.databases) return databasesOf(copying, job.engine).copy(job.hosts, job.databases, access);
  if (!job.isAlone) return copying.copy(job.hosts, access);
  const [host = ''] = job.hosts;
  if (copying.copyOf) return copying.copyOf(host, access);
  const why = `${job.engine} cannot back up a single member`;
  throw new QuorateError('CONFIG_INVALID', why);
}

/**
 * Streams a backup to the storage in constant memory, reads it back, and then writes the manifest. Retention is applied
 * only after that.
 */
export async function take(taking: Taking): Promise<Taken> {
  const { store, cipher, now, signal } = taking;
  await abortAbandoned(taking.job, store, signal);
  const begun = now();
  const copy = await copyFor(taking);
  const job = taking.job.isDated ? { ...taking.job, folder: datedName(taking.job, copy, begun) } : taking.job;
  const parts: Manifest['parts'] = [];
  let doneBytes = 0;
  let endedAt: string;
  let counts: Counts | undefined;
  const expected = copy.parts.map(({ expectedBytes }) => expectedBytes);
  const expectedBytes = expected.every((bytes) => bytes !== undefined)
    ? expected.reduce((sum, bytes) => sum + bytes, 0)
    : undefined;
  const nameOf = (part: { name: string }) => objectOf(job, part.name);
  try {
    for (const part of copy.parts) {
      const kept = await keep(part, { ...taking, job }, (bytes) =>
        taking.progress(doneBytes + bytes, expectedBytes),
      );
      doneBytes += kept.sizeBytes;
      parts.push(kept);
    }
    endedAt = now().toISOString();
    counts = await countsOf(copy);
    for (const part of parts)
      await readPart({ store, cipher, name: nameOf(part), check: checkPart(part), signal });
  } catch (error) {
    // Repeated failures would fill the storage. A single-file backup needs no manifest, so it is kept unless it is
    // corrupt.
    if (!job.fileOf || isError(error, 'BACKUP_DAMAGED')) await discard(copy.parts.map(nameOf), store);
    throw error;
  }
  const { version, revision, from, logFile } = copy;
  const counted = counts && { counts };
  const taken = {
    sizeBytes: doneBytes,
    version,
    from,
    ...counted,
    ...(revision !== undefined && { revision }),
  };
  if (job.fileOf) {
    return {
      ...taken,
      deleted: [],
      ...(job.isDated && (await deleteOldFiles({ job: taking.job, newest: job.folder, store, signal }))),
    };
  }
  const manifest: Manifest = {
    format: 1,
    cluster: job.cluster,
    version,
    takenAt: begun.toISOString(),
    endedAt,
    parts,
    isEncrypted: job.isEncrypted,
    ...counted,
    ...(logFile !== undefined && { logFile }),
    ...(job.keep !== undefined && { keep: job.keep }),
    ...(job.extra && { extra: true }),
  };
  const text = Buffer.from(`${JSON.stringify(manifest, undefined, 2)}\n`);
  const source = new PassThrough();
  source.end(text);
  await store.write(`${job.folder}/${manifestName}`, source, signal);
  return { ...taken, ...(await deleteOld({ job, newest: manifest, store, signal })) };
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

async function discard(names: string[], store: Store): Promise<void> {
  const signal = AbortSignal.timeout(discardTimeoutMs);
  await Promise.all(names.map((name) => store.delete(name, signal))).catch(() => undefined);
}

/** Uploads one file atomically. */
async function keep(
  { name, open, mayBeEmpty }: BackupFile,
  { job, store, cipher, signal }: Taking,
  progress: (bytes: number) => void,
): Promise<Manifest['parts'][number]> {
  const hash = createHash('sha256');
  let sizeBytes = 0;
  const measure = new Transform({
    transform(block: Buffer, _encoding, done) {
      hash.update(block);
      sizeBytes += block.length;
      progress(sizeBytes);
      done(null, block);
    },
  });
  const outgoing = new PassThrough();
  const chain: [Readable, ...Duplex[]] = [open(), measure, ...(cipher ? [cipher.encrypt()] : [])];
  // A broken stream fails both.
  const [copied, written] = await Promise.allSettled([
    pipeline([...chain, outgoing], { signal }),
    store.write(objectOf(job, name), outgoing, signal),
  ]);
  // The store's error has the root cause. The pipeline only sees that its reader has gone.
  if (written.status === 'rejected') throw written.reason;
  if (copied.status === 'rejected') throw copied.reason;
  if (sizeBytes === 0 && !mayBeEmpty)
    throw new QuorateError('BACKUP_DAMAGED', `the member sent nothing for ${name}`);
  return { name, sizeBytes, sha256: hash.digest('hex') };
}
