import assert from 'node:assert/strict';
import { engineOf } from '../../../libs/engines/index.ts';
import { labels } from '../../../libs/kube/object.ts';
import { conditionOf } from '../stage.ts';
import { isReady } from '../watched.ts';
import { addressesOf, type Living, uidsOf } from './living.ts';

/** The chapter of engines whose data can be copied: clients write on, and another cluster has all that was promised by then. */
export async function becomesAnother(living: Living): Promise<void> {
  const { life, isAlone, seen, name, writers, until, kind } = living;
  const { copy, port } = life;
  if (!copy) throw new Error(`${name} is not to be copied`);
  const { kubectl, apply, get } = seen.stage;
  const [backup, again, claim] = [`${name}-kept`, `${name}-again`, `${name}-backups`];
  const own = (of: string, spec: object) =>
    apply({ apiVersion: 'quorate.io/v1alpha1', kind: of, metadata: { name: backup }, spec });
  const isComplete = async (of: string) => conditionOf(await get(of, backup), 'Complete')?.status === 'True';
  await apply({
    ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: claim } },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
  const promised = [...writers].map(([member, writer]) => ({ member, verify: writer.remember() }));
  const cluster = { kind: engineOf(life.engine)?.resource.kind, name };
  await own('Backup', { cluster, to: { claim: { name: claim } } });
  await until('the backup is complete', () => isComplete('backups.quorate.io'));
  await own('Restore', { backup, cluster: { name: again, spec: copy.spec } });
  if (!life.isDrilledAlone) await isProven(living, backup);
  await until('the other cluster is there', () => isComplete('restores.quorate.io'));
  const pods = () => seen.watched.pods(again);
  // While slots move between shards, who lists the keys of all of them may miss one.
  const rests = () => seen.watched.decisions(again).at(-1)?.plan?.reason === 'Healthy';
  const isWhole = () => pods().length === copy.members && pods().every(isReady) && rests();
  await until('it has all its members, and rests', isWhole);
  const hasAll = async () => {
    for (const { member, verify } of promised) {
      const heirs = pods().filter(
        ({ metadata }) => member === '' || metadata.name === member.replace(name, again),
      );
      await verify(addressesOf(heirs, port));
    }
  };
  await hasAll();
  if (life.isEachAlone) await isNotReplaced(living, { backup, again });
  else if (isAlone || !life.isSlow) {
    await isReplaced(living, { backup, again });
    await until('it has all its members again, and rests', isWhole);
    await hasAll();
  }
  await kubectl('delete', kind, again, '--wait=false');
  if (life.isDrilledAlone && isAlone) await isProven(living, backup);
  await kubectl('delete', 'backups.quorate.io,restores.quorate.io', backup);
  await kubectl('delete', 'pvc', claim, '--wait=false');
}

/** A drill reads what it has restored, and tells how much there is. */
async function isProven({ seen: { stage, watched }, name, until }: Living, backup: string): Promise<void> {
  const drill = `${name}-drill`;
  await stage.apply({
    ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Restore', metadata: { name: drill } },
    spec: { backup, cluster: { name: drill }, drill: true },
  });
  const proof = () => conditionOf(watched.resource(name), 'RestoreProven');
  await until('its backup is tried out', () => proof() !== undefined);
  assert.match(proof()?.message ?? '', /was read: [1-9]/);
}

/** Members that keep their names have no place for new claims beside the old ones. */
async function isNotReplaced(
  { seen: { stage }, until }: Living,
  { backup, again }: { backup: string; again: string },
): Promise<void> {
  const name = `${again}-replaced`;
  await stage.apply({
    ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Restore', metadata: { name } },
    spec: { backup, cluster: { name: again, replace: true } },
  });
  const reason = async () => conditionOf(await stage.get('restores.quorate.io', name), 'Complete')?.reason;
  await until('that is refused', async () => (await reason()) === 'NotInPlace');
  await stage.kubectl('delete', 'restores.quorate.io', name);
}

/** The backup replaces all that the other cluster has: new members have it, and what was there is put aside. */
async function isReplaced(
  { seen: { stage, watched }, until }: Living,
  { backup, again }: { backup: string; again: string },
): Promise<void> {
  const claims = uidsOf(watched.claims(again));
  const name = `${again}-replaced`;
  await stage.apply({
    ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Restore', metadata: { name } },
    spec: { backup, cluster: { name: again, replace: true } },
  });
  await until('its data is replaced', async () => {
    const restore = await stage.get('restores.quorate.io', name);
    return conditionOf(restore, 'Complete')?.status === 'True';
  });
  const aside = watched.claims(again).filter(({ metadata }) => metadata.labels?.[labels.keepUntil]);
  assert.deepEqual(uidsOf(aside), claims, 'what it had is kept for a while');
  await stage.kubectl('delete', 'restores.quorate.io', name);
}
