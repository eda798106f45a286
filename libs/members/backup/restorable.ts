import { isDeepStrictEqual } from 'node:util';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { Blocked } from '../../reconciler/blocked.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { BackupDestination } from '../spec/backup.ts';
import type { BackupSpec } from './backup-resource.ts';
import type { BackupSource } from './job.ts';
import { isSnapshotFolder, snapshotNamespace } from './snapshots/names.ts';
import { type SnapshotFact, snapshotsOf, whyUnusable } from './snapshots/objects.ts';
import { backupStateOf } from './state.ts';

/** What can be restored now. A Restore, the status of a cluster and the CLI all ask here, so they cannot disagree. */

export type Unusable = Pick<Blocked, 'evidence' | 'action'>;

/** Reads the objects that hold a backup's data. */
export interface Holders {
  namespace: string;
  snapshotsOf(folder: string): Promise<SnapshotFact[]>;
  hasPvc(name: string): Promise<boolean>;
}

export function holdersIn({ kube, key, signal }: Pick<ObserveContext, 'kube' | 'key' | 'signal'>): Holders {
  const pvcs = new Map<string, Promise<boolean>>();
  return {
    namespace: key.namespace,
    snapshotsOf: (folder) => snapshotsOf(folder, { kube, key, signal }),
    hasPvc(name) {
      const isThere =
        pvcs.get(name) ??
        kube
          .get(resourceTypes.claim, key.namespace, name, signal)
          .then((claim) => claim !== undefined && claim.metadata.deletionTimestamp === undefined);
      pvcs.set(name, isThere);
      return isThere;
    },
  };
}

/** Set if an object that holds the backup's data is gone. Only a pod can tell what the destination's files are like. */
export async function whyUnrestorable(
  { to, folder }: Pick<BackupSource, 'to' | 'folder'>,
  holders: Holders,
): Promise<Unusable | undefined> {
  const { namespace } = holders;
  if (to.claim && !(await holders.hasPvc(to.claim.name)))
    return {
      evidence: `there is no PVC ${to.claim.name} in namespace ${namespace}`,
      action: 'create that PVC from the volume that has the backup; or choose another backup',
    };
  const evidence =
    isSnapshotFolder(folder) && whyUnusable(folder, await holders.snapshotsOf(folder), namespace);
  if (!evidence) return undefined;
  const home = snapshotNamespace(folder);
  const action =
    home === namespace
      ? 'choose another backup'
      : `a PVC can use only the snapshots of its own namespace: restore in ${home}, or choose a backup of another type`;
  return { evidence, action };
}

export interface CompleteBackup extends Pick<BackupSource, 'to' | 'folder'> {
  name: string;
  /** PITR can target this time, or a later one. */
  endedAt: string;
  isDump: boolean;
  /** It has the cluster's own destination and key, and is no dump, so a restore can replay the archive on it. */
  isBesideArchive: boolean;
}

/** The complete backups of the whole cluster, oldest first. Those of a single member are left out. `place` is in the cluster's spec. Pure. */
export function completeBackups(
  backups: KubeObject[],
  { kind, name }: BackupSpec['cluster'],
  place?: Partial<BackupDestination>,
): CompleteBackup[] {
  const found = backups.flatMap((backup) => {
    const spec = backup['spec'] as BackupSpec;
    const state = backupStateOf(backup);
    const isOfIt = spec.cluster.kind === kind && spec.cluster.name === name && spec.member === undefined;
    if (!isOfIt || !state?.ended?.complete) return [];
    const { to, folder, ended } = state;
    const isDump = ended.complete?.isDump === true;
    const isBesideArchive =
      !isDump &&
      (spec.to === undefined || isDeepStrictEqual(spec.to, place?.to)) &&
      (spec.encryption === undefined || isDeepStrictEqual(spec.encryption, place?.encryption));
    return [{ name: backup.metadata.name, to, folder, endedAt: ended.at, isDump, isBesideArchive }];
  });
  return found.sort((a, b) => (a.endedAt < b.endedAt ? -1 : 1));
}

/** The first of these that a Restore accepts. */
export async function firstRestorable<Backup extends Pick<BackupSource, 'to' | 'folder'>>(
  backups: Backup[],
  holders: Holders,
): Promise<Backup | undefined> {
  for (const backup of backups) if (!(await whyUnrestorable(backup, holders))) return backup;
  return undefined;
}

/** The newest of these that a Restore accepts. If there is none, the newest at all, so that its Restore says why not. */
export const newestOf = async (
  backups: CompleteBackup[],
  holders: Holders,
): Promise<CompleteBackup | undefined> =>
  (await firstRestorable(backups.toReversed(), holders)) ?? backups.at(-1);

/** Those on which the archive can be replayed. Pure. */
export const basesFor = (backups: CompleteBackup[]): CompleteBackup[] =>
  backups.filter(({ isBesideArchive }) => isBesideArchive);
