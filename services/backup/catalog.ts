import { basename } from 'node:path';
import { messageOf } from '../../libs/errors/catalogue.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import type { Store } from '../../libs/store/store.ts';
import { concurrency, inOrder } from './concurrency.ts';
import { attemptsIn, manifestIfAny } from './manifests.ts';

export interface Listed {
  folder: string;
  /** Absent if the backup is unfinished, or has an `error`. Without its lists, which may be long. */
  manifest?: Omit<Manifest, 'parts'>;
  error?: string;
}

/** The backups in a cluster's directory, newest first. */
export async function readCatalog(store: Store, home: string, signal: AbortSignal): Promise<Listed[]> {
  const folders = (await attemptsIn(store, home, signal)).filter((each) => /^\d{8}T/.test(basename(each)));
  async function read(folder: string): Promise<Listed> {
    try {
      const found = await manifestIfAny(store, folder, signal);
      if (!found) return { folder };
      const { parts: _parts, index: _index, ...manifest } = { index: undefined, ...found };
      return { folder, manifest };
    } catch (error) {
      return { folder, error: messageOf(error) };
    }
  }
  return Array.fromAsync(inOrder(folders.reverse(), concurrency, read));
}
