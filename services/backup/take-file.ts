import { createHash } from 'node:crypto';
import { PassThrough, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { isError, QuorateError } from '../../libs/errors/catalogue.ts';
import type { BackupFile } from '../../libs/reconciler/backup.ts';
import type { ChunkPlace } from './chunks/objects.ts';
import { checkSha256, drain, readObject } from './read-object.ts';

/**
 * Stores a backup as the one object `folder`, in the format of the database's own tools, and reads it back. The kinds
 * of other operators promise that. Resolves with its size.
 */
export async function writeFile(
  place: ChunkPlace,
  { name, open }: BackupFile,
  progress: (bytes: number) => void,
): Promise<number> {
  const { store, cipher, folder, signal } = place;
  const hash = createHash('sha256');
  let sizeBytes = 0;
  const measure = new Transform({
    transform(block: Buffer, _encoding, done) {
      hash.update(block);
      sizeBytes += block.length;
      progress(sizeBytes);
      done(null, block);
    },
    // Before the write ends, because it may replace a good backup.
    flush: (done) =>
      done(
        sizeBytes === 0 ? new QuorateError('BACKUP_DAMAGED', `the member sent nothing for ${name}`) : null,
      ),
  });
  const outgoing = new PassThrough();
  // A broken stream fails both.
  const [copied, written] = await Promise.allSettled([
    pipeline([open(), measure, ...(cipher ? [cipher.encrypt()] : []), outgoing], { signal }),
    store.write(folder, outgoing, signal),
  ]);
  // The store's error has the root cause. The pipeline only sees that its reader has gone.
  if (written.status === 'rejected') throw written.reason;
  if (copied.status === 'rejected') throw copied.reason;
  try {
    await drain(readObject({ ...place, name: folder, check: checkSha256({ sha256: hash.digest('hex') }) }));
  } catch (error) {
    // It needs no manifest, so it is kept unless it is corrupt.
    if (isError(error, 'BACKUP_DAMAGED'))
      await store.delete(folder, AbortSignal.timeout(10_000)).catch(() => undefined);
    throw error;
  }
  return sizeBytes;
}
