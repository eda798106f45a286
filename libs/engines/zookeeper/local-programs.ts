import { join } from 'node:path';
import type { Downloads, Servers } from '../../sdk/plan.ts';

const folder = join(import.meta.dirname, 'sandbox');

export const downloads: Downloads = {
  lists: Object.fromEntries(
    ['3.8.6', '3.9.6'].map((version) => [version, join(folder, `${version}.sha256`)]),
  ),
  // The layout of the official image.
  folders: (version) => ({ [`/apache-zookeeper-${version}-bin/lib`]: '.', '/conf': join(folder, 'conf') }),
};

export const servers: Servers = {
  image: 'zookeeper',
  packages: ['default-jre-headless'],
  releases: {},
  downloads,
  versionCommand: ['java', '-version'],
  scripts: [],
};
