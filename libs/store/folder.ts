import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { mkdir, open, opendir, readdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { storeErrorOf } from './errors.ts';
import { prefixOf, type ScanOptions, type Store, withList } from './store.ts';

/** Holds objects until they are complete. */
const unfinishedFolder = '.unfinished';
/** An unfinished file is abandoned after this long without a write. */
const abandonedMs = 24 * 3_600_000;

/** Stores objects as plain files, so that they can be found without Quorate. */
export function folderStore(root: string): Store {
  return withList({
    isUnordered: true,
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
    scan: (folder, signal, options = {}) => walk(root, prefixOf(folder), signal, options),
    delete: (name) => rm(join(root, name), { force: true }),
  });
}

async function* walk(
  root: string,
  prefix: string,
  signal: AbortSignal,
  options: ScanOptions,
): AsyncGenerator<string[]> {
  const { isShallow, pageSize = 1000 } = options;
  const home = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  const beginning = prefix.slice(home.length);
  const entries = await opendir(join(root, home), { bufferSize: pageSize }).catch((error) => {
    if (error.code === 'ENOENT') return [];
    throw error;
  });
  const page: string[] = [];
  for await (const entry of entries) {
    signal.throwIfAborted();
    const name = home + entry.name;
    if (!entry.name.startsWith(beginning) || name === unfinishedFolder) continue;
    if (entry.isFile()) page.push(name);
    else if (!entry.isDirectory()) continue;
    else if (!isShallow) yield* walk(root, `${name}/`, signal, options);
    else if (await hasFiles(root, name, signal)) page.push(`${name}/`);
    if (page.length === pageSize) yield page.splice(0);
  }
  if (page.length > 0) yield page;
}

/** Directories outlast their files. */
async function hasFiles(root: string, folder: string, signal: AbortSignal): Promise<boolean> {
  for await (const _page of walk(root, `${folder}/`, signal, { pageSize: 1 })) return true;
  return false;
}

async function deleteAbandoned(unfinished: string): Promise<void> {
  for (const name of await readdir(unfinished)) {
    const path = join(unfinished, name);
    // It may have been renamed meanwhile.
    const found = await stat(path).catch(() => undefined);
    if (found && Date.now() - found.mtimeMs > abandonedMs) await rm(path, { force: true });
  }
}
