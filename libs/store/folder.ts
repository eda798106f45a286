import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { storeErrorOf } from './errors.ts';
import { prefixOf, type Store } from './store.ts';

/** Holds objects until they are complete. */
const unfinishedFolder = '.unfinished';
/** An unfinished file is abandoned after this long without a write. */
const abandonedMs = 24 * 3_600_000;

/** Stores objects as plain files, so that they can be found without Quorate. */
export function folderStore(root: string): Store {
  return {
    async write(name, source, signal) {
      const unfinished = join(root, unfinishedFolder);
      await mkdir(unfinished, { recursive: true });
      await deleteAbandoned(unfinished);
      const path = join(root, name);
      await mkdir(dirname(path), { recursive: true });
      const own = join(unfinished, randomUUID());
      try {
        await pipeline(source, createWriteStream(own, { flush: true }), { signal });
        await rename(own, path);
      } finally {
        await rm(own, { force: true });
      }
      // The rename is durable only after the folder is synced.
      await using folder = await open(dirname(path));
      await folder.sync();
    },
    async read(name, _signal, start = 0) {
      const file = await open(join(root, name)).catch((error) =>
        Promise.reject(storeErrorOf(error, 'BACKUP_MISSING')),
      );
      return file.createReadStream({ start, highWaterMark: 1 << 20 });
    },
    async list(folder) {
      const beginning = prefixOf(folder);
      const home = join(root, beginning.slice(0, beginning.lastIndexOf('/') + 1));
      const entries = await readdir(home, { recursive: true, withFileTypes: true }).catch((error) => {
        if (error.code === 'ENOENT') return [];
        throw error;
      });
      const paths = entries
        .filter((entry) => entry.isFile())
        .map(({ parentPath, name }) => join(parentPath, name))
        .filter((path) => dirname(path) !== join(root, unfinishedFolder))
        .filter((path) => relative(root, path).startsWith(beginning));
      return Promise.all(
        paths.map(async (path) => ({
          name: relative(root, path),
          // It may have been deleted meanwhile. It did exist when the listing began.
          sizeBytes: (await stat(path).catch(() => undefined))?.size ?? 0,
        })),
      );
    },
    delete: (name) => rm(join(root, name), { force: true }),
  };
}

async function deleteAbandoned(unfinished: string): Promise<void> {
  for (const name of await readdir(unfinished)) {
    const path = join(unfinished, name);
    // It may have been renamed meanwhile.
    const found = await stat(path).catch(() => undefined);
    if (found && Date.now() - found.mtimeMs > abandonedMs) await rm(path, { force: true });
  }
}
