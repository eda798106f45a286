import { execFile } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { appendFile, cp, mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { promisify } from 'node:util';
import { defaultPath, type ImageRecipe } from '../../libs/members/testing/image-recipe.ts';
import { digest } from '../../libs/reconciler/digest.ts';
import { unpackDebian } from '../../services/cli/toolchain/debian.ts';
import { download, folderOf } from '../../services/cli/toolchain/downloads.ts';

const run = promisify(execFile);

/** What Debian's slim images have beside the shell and coreutils. */
const slim = ['bash', 'findutils', 'gzip', 'libc-bin', 'util-linux'];

/** Builds the root file system of an image in a new folder. It needs root, for `chroot`. */
export async function buildRoot(recipe: ImageRecipe, root: string): Promise<void> {
  const { debian, download: fetched, copy = {}, libraries = {}, account, setup = [], busybox } = recipe;
  const packages = [...debian.packages, ...slim, ...(busybox ? ['busybox'] : [])];
  await Promise.all([
    unpackDebian(root, debian.release, packages, debian.version ?? ''),
    fetched && download(fetched.image, fetched.downloads, fetched.version),
  ]);
  const downloaded = fetched ? folderOf(fetched.image, fetched.downloads, fetched.version) : '';
  await mkdir(join(root, 'usr/local/bin'), { recursive: true });
  for (const [target, source] of Object.entries(copy))
    await cp(resolve(downloaded, source), join(root, target), { recursive: true, verbatimSymlinks: true });
  for (const [target, source] of Object.entries(libraries)) {
    await mkdir(dirname(join(root, target)), { recursive: true });
    await run('gcc', ['-shared', '-fPIC', '-o', join(root, target), source]);
  }
  await writeFile(join(root, 'etc/group'), 'root:x:0:\nnogroup:x:65534:\n');
  if (account) {
    const { name, id, home } = account;
    await appendFile(join(root, 'etc/passwd'), `${name}:x:${id}:${id}::${home}:/bin/sh\n`);
    await appendFile(join(root, 'etc/group'), `${name}:x:${id}:\n`);
  }
  // The checkout may have a private umask.
  await run('chmod', ['-R', 'a+rX', root]);
  const script = [
    'mkdir -p /run /var && ln -sfn /run /var/run && install -d -m 1777 /tmp /var/tmp',
    ...setup,
    'rm -rf /usr/share/doc /usr/share/man /usr/share/info /usr/share/locale /usr/share/i18n',
  ];
  await run('chroot', [root, '/bin/sh', '-ec', script.join('\n')], { env: { PATH: defaultPath } });
  if (busybox) await replaceTools(root, busybox);
}

async function replaceTools(root: string, applets: 'all' | string[]): Promise<void> {
  const all = async () => (await run('chroot', [root, '/bin/busybox', '--list'])).stdout.trim().split('\n');
  const links = (applets === 'all' ? await all() : applets).filter((name) => name !== 'busybox');
  for (const folder of ['usr/bin', 'usr/sbin'])
    for (const name of await readdir(join(root, folder)))
      if (name !== 'busybox' || links.length === 0) await rm(join(root, folder, name), { recursive: true });
  for (const name of links) await symlink('busybox', join(root, 'usr/bin', name));
}

/** Changes with everything in the repository that an image is built from, and not with the place of the checkout. */
export function digestOf({
  download: fetched,
  copy,
  libraries,
  isInGate: _,
  ...recipe
}: ImageRecipe): string {
  const contentOf = (path: string): string[] =>
    (statSync(path).isFile() ? [path] : globSync(join(path, '**')).sort())
      .filter((file) => statSync(file).isFile())
      .map((file) => `${relative(path, file)}\n${readFileSync(file, 'utf8')}`);
  return digest({
    recipe,
    builder: [import.meta.filename, 'services/cli/toolchain/debian.ts'].map(contentOf),
    download: fetched && contentOf(fetched.downloads.lists[fetched.version] ?? ''),
    files: Object.entries({ ...copy, ...libraries }).map(([target, source]) => [
      target,
      isAbsolute(source) ? contentOf(source) : source,
    ]),
  });
}
