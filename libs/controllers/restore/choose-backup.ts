import type { ResourceType } from '../../kube/object.ts';
import { backupType } from '../../members/backup/backup-resource.ts';
import {
  basesFor,
  completeBackups,
  holdersIn,
  newestOf,
  whyUnrestorable,
} from '../../members/backup/restorable.ts';
import type { RestoreSpec } from '../../members/backup/restore-resource.ts';
import { isSnapshotFolder } from '../../members/backup/snapshots/names.ts';
import { storedOf } from '../../members/backup/snapshots/objects.ts';
import type { BackupDestination } from '../../members/spec/backup.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { FoundSource } from './plan.ts';

/** Finds a Restore's backup among those that can be restored, see members/backup/restorable.ts. */

type Cluster = NonNullable<RestoreSpec['of']>;

/** The name of the cluster's newest Backup. */
export async function newestBackupOf(cluster: Cluster, context: ObserveContext): Promise<string | undefined> {
  const { key, kube, signal } = context;
  const { items } = await kube.list(backupType, { namespace: key.namespace, signal });
  return (await newestOf(completeBackups(items, cluster), holdersIn(context)))?.name;
}

/** The name of the base backup for PITR to that time. */
export async function baseBackupOf(
  cluster: Cluster,
  at: string,
  type: ResourceType | undefined,
  context: ObserveContext,
): Promise<string | undefined> {
  const { key, kube, signal } = context;
  const { items } = await kube.list(backupType, { namespace: key.namespace, signal });
  const whose = type && (await kube.get(type, key.namespace, cluster.name, signal));
  const place = ((whose?.['spec'] ?? {}) as { backup?: Partial<BackupDestination> }).backup;
  const earlier = completeBackups(items, cluster, place).filter(
    ({ endedAt }) => Date.parse(endedAt) <= Date.parse(at),
  );
  const bases = basesFor(earlier);
  // Without spec.backup, the archive may be in any destination. A backup that is known to be beside the archive comes first,
  // even an older one. Any other is a guess, which the Restore's pod checks before it changes anything.
  const possible = place ? [] : earlier.filter(({ isDump }) => !isDump);
  return (await newestOf(bases.length > 0 ? bases : possible, holdersIn(context)))?.name;
}

/** Adds the backup's VolumeSnapshots, or why the backup cannot be restored. */
export async function withHolders(source: FoundSource, context: ObserveContext): Promise<FoundSource> {
  const [{ origin }, holders] = [source, holdersIn(context)];
  const found = isSnapshotFolder(origin.folder) ? await holders.snapshotsOf(origin.folder) : undefined;
  const unusable = await whyUnrestorable(origin, { ...holders, snapshotsOf: async () => found ?? [] });
  if (unusable) return { ...source, unusable };
  return found ? { ...source, origin: { ...origin, snapshots: found.map(storedOf) } } : source;
}
