import { join } from 'node:path';
import type { Downloads, Servers } from '../../reconciler/local-programs.ts';

const folder = join(import.meta.dirname, 'sandbox');

export const downloads: Downloads = {
  lists: Object.fromEntries(
    ['7.0.34', '8.0.23'].map((version) => [version, join(folder, `${version}.sha256`)]),
  ),
  // They find their libraries beside their own folder.
  folders: () => ({ '/usr/local/bin': 'bin', '/usr/local/lib': 'lib' }),
};

/**
 * MongoDB is in no release of Debian, but in conda-forge, with the libraries that it needs. Its license (SSPL) lets everybody run it;
 * no image that this project publishes may have it.
 */
export const servers: Servers = {
  image: 'mongo',
  packages: [],
  releases: {},
  downloads,
  scripts: [],
};
