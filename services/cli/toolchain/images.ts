import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, realpathSync, renameSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { digest } from '../../../libs/reconciler/digest.ts';
import type { Downloads, Servers } from '../../../libs/reconciler/local-programs.ts';
import type { Image } from '../../../libs/sandbox/node/images.ts';
import { cacheFolder, isPackage } from '../../../libs/service/cache.ts';
import { version } from '../../../libs/service/version.ts';
import { unpackDebian } from './debian.ts';
import { download, foldersOf, isDownloaded } from './downloads.ts';
import { machine } from './find.ts';

const run = promisify(execFile);

/** What a sandbox offers: `<name>:<version>` → image. */
export type Images = Record<string, Image>;

/** Images of the locally installed servers. */
export async function installedImages(all: readonly Servers[]): Promise<Images> {
  const found = await Promise.all(
    all.map(async (servers) => {
      const version = await installedVersion(servers);
      if (version === undefined) return [];
      return servers.downloads
        ? downloadedImages(servers, servers.downloads)
        : [installedImage(servers, version)];
    }),
  );
  return Object.fromEntries(found.flat());
}

/**
 * Images of all known versions. A local server is used if its version matches. The others are built from Debian
 * packages or downloaded, and cached.
 */
export async function everyImage(all: readonly Servers[]): Promise<Images> {
  const found = all.map(async (servers) => {
    const { image, downloads, releases } = servers;
    if (!downloads)
      return Promise.all(Object.entries(releases).map((release) => imageOfRelease(servers, ...release)));
    await Promise.all(Object.keys(downloads.lists).map((version) => download(image, downloads, version)));
    return downloadedImages(servers, downloads);
  });
  return Object.fromEntries((await Promise.all(found)).flat());
}

async function imageOfRelease(servers: Servers, version: string, release: string): Promise<[string, Image]> {
  if ((await installedVersion(servers)) === version) return installedImage(servers, version);
  const root = cacheFolder(`${servers.image}-${version}-${release}-${process.arch}`);
  const packages = servers.packagesOf?.(version) ?? servers.packages;
  // An empty folder may be there, which the new one replaces.
  if (!existsSync(join(root, 'usr'))) await unpackDebian(root, release, packages, version);
  return imageOf(servers, version, root);
}

/** Images of the versions that were downloaded, beside the programs of this machine. */
const downloadedImages = (servers: Servers, downloads: Downloads): [string, Image][] =>
  Object.keys(downloads.lists)
    .filter((version) => isDownloaded(servers.image, downloads, version))
    .map((version) => {
      const [name, image] = imageOf(servers, version, '/');
      return [name, { ...image, folders: foldersOf(servers.image, downloads, version) }];
    });

/** Quorate's own image, for backup pods. */
export function ownImage(): Images {
  const repository = join(import.meta.dirname, '../../..');
  const folders = isPackage ? packageFolders(repository) : checkoutFolders(repository);
  return { [`quorate:${version}`]: { root: '/', programs: { node: process.execPath }, folders } };
}

/** The package is in node_modules/quorate/dist, and npm has put its dependencies into that node_modules or below. */
const packageFolders = (dist: string): Record<string, string> => ({
  '/app': join(dist, 'app'),
  '/node_modules': join(dist, '../..'),
});

function checkoutFolders(repository: string): Record<string, string> {
  // They may be linked here from elsewhere.
  const packages = realpathSync(join(repository, 'node_modules'));
  const isElsewhere = relative(repository, packages).startsWith('..');
  return { '/app': repository, ...(isElsewhere && { [packages]: packages }) };
}

const imageOf = ({ image, scripts, user }: Servers, version: string, root: string): [string, Image] => [
  `${image}:${version}`,
  {
    root,
    programs: Object.fromEntries(scripts.map((file) => [basename(file), file])),
    ...(user !== undefined && { user }),
  },
];

/** A folder with copies of the programs that the environment names in place of those on PATH; `undefined` if it names none. */
function namedPrograms({ image, variables = {} }: Servers): string | undefined {
  const named = Object.entries(variables).flatMap(([variable, name]) =>
    process.env[variable] ? [{ variable, name, file: process.env[variable] }] : [],
  );
  if (named.length === 0) return undefined;
  const folder = cacheFolder(`${image}-named-${digest(named)}`);
  for (const { variable, name, file } of named) {
    if (!machine.isProgram(file))
      throw new QuorateError('CONFIG_INVALID', `${variable}=${file} names no program`);
    // A link would lead out of the container. A running program cannot be overwritten, only replaced.
    copyFileSync(file, join(folder, `${name}.${process.pid}`));
    renameSync(join(folder, `${name}.${process.pid}`), join(folder, name));
  }
  return folder;
}

function installedImage(servers: Servers, version: string): [string, Image] {
  const [name, image] = imageOf(servers, version, '/');
  const folder = namedPrograms(servers);
  return [name, folder ? { ...image, folders: { '/usr/local/bin': folder } } : image];
}

/** The version of the servers on PATH, or of what they run on; `undefined` where there are none. */
export async function installedVersion(servers: Servers): Promise<string | undefined> {
  const { versionCommand } = servers;
  // Nothing has to be installed.
  if (!versionCommand) return '';
  const [program, ...args] = versionCommand;
  const env = {
    ...process.env,
    PATH: [namedPrograms(servers), process.env['PATH']].filter(Boolean).join(delimiter),
  };
  try {
    const { stdout, stderr } = await run(program, args, { env, timeout: 10_000 });
    return /\d+(\.\d+)+/.exec(stdout + stderr)?.[0];
  } catch {
    // Not installed.
    return undefined;
  }
}
