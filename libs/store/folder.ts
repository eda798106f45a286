import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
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
    read: async (name, _signal, start = 0) => (await open(join(root, name))).createReadStream({ start }),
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
        paths.map(async (path) => ({ name: relative(root, path), sizeBytes: (await stat(path)).size })),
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
