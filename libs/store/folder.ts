import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { beginningOf, type Store } from './store.ts';

/** Where objects are written until they are whole. */
const unfinishedFolder = '.unfinished';
/** Who wrote one that nothing was added to for that long is gone. */
const abandonedMs = 24 * 3_600_000;

/** Keeps objects as files of the same names below `root`, so people find them without Quorate, too. */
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
      // A name is safe once its folder is on the disk, too.
      await using folder = await open(dirname(path));
      await folder.sync();
    },
    read: async (name, _signal, start = 0) => (await open(join(root, name))).createReadStream({ start }),
    async list(folder) {
      const beginning = beginningOf(folder);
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
    // One that is gone by now has become an object.
    const found = await stat(path).catch(() => undefined);
    if (found && Date.now() - found.mtimeMs > abandonedMs) await rm(path, { force: true });
  }
}
