import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { constants, createZstdCompress } from 'node:zlib';
import { type Known, readBefore } from '../../libs/members/contents/known.ts';
import type { BackupAccess, BackupDriver } from '../../libs/reconciler/backup.ts';
import type { Contents } from '../../libs/reconciler/contents.ts';
import type { Reading } from './read.ts';
import { readObject } from './read-object.ts';

/** The checksums that a drill expects lie beside the backup's manifest. They hold keys, and so are encrypted like the data. */

type Place = Pick<Reading, 'store' | 'cipher' | 'signal'> & { folder: string };

export type WithContents = <Result>(use: (contents: Contents) => Promise<Result>) => Promise<Result>;

export const contentsAt = (
  { contents }: BackupDriver,
  hosts: string[],
  access: BackupAccess,
): WithContents | undefined =>
  contents &&
  (async (use) => {
    const ended = new AbortController();
    try {
      return await use(
        await (await contents()).open(hosts, {
          ...access,
          signal: AbortSignal.any([access.signal, ended.signal]),
        }),
      );
    } finally {
      ended.abort();
    }
  });

/** `at`: the target time of a PITR. Without it, they are of the backup itself. */
const nameOf = (folder: string, at: string | undefined): string =>
  `${folder}/contents${at ? `-${Date.parse(at)}` : ''}.json.zst`;

/** Reads the source now. Returns the function that reads it again after the point, and stores what was the same. */
export async function noteContents(
  read: WithContents,
  { store, cipher, folder, signal }: Place,
): Promise<(at?: string) => Promise<void>> {
  const readAfter = await read(readBefore);
  return async (at) => {
    const text = Readable.from([Buffer.from(JSON.stringify(await read(readAfter)))], { objectMode: false });
    const packed = text.pipe(createZstdCompress({ params: { [constants.ZSTD_c_checksumFlag]: 1 } }));
    await store.write(nameOf(folder, at), cipher ? packed.pipe(cipher.encrypt()) : packed, signal);
  };
}

/** `undefined` if nothing was noted. */
export async function readKnown(place: Place, at: string | undefined): Promise<Known | undefined> {
  const name = nameOf(place.folder, at);
  if ((await place.store.list(`${name}*`, place.signal)).length === 0) return undefined;
  // Zstandard checks it.
  const check = { update: () => undefined, isWhole: () => true };
  const known = (await json(readObject({ ...place, name, isCompressed: true, check }))) as Known;
  return known.format === 1 ? known : undefined;
}
