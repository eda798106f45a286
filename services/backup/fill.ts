import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { FillJob, FillProgress } from '../../libs/members/backup/job.ts';
import type { BackupAccess, BackupDriver, StoredFile } from '../../libs/reconciler/backup.ts';
import { type Part, partsOf, type Reading, readingAhead } from './read.ts';
import { drain } from './read-object.ts';

/** Loads a backup into a new, running cluster, after verifying all of it. */
export async function fill(
  options: Reading & { job: FillJob; progress: (report: FillProgress) => void },
  copying: BackupDriver,
  access: BackupAccess,
): Promise<void> {
  const { job, signal, progress } = options;
  if (!copying.fill)
    throw new QuorateError('CONFIG_INVALID', `${job.engine} does not support a logical restore`);
  const parts = await partsOf(options);
  const sizeBytes = parts.reduce((sum, part) => sum + part.sizeBytes, 0);

  const checked = counting(sizeBytes, (percent) => progress({ stage: 'checking', percent, sizeBytes }));
  for await (const part of readingAhead(parts)) await drain(checked(part));

  const sent = counting(sizeBytes, (percent) => progress({ stage: 'sending', percent, sizeBytes }));
  const left = new Set(parts.map(({ name }) => name));
  const kept = parts.map(
    (part): StoredFile => ({
      name: part.name,
      async read(use) {
        const target = new PassThrough();
        await Promise.all([
          pipeline(sent(part), target, { signal }),
          use(target).catch((error: Error) => {
            // Otherwise the download would block forever.
            target.destroy(error);
            throw error;
          }),
        ]);
        left.delete(part.name);
        if (left.size === 0) progress({ stage: 'finishing', percent: 100, sizeBytes });
      },
    }),
  );
  await copying.fill(job.hosts, kept, access);
}

/** Reports the progress of reading. A reread file counts from zero. */
function counting(sizeBytes: number, tell: (percent: number) => void) {
  const bytesOf = new Map<string, number>();
  let doneBytes = 0;
  function note(name: string, bytes: number): void {
    doneBytes += bytes - (bytesOf.get(name) ?? 0);
    bytesOf.set(name, bytes);
    tell(Math.min(100, Math.floor((100 * doneBytes) / Math.max(1, sizeBytes))));
  }
  tell(0);
  return async function* ({ name, read }: Part): AsyncGenerator<Buffer> {
    let bytes = 0;
    note(name, bytes);
    for await (const block of read()) {
      bytes += block.length;
      note(name, bytes);
      yield block;
    }
  };
}
