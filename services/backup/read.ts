import { createHash } from 'node:crypto';
import type { Duplex, Readable, Writable } from 'node:stream';
import { Writable as Sink } from 'node:stream';
import { json } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { refuseNewer } from '../../libs/compat/format.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { BackupSource, VerifyJob } from '../../libs/members/backup/job.ts';
import { type Manifest, manifest, manifestName } from '../../libs/members/backup/manifest.ts';
import type { BackupDriver, IntegrityCheck } from '../../libs/reconciler/backup.ts';
import type { Store } from '../../libs/store/store.ts';

export interface Cipher {
  encrypt(): Duplex;
  decrypt(): Duplex;
}

/** Throws BACKUP_MISSING, BACKUP_DAMAGED or FORMAT_NEWER. */
export async function readManifest(store: Store, folder: string, signal: AbortSignal): Promise<Manifest> {
  const name = `${folder}/${manifestName}`;
  const found = await readJson(await store.read(name, signal), name);
  refuseNewer(name, (found as { format?: unknown } | null)?.format, manifest.shape.format.value);
  const read = manifest.safeParse(found);
  if (!read.success)
    throw new QuorateError('BACKUP_DAMAGED', `${name} is not a valid manifest: ${read.error.message}`);
  return read.data;
}

async function readJson(source: Readable, name: string): Promise<unknown> {
  try {
    return await json(source);
  } catch (error) {
    if (error instanceof SyntaxError) throw new QuorateError('BACKUP_DAMAGED', `${name} is not JSON`);
    throw error;
  }
}

/** The name of a file of a backup in the store. */
export const objectOf = (
  { folder, fileOf }: Pick<BackupSource, 'folder' | 'fileOf'>,
  part: string,
): string => (fileOf ? folder : `${folder}/${part}`);

/** Checks a file against the manifest's checksum. */
export function checkPart({ sha256 }: Manifest['parts'][number]): IntegrityCheck {
  const hash = createHash('sha256');
  return { update: (block) => void hash.update(block), isWhole: () => hash.digest('hex') === sha256 };
}

/** Reads a file in full, into `target` if given. Throws BACKUP_DAMAGED if verification fails. */
export async function readPart(options: {
  store: Store;
  cipher: Cipher | undefined;
  name: string;
  check: IntegrityCheck;
  signal: AbortSignal;
  target?: Writable;
}): Promise<void> {
  const { store, cipher, name, check, signal, target = nowhere() } = options;
  const source = await store.read(name, signal);
  const measure = async function* (blocks: AsyncIterable<Buffer>) {
    for await (const block of blocks) {
      await check.update(block);
      yield block;
    }
  };
  await (cipher
    ? pipeline(source, cipher.decrypt(), measure, target, { signal })
    : pipeline(source, measure, target, { signal }));
  if (!(await check.isWhole()))
    throw new QuorateError('BACKUP_DAMAGED', `${name} failed its integrity check`);
}

export interface Reading {
  job: VerifyJob;
  /** The integrity check of a single-file backup. */
  file?: BackupDriver['file'];
  store: Store;
  cipher: Cipher | undefined;
  signal: AbortSignal;
}

/** The files and their integrity checks. Sizes are known only from a manifest. */
export async function partsOf({ job, file, store, signal }: Reading) {
  if (job.fileOf && file) return [{ ...file, sizeBytes: 0 }];
  const { parts } = await readManifest(store, job.folder, signal);
  return parts.map((part) => ({ ...part, check: () => checkPart(part) }));
}

/** Reads a whole backup. Throws as those above. */
export async function verifyBackup(reading: Reading): Promise<void> {
  const { job, store, cipher, signal } = reading;
  for (const { name, check } of await partsOf(reading))
    await readPart({ store, cipher, name: objectOf(job, name), check: check(), signal });
}

export const nowhere = (): Writable => new Sink({ write: (_block, _encoding, done) => done() });
