import { PassThrough } from 'node:stream';
import type { Access, Copying, KeptPart } from '../../libs/engine/copying.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import type { FillJob } from '../../libs/members/backup/job.ts';
import { objectOf, partsOf, type Reading, readPart, verifyBackup } from './read.ts';

/** Brings a backup into a new cluster whose members serve. A damaged one is refused before any of it gets there. */
export async function fill(
  options: Reading & { job: FillJob },
  copying: Copying,
  access: Access,
): Promise<void> {
  const { job, store, cipher, signal } = options;
  if (!copying.fill)
    throw new QuorateError('CONFIG_INVALID', `members of ${job.engine} begin with their backup`);
  await verifyBackup(options);
  const parts = (await partsOf(options)).map(
    ({ name, check }): KeptPart => ({
      name,
      async read(use) {
        const target = new PassThrough();
        await Promise.all([
          readPart({ store, cipher, name: objectOf(job, name), check: check(), signal, target }),
          use(target).catch((error: Error) => {
            // Else the store would wait for ever to be read on.
            target.destroy(error);
            throw error;
          }),
        ]);
      },
    }),
  );
  await copying.fill(job.hosts, parts, access);
}
