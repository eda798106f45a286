import { existsSync, lstatSync, readdirSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { FoundImage } from './images.ts';

export interface Mount {
  source: string;
  target: string;
  readOnly: boolean;
}

/** Everything bubblewrap needs to know of one container besides its environment. */
export interface Box {
  image: FoundImage;
  hostname: string;
  /** A folder with the pod's `hosts`; a folder, so that the file can be replaced atomically. */
  namesFolder?: string;
  mounts: Mount[];
  workingDirectory: string;
  command: string[];
}

/** The root folders that programs need; the rest is hidden from the container. */
const systemFolders = ['usr', 'bin', 'sbin', 'lib', 'lib32', 'lib64', 'libx32', 'opt'];

/** What programs need of `/etc`: accounts, name services, libraries, certificates; nothing private. */
const systemFiles = [
  ...['passwd', 'group', 'nsswitch.conf', 'host.conf', 'gai.conf', 'protocols', 'services', 'localtime'],
  ...['ld.so.cache', 'ld.so.conf', 'ld.so.conf.d', 'alternatives', 'ssl', 'ca-certificates'],
];

const searchPath = '/sandbox/bin:/sandbox/sbin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * The arguments that run one container: its own mounts, processes, IPC and host name, on the machine's network. The
 * command is process 1, as in any container, so a signal that it does not handle is ignored until SIGKILL. Status lines
 * come on file descriptor 3.
 */
export function bubblewrapArguments(box: Box, rootless: boolean): string[] {
  const id = String(box.image.user ?? 0);
  return [
    ...(isMapped(box.image, rootless) ? ['--unshare-user', '--uid', id, '--gid', id] : []),
    ...['--unshare-pid', '--as-pid-1', '--unshare-ipc', '--unshare-uts', '--hostname', box.hostname],
    ...['--die-with-parent', '--new-session', '--json-status-fd', '3'],
    ...['/etc', '/var', '/sandbox', '/sandbox/bin', '/sandbox/sbin'].flatMap((folder) => [
      '--perms',
      '0755',
      '--dir',
      folder,
    ]),
    ...systemMounts(box.image),
    ...['--proc', '/proc', '--dev', '/dev', '--tmpfs', '/dev/shm', '--perms', '1777', '--tmpfs', '/tmp'],
    ...['--dir', '/run', '--dir', '/var/tmp', '--dir', '/root'],
    // Some allocators read the CPU count.
    ...['--ro-bind-try', '/sys/devices/system/cpu', '/sys/devices/system/cpu'],
    ...(box.namesFolder ? ['--ro-bind', box.namesFolder, '/sandbox/names'] : []),
    ...['--symlink', '/sandbox/names/hosts', '/etc/hosts'],
    ...['--symlink', '/sandbox/names/resolv.conf', '/etc/resolv.conf'],
    ...Object.entries(box.image.programs).flatMap(([name, file]) => [
      '--ro-bind',
      file,
      `/sandbox/bin/${name}`,
    ]),
    ...Object.entries(box.image.folders ?? {}).flatMap(([target, folder]) => ['--ro-bind', folder, target]),
    ...box.mounts.flatMap(({ source, target, readOnly }) => [
      readOnly ? '--ro-bind' : '--bind',
      source,
      // /usr is bound from the machine, so it can get no new mount point. This folder takes the same place on the PATH.
      target.replace(/^\/usr\/local\/sbin\//, '/sandbox/sbin/'),
    ]),
    ...['--chdir', box.workingDirectory, '--', ...box.command],
  ];
}

/** Whether a container has a user namespace that maps the sandbox's user to another uid. */
export const isMapped = ({ user }: FoundImage, rootless: boolean): boolean => rootless || user !== undefined;

/** The environment every container starts from. */
export function baseEnvironment(hostname: string): Record<string, string> {
  // Go's resolver caches the hosts file for 5 s. The libc resolver, which Debian's programs can use, rereads it.
  return { PATH: searchPath, HOSTNAME: hostname, HOME: '/root', GODEBUG: 'netdns=cgo' };
}

function systemMounts({ root, folders: own = {} }: FoundImage): string[] {
  const present = new Set(readdirSync(root));
  // A mount point cannot be created inside a folder bound from the machine.
  const hasOwnOpt = Object.keys(own).some((target) => target.startsWith('/opt/'));
  const folders = systemFolders
    .filter((name) => present.has(name) && !(name === 'opt' && hasOwnOpt))
    .flatMap((name) => {
      const path = join(root, name);
      if (lstatSync(path).isSymbolicLink()) return ['--symlink', readlinkSync(path), `/${name}`];
      return ['--ro-bind', path, `/${name}`];
    });
  const etc = existsSync(join(root, 'etc')) ? readdirSync(join(root, 'etc')) : [];
  // Debian's Java has its settings there.
  const files = [...systemFiles, ...etc.filter((name) => /^java-\d+-/.test(name))]
    .map((name) => [join(root, 'etc', name), `/etc/${name}`] as const)
    .filter(([source]) => existsSync(source))
    .flatMap(([source, target]) => ['--ro-bind', source, target]);
  return [...folders, ...files];
}
