import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { cacheFolder } from '../../libs/service/cache.ts';
import { download, folderOf } from '../../services/cli/toolchain/downloads.ts';

const run = promisify(execFile);

/** The paths of the object store servers for tests. Debian's are missing or too old. */
export const storePrograms = {
  rclone: () => condaProgram('rclone', '1.73.1', 'bin/rclone'),
  azurite: () => install('azurite@3.37.0', 'node_modules/azurite/dist/src/blob/main.js'),
  gcsEmulator: () => install('gcp-storage-emulator==2026.7.19', 'gcp_storage_emulator/__main__.py'),
};

/** Downloads the package in `NAME.sha256` once, and returns the path of a file in it. */
export async function condaProgram(name: string, version: string, file: string): Promise<string> {
  const downloads = {
    lists: { [version]: join(import.meta.dirname, `${name}.sha256`) },
    folders: () => ({}),
  };
  await download(name, downloads, version);
  return join(folderOf(name, downloads, version), file);
}

/** Installs the vendor's pip or npm package once, and returns the path of a file in it. */
async function install(wanted: string, file: string): Promise<string> {
  const folder = cacheFolder(wanted.replace(/[@=]+/, '-'));
  const path = join(folder, file);
  if (existsSync(path)) return path;
  console.log(`Installing for tests: ${wanted}`);
  // Install in a temporary folder first, since several processes may do this at once.
  const fresh = await mkdtemp(`${folder}.`);
  const pip = ['-m', 'pip', 'install', '--quiet', '--target', fresh, wanted];
  const npm = [
    'install',
    '--prefix',
    fresh,
    '--ignore-scripts',
    '--omit=optional',
    '--no-audit',
    '--no-fund',
  ];
  try {
    await (wanted.includes('==')
      ? run('python3', pip)
      : // Also pins the dependencies to that date.
        run('npm', [...npm, '--before=2026-12-10', wanted], { cwd: fresh }));
    await rename(fresh, folder).catch((error) => {
      // Another process was faster.
      if (!existsSync(path)) throw error;
    });
  } finally {
    await rm(fresh, { recursive: true, force: true });
  }
  return path;
}

// `npm test` runs this file before the tests, whose time is limited.
if (import.meta.main) for (const program of Object.values(storePrograms)) await program();
