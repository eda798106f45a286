import { readFileSync } from 'node:fs';

/** `path` is relative to the repository, whose layout the npm package and the image share. The console's build replaces this module. */
export const readScript = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
