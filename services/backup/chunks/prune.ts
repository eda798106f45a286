import { basename } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Store } from '../../../libs/store/store.ts';
import { inParallel } from '../concurrency.ts';
import { attemptsIn, firstComplete, manifestIfAny } from '../manifests.ts';
import { isLeased, takeLease } from './lease.ts';
import { objectsOf } from './objects.ts';
import { allLines, sharedFolder } from './read.ts';

/**
 * Deletes the shared chunks that no backup in `home` lists. It deletes nothing while another backup runs, or if any
 * manifest or index cannot be read.
 */
export async function pruneChunks(store: Store, home: string, signal: AbortSignal): Promise<void> {
  const place = { store, folder: sharedFolder(home), signal };
  const backups = new Set<string>();
  // One bit for each name keeps the memory constant. A collision only keeps a chunk, until a later seed finds it.
  const seed = Math.floor(Math.random() * 2 ** 32);
  const needed = new Uint8Array(1 << 24);
  const bitOf = (object: string): [byte: number, mask: number] => {
    const bit = Math.imul(crc32(object) ^ seed, 0x9e3779b1) >>> 5;
    return [bit >>> 3, 1 << (bit & 7)];
  };
  await inParallel(await attemptsIn(store, home, signal), async (folder) => {
    const manifest = await manifestIfAny(store, folder, signal);
    if (manifest) backups.add(folder);
    if (manifest?.format !== 2 || !manifest.isIncremental) return;
    // A link that is also stored whole may be what repairs its chain.
    for await (const { chain } of allLines({ store, folder, signal }, manifest))
      for (const [byte, mask] of [
        ...objectsOf(chain),
        ...chain.slice(1).flatMap((id) => objectsOf([id])),
      ].map(bitOf))
        needed[byte] = (needed[byte] ?? 0) | mask;
  });
  const isUnused = (name: string): boolean => {
    const [byte, mask] = bitOf(basename(name));
    return /\/[0-9a-f-]+\.zst$/.test(name) && ((needed[byte] ?? 0) & mask) === 0;
  };
  for await (const unused of batchesOf(store.scan(place.folder, signal), isUnused)) {
    const lease = await takeLease(place, 'prune');
    try {
      if (await isLeased(place, 'backup')) return;
      // A backup writes its manifest before it releases its lease.
      const others = (await attemptsIn(store, home, signal)).filter((folder) => !backups.has(folder));
      if (await firstComplete(store, others, signal)) return;
      await inParallel(unused, async (name) => {
        lease.assertHeld();
        // It must not be repeated after the lease has expired.
        await store.delete(name, AbortSignal.any([signal, AbortSignal.timeout(60_000)]));
      });
    } finally {
      await lease.release();
    }
  }
}

/** Each batch takes the lease once, and a backup waits for no more than one. */
async function* batchesOf(
  pages: AsyncIterable<string[]>,
  isWanted: (name: string) => boolean,
): AsyncGenerator<string[]> {
  const batch: string[] = [];
  for await (const names of pages) if (batch.push(...names.filter(isWanted)) >= 10_000) yield batch.splice(0);
  if (batch.length > 0) yield batch;
}
