import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** What probes and `kubectl exec` need in a container. */
const shell = ['dash', 'coreutils', 'grep', 'sed', 'tar'];

const extract =
  'dpkg-deb --fsys-tarfile "$1" | tar --extract --same-permissions --keep-directory-symlink --directory "$2"';

/**
 * Builds a root file system from these Debian packages and their dependencies. It needs only apt and dpkg, not root,
 * and leaves the machine's packages unchanged. The first package must have `version`.
 */
export async function unpackDebian(
  root: string,
  release: string,
  packages: string[],
  version: string,
): Promise<void> {
  await mkdir(dirname(root), { recursive: true });
  // A temporary folder, because several processes may do this at once.
  const work = await mkdtemp(`${root}.`);
  try {
    const fresh = join(work, 'root');
    // Older packages still have files in /bin and /lib; these links bring them together. `dpkg-deb --extract` would replace them.
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) {
      await mkdir(join(fresh, 'usr', name), { recursive: true });
      await symlink(`usr/${name}`, join(fresh, name));
    }
    for (const file of await download(work, release, packages, version))
      await run('bash', ['-o', 'pipefail', '-c', extract, 'extract', file, fresh]);
    await writeFile(join(fresh, 'etc/nsswitch.conf'), 'hosts: files dns\n');
    await writeFile(join(fresh, 'etc/passwd'), 'root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n');
    await rename(fresh, root).catch((error) => {
      // Another process was faster.
      if (!existsSync(join(root, 'usr'))) throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function download(
  work: string,
  release: string,
  packages: string[],
  version: string,
): Promise<string[]> {
  const [lists, archives, sources] = ['lists', 'archives', 'sources.list'].map((name) => join(work, name));
  for (const folder of [lists, archives]) await mkdir(join(folder ?? '', 'partial'), { recursive: true });
  const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';
  const uri = await mirror();
  const [suite = '', security] = release.split(/(?=-security$)/);
  const lines = [
    `deb [signed-by=${keyring}] ${uri} ${suite} main`,
    ...(security ? [`deb [signed-by=${keyring}] ${uri.replace(/\/$/, '')}-security ${release} main`] : []),
  ];
  await writeFile(sources ?? '', `${lines.join('\n')}\n`);
  const options = [
    ...[`Dir::State::Lists=${lists}`, 'Dir::State::Status=/dev/null', `Dir::Cache=${work}`],
    ...[`Dir::Etc::SourceList=${sources}`, 'Dir::Etc::SourceParts=-', 'Acquire::Languages=none'],
    // As root, apt would download as a user who may not write here.
    ...['APT::Sandbox::User=root', 'Debug::NoLocking=true'],
  ].flatMap((option) => ['-o', option]);
  await run('apt-get', [...options, '--quiet=2', 'update'], { timeout: 120_000 });
  const [first = ''] = packages;
  const { stdout } = await run('apt-cache', [...options, 'show', '--no-all-versions', first]);
  const found = /^Version: (?:\d+:)?(.*)$/m.exec(stdout)?.[1] ?? 'none';
  if (!found.startsWith(version)) throw new Error(`Debian ${release} has ${first} ${found}, not ${version}`);
  const install = ['--quiet=2', '--yes', '--no-install-recommends', '--download-only', 'install'];
  await run('apt-get', [...options, ...install, ...packages, ...shell], { timeout: 300_000 });
  const names = await readdir(archives ?? '');
  return names.filter((name) => name.endsWith('.deb')).map((name) => join(archives ?? '', name));
}

/** Where this machine gets Debian's packages from. */
async function mirror(): Promise<string> {
  const { stdout } = await run('apt-get', ['indextargets', '--format', '$(REPO_URI)']);
  return stdout.split('\n').find((uri) => /\/debian\/?$/.test(uri)) ?? 'http://deb.debian.org/debian';
}
