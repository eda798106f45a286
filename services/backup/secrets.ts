import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BackupAccess } from '../../libs/reconciler/backup.ts';

type Tls = NonNullable<BackupAccess['tls']>;

/** The entries of a Secret that is mounted here, byte for byte, as members and workers read them. None if it is not mounted. */
export function entriesIn(folder: string): Record<string, string> {
  if (!existsSync(folder)) return {};
  // Kubernetes puts the files into a hidden folder beside the links that lead to them.
  const names = readdirSync(folder).filter((name) => !name.startsWith('..'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** Read on each use, because a job may outlast its certificate. The kubelet mounts the renewed one. */
export function mountedTls(folder: string, files: Record<keyof Tls, string>): Tls {
  const read = (name: string): string => entriesIn(folder)[name] ?? '';
  return {
    get authority() {
      return read(files.authority);
    },
    get certificate() {
      return read(files.certificate);
    },
    get key() {
      return read(files.key);
    },
  };
}
