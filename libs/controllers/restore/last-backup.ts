import { isDeepStrictEqual } from 'node:util';
import type { ResourceType } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../../members/backup/backup-resource.ts';
import type { RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { BackupDestination } from '../../members/backup/spec.ts';
import { backupStateOf } from '../../members/backup/state.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';

type Cluster = NonNullable<RestoreSpec['of']>;

/** The complete backups of the whole cluster, oldest first. Those of a single member are left out. */
export async function completeBackupsOf(
  { kind, name }: Cluster,
  { key, kube, signal }: ObserveContext,
): Promise<{ name: string; endedAt: string; spec: BackupSpec }[]> {
  const { items } = await kube.list(backupType, { namespace: key.namespace, signal });
  const found = items.flatMap((backup) => {
    const spec = backup['spec'] as BackupSpec;
    const { ended } = backupStateOf(backup) ?? {};
    const isOfIt = spec.cluster.kind === kind && spec.cluster.name === name && spec.member === undefined;
    return isOfIt && ended?.complete ? [{ name: backup.metadata.name, endedAt: ended.at, spec }] : [];
  });
  return found.sort((a, b) => (a.endedAt < b.endedAt ? -1 : 1));
}

/** The base for PITR to that time. A backup with its own destination or key has no readable log archive. */
export async function lastBackupOf(
  cluster: Cluster,
  at: string,
  type: ResourceType | undefined,
  context: ObserveContext,
): Promise<string | undefined> {
  const { key, kube, signal } = context;
  const backups = await completeBackupsOf(cluster, context);
  const whose = type && (await kube.get(type, key.namespace, cluster.name, signal));
  const place = ((whose?.['spec'] ?? {}) as { backup?: Partial<BackupDestination> }).backup;
  const isBesideLog = ({ to, encryption }: BackupSpec) =>
    (to === undefined || isDeepStrictEqual(to, place?.to)) &&
    (encryption === undefined || isDeepStrictEqual(encryption, place?.encryption));
  return backups.findLast(({ endedAt, spec }) => Date.parse(endedAt) <= Date.parse(at) && isBesideLog(spec))
    ?.name;
}
