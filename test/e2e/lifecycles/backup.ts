import assert from 'node:assert/strict';
import { engineOf } from '../../../libs/engines/index.ts';
import { createSharedPvc } from '../shared-pvc.ts';
import { conditionOf } from '../stage.ts';
import { isReady } from '../watched.ts';
import type { Verify } from './clients.ts';
import type { RunningCluster } from './running-cluster.ts';

/** The names of the Backup and its Restore, the restored cluster, and the backup's PVC. */
export const backupNames = (name: string) => ({
  backup: `${name}-kept`,
  again: `${name}-again`,
  claim: `${name}-backups`,
});

/** A cluster that was restored from a backup. */
interface RestoredCluster {
  name: string;
  /** Waits until it is healthy, and reads every write that was acknowledged before the backup. */
  verify(): Promise<void>;
}

/** A completed backup. */
export interface CompletedBackup {
  /** Restores it into a new cluster. */
  restore(): Promise<RestoredCluster>;
}

export const createBackupPvc = ({ seen, name }: RunningCluster): Promise<string> =>
  createSharedPvc(seen.stage, backupNames(name).claim);

/**
 * Backs the cluster up while clients write. With `isContinuous`, uses the continuous backup from the spec and restores
 * to the current time (PITR).
 */
export async function backUp(living: RunningCluster, isContinuous = false): Promise<CompletedBackup> {
  const { lifecycle, seen, name, clients, until } = living;
  const { backup, again, claim } = backupNames(name);
  const complete = async (kind: string, spec: object) => {
    await seen.stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: backup }, spec });
    await untilComplete({ seen, until }, kind, backup);
  };
  const isArchived = () => conditionOf(living.resource(), 'BackedUpContinuously')?.reason === 'Complete';
  if (isContinuous) await until('it has a backup, and archives since', isArchived).then(living.servesAll);
  else await createBackupPvc(living);
  const promised = clients?.remember();
  const cluster = { kind: engineOf(lifecycle.engine)?.resource.kind, name };
  // Binlog timestamps have a resolution of one second.
  const source = isContinuous ? { of: cluster, at: new Date(Date.now() + 2000).toISOString() } : { backup };
  if (!isContinuous) await complete('Backup', { cluster, to: { claim: { name: claim } } });
  return {
    async restore() {
      await complete('Restore', { ...source, cluster: { name: again, spec: lifecycle.copy.spec } });
      return copyOf(living, promised);
    },
  };
}

/** Backs the cluster up while clients write, and restores that into a new cluster. */
export const restoreCopy = async (living: RunningCluster): Promise<RestoredCluster> =>
  (await backUp(living)).restore();

function copyOf(
  { lifecycle: { copy }, seen, name, until }: RunningCluster,
  promised: Verify | undefined,
): RestoredCluster {
  const { again } = backupNames(name);
  const pods = () => seen.watched.pods(again);
  // While slots move between shards, a client that lists the keys of all of them may miss one.
  const isHealthy = () => seen.watched.decisions(again).at(-1)?.plan?.reason === 'Healthy';
  const isWhole = () => pods().length === copy.members && pods().every(isReady) && isHealthy();
  async function verify(): Promise<void> {
    await until(`${again} has all its members, and is healthy`, isWhole);
    // A member without a PVC cannot restart to release the backup's.
    if (seen.watched.claims(again).length > 0)
      assert.doesNotMatch(JSON.stringify(pods()), RegExp(`"claimName":"${backupNames(name).claim}"`));
    await promised?.(again);
  }
  return { name: again, verify };
}

/** Waits for a Backup or Restore with `kubectl wait`, because polling would take CPU from the databases. */
export async function untilComplete(
  { seen: { stage }, until }: Pick<RunningCluster, 'seen' | 'until'>,
  kind: string,
  name: string,
): Promise<void> {
  const resource = `${kind.toLowerCase()}s.quorate.io`;
  const object = `${resource}/${name}`;
  const condition = async (type: string) => conditionOf(await stage.get(resource, name), type);
  async function hasEnded(): Promise<boolean> {
    const wait = stage.kubectl('wait', '--for=condition=Complete', object, '--timeout=60s');
    return (await wait.catch(() => '')) !== '' || (await condition('Failed'))?.status === 'True';
  }
  try {
    await until(`${object} has ended`, hasEnded);
    assert.equal((await condition('Complete'))?.status, 'True');
  } catch (cause) {
    // The most telling lines come first, because a long report gets cut.
    const { message } = (await condition('Complete')) ?? {};
    const pods = (await stage.kubectl('get', 'pods', '--no-headers')).split('\n');
    const unready = pods.filter((line) => / 0\/\d/.test(line));
    throw new Error(
      [`${object}: ${message}`, ...unready, await stage.kubectl('describe', object)].join('\n'),
      { cause },
    );
  }
}

/** A drill reads the restored data and reports the amount. */
export async function isDrilled({ seen: { stage, watched }, name, until }: RunningCluster): Promise<void> {
  const { backup, claim } = backupNames(name);
  const drill = `${name}-drill`;
  await stage.apply({
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Restore',
    metadata: { name: drill },
    spec: { backup, cluster: { name: drill }, drill: true },
  });
  const proof = () => conditionOf(watched.resource(name), 'RestoreProven');
  await until('its backup is tried out', () => proof() !== undefined);
  assert.match(proof()?.message ?? '', /was read: [1-9]/);
  await stage.kubectl('delete', 'backups.quorate.io,restores.quorate.io', backup, '--ignore-not-found');
  await stage.kubectl('delete', 'pvc', claim, '--wait=false');
}
