import { isDeepStrictEqual } from 'node:util';
import type { ResourceType } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../../members/backup/backup-resource.ts';
import type { RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { BackupPlace } from '../../members/backup/spec.ts';
import { backupNotesOf } from '../../members/backup/state.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';

/**
 * The last backup of the cluster that was complete by then. One of a single member is no beginning for the log of all, and one that has a
 * place or a key of its own has no log beside it that can be read with it.
 */
export async function lastBackupOf(
  { kind, name }: NonNullable<RestoreSpec['of']>,
  at: string,
  type: ResourceType | undefined,
  { key, kube, signal }: ObserveContext,
): Promise<string | undefined> {
  const { items } = await kube.list(backupType, { namespace: key.namespace, signal });
  const whose = type && (await kube.get(type, key.namespace, name, signal));
  const place = ((whose?.['spec'] ?? {}) as { backup?: Partial<BackupPlace> }).backup;
  const found = items.flatMap((backup) => {
    const { cluster, member, to, encryption } = backup['spec'] as BackupSpec;
    const isBesideLog =
      (to === undefined || isDeepStrictEqual(to, place?.to)) &&
      (encryption === undefined || isDeepStrictEqual(encryption, place?.encryption));
    const { ended } = backupNotesOf(backup) ?? {};
    const isOfIt = cluster.kind === kind && cluster.name === name && member === undefined;
    const isInTime = ended?.complete && Date.parse(ended.at) <= Date.parse(at);
    return isOfIt && isInTime && isBesideLog ? [{ name: backup.metadata.name, endedAt: ended.at }] : [];
  });
  return found.sort((a, b) => (a.endedAt < b.endedAt ? -1 : 1)).at(-1)?.name;
}
