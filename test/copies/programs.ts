import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Downloads } from '../../libs/reconciler/local-programs.ts';
import { download, foldersOf, isDownloaded } from '../../services/cli/toolchain/downloads.ts';

/** Lays out a database's programs below `root`, as in its image. */
export async function installIn(
  root: string,
  image: string,
  downloads: Downloads,
  version: string,
): Promise<void> {
  if (!isDownloaded(image, downloads, version)) await download(image, downloads, version, () => {});
  for (const [target, source] of Object.entries(foldersOf(image, downloads, version)))
    cpSync(source, join(root, target), { recursive: true });
}
