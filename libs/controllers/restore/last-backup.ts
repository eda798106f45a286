import { isDeepStrictEqual } from 'node:util';
import type { ResourceType } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../../members/backup/backup-resource.ts';
import type { RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { BackupDestination } from '../../members/backup/spec.ts';
import { backupStateOf } from '../../members/backup/state.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';

/**
 * The cluster's latest backup completed by then. It skips single-member backups, which are no base for the cluster's
 * log, and backups with their own destination or key, which have no readable log archive.
 */
export async function lastBackupOf(
  { kind, name }: NonNullable<RestoreSpec['of']>,
  at: string,
  type: ResourceType | undefined,
  { key, kube, signal }: ObserveContext,
): Promise<string | undefined> {
  const { items } = await kube.list(backupType, { namespace: key.namespace, signal });
  const whose = type && (await kube.get(type, key.namespace, name, signal));
  const place = ((whose?.['spec'] ?? {}) as { backup?: Partial<BackupDestination> }).backup;
  const found = items.flatMap((backup) => {
    const { cluster, member, to, encryption } = backup['spec'] as BackupSpec;
    const isBesideLog =
      (to === undefined || isDeepStrictEqual(to, place?.to)) &&
      (encryption === undefined || isDeepStrictEqual(encryption, place?.encryption));
    const { ended } = backupStateOf(backup) ?? {};
    const isOfIt = cluster.kind === kind && cluster.name === name && member === undefined;
    const isInTime = ended?.complete && Date.parse(ended.at) <= Date.parse(at);
    return isOfIt && isInTime && isBesideLog ? [{ name: backup.metadata.name, endedAt: ended.at }] : [];
  });
  return found.sort((a, b) => (a.endedAt < b.endedAt ? -1 : 1)).at(-1)?.name;
}
