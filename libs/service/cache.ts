import { mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const repository = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** This is the npm package, which is compiled, and not a checkout or the image. */
export const isPackage = import.meta.filename.endsWith('.js');

/** A cache folder in a checkout's node_modules, or else in the user's cache. */
export function cacheFolder(name: string): string {
  const ofUser = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'quorate', name);
  for (const folder of isPackage
    ? [ofUser]
    : [join(repository, 'node_modules', '.cache', 'quorate', name), ofUser]) {
    try {
      mkdirSync(folder, { recursive: true });
      return folder;
    } catch {
      // Read-only. A caller that needs to write reports it.
    }
  }
  return ofUser;
}

/** Node's compile cache, which cuts startup time by a third. */
export const compileCache = (): string => process.env['NODE_COMPILE_CACHE'] ?? cacheFolder('compiled');
