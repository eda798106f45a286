import type { BackupAccess } from '../../reconciler/backup.ts';

/** Which member a `ContentsDriver` reads, and at which address. */

export const routeTo = async (
  { route, foreign }: BackupAccess,
  host: string,
  port: number,
): Promise<{ host: string; port: number }> =>
  (await route?.(host, port)) ?? { host, port: foreign?.port ?? port };

/** For `replicaSets`, if all members hold all data. */
export const oneReplicaSet = (first: string, hosts: string[]): string[][] => [
  [...new Set([first, ...hosts])],
];

/** One host is taken as it is, because it may be the replica that is meant. */
export async function primaryAmong(
  hosts: string[],
  isPrimary: (host: string) => Promise<boolean>,
): Promise<string> {
  const errors: unknown[] = [];
  for (const host of hosts)
    if (hosts.length === 1 || (await isPrimary(host).catch((error: unknown) => void errors.push(error))))
      return host;
  throw errors[0] ?? new Error('no member is the primary');
}
