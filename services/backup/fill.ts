import { PassThrough } from 'node:stream';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { FillJob, FillProgress } from '../../libs/members/backup/job.ts';
import type { BackupAccess, BackupDriver, IntegrityCheck, StoredFile } from '../../libs/reconciler/backup.ts';
import { objectOf, partsOf, type Reading, readPart } from './read.ts';

/** Loads a backup into a new, running cluster, after verifying all of it. */
export async function fill(
  options: Reading & { job: FillJob; progress: (report: FillProgress) => void },
  copying: BackupDriver,
  access: BackupAccess,
): Promise<void> {
  const { job, store, cipher, signal, progress } = options;
  if (!copying.fill)
    throw new QuorateError('CONFIG_INVALID', `${job.engine} does not support a logical restore`);
  const parts = await partsOf(options);
  const sizeBytes = parts.reduce((sum, part) => sum + part.sizeBytes, 0);
  const reading = (name: string) => ({ store, cipher, name: objectOf(job, name), signal });

  const checked = counting(sizeBytes, (percent) => progress({ stage: 'checking', percent, sizeBytes }));
  for (const { name, check } of parts) await readPart({ ...reading(name), check: checked(name, check()) });

  const sent = counting(sizeBytes, (percent) => progress({ stage: 'sending', percent, sizeBytes }));
  const left = new Set(parts.map(({ name }) => name));
  const kept = parts.map(
    ({ name, check }): StoredFile => ({
      name,
      async read(use) {
        const target = new PassThrough();
        await Promise.all([
          readPart({ ...reading(name), check: sent(name, check()), target }),
          use(target).catch((error: Error) => {
            // Otherwise the download would block forever.
            target.destroy(error);
            throw error;
          }),
        ]);
        left.delete(name);
        if (left.size === 0) progress({ stage: 'finishing', percent: 100, sizeBytes });
      },
    }),
  );
  await copying.fill(job.hosts, kept, access);
}

/** Reports the progress of the integrity checks. A reread file counts from zero. */
function counting(sizeBytes: number, tell: (percent: number) => void) {
  const bytesOf = new Map<string, number>();
  let doneBytes = 0;
  function note(name: string, bytes: number): void {
    doneBytes += bytes - (bytesOf.get(name) ?? 0);
    bytesOf.set(name, bytes);
    tell(Math.min(100, Math.floor((100 * doneBytes) / Math.max(1, sizeBytes))));
  }
  tell(0);
  return (name: string, check: IntegrityCheck): IntegrityCheck => {
    let bytes = 0;
    note(name, bytes);
    return {
      update(block) {
        bytes += block.length;
        note(name, bytes);
        return check.update(block);
      },
      isWhole: () => check.isWhole(),
    };
  };
}
