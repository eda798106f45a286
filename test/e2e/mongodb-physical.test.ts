import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, describe } from 'node:test';
import type { MongoClient } from 'mongodb';
import { type Ask, lock } from '../../libs/engines/mongodb/client/backup-lock.ts';
import { servers } from '../../libs/engines/mongodb/local-programs.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { podName } from './lifecycles/running-cluster.ts';
import { type Counter, replicaSet, startCounter } from './replica-set.ts';
import { conditionOf, enforceRestricted, openStage, statusOf } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';

/** Physical backups of MongoDB, which lock a secondary, while an application writes. */

const seen = await openStage();
const { stage } = seen;
await enforceRestricted(stage);
const { endpoint, credentials, link, skip } = await startStoreForPods(stage);
const set = replicaSet(seen, 'files');
const { until } = set;

const version = Object.keys(servers.downloads?.lists ?? {}).at(-1);
const config = { storage: { wiredTiger: { engineConfig: { cacheSizeGB: 0.25 } } } };
const to = {
  s3: { bucket: 'backups', endpoint, forcePathStyle: true, region: 'us-east-1', secret: 'store' },
};
const cluster = { kind: 'MongoDB', name: set.name };
const collections = ['first', 'last'];
const largeDocuments = 120;

const request = (kind: string, name: string, spec: object) =>
  stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });

const backUp = (name: string) =>
  request('Backup', name, { cluster, to, allowUnencryptedBackups: true, type: 'physical' });

async function ended(kind: string, name: string) {
  const get = () => stage.get(`${kind}.quorate.io`, name);
  await until(`${kind} ${name} has ended`, async () =>
    ['Complete', 'Failed'].includes(String(statusOf(await get())['state'])),
  );
  const resource = await get();
  return { status: statusOf(resource), message: conditionOf(resource, 'Complete')?.message ?? '' };
}

async function completed(kind: string, name: string) {
  const { status, message } = await ended(kind, name);
  assert.equal(status['state'], 'Complete', message);
  return status;
}

const isLocked = async (member: string) =>
  (await set.ask(member, { currentOp: 1, $ownOps: true }))['fsyncLock'] === true;

const lockedMember = async () => {
  for (const member of set.members()) if (await isLocked(member).catch(() => false)) return member;
  return undefined;
};

/** Restores into a cluster of two, and returns the highest number that it has. */
async function restored(name: string, source: object): Promise<number> {
  await request('Restore', name, { ...source, cluster: { name, spec: { members: 2, backup: { to } } } });
  await completed('Restore', name);
  const copy = replicaSet(seen, name);
  await copy.settles(2);
  const [first = [], last = []] = await Promise.all(collections.map(copy.numbersIn));
  for (const numbers of [first, last])
    assert.deepEqual(
      numbers,
      numbers.map((_, index) => index + 1),
    );
  assert.ok([0, 1].includes(first.length - last.length), 'both collections are from one moment');
  assert.equal((await copy.numbersIn('large')).length, largeDocuments);
  await stage.kubectl('delete', copy.kind, name, '--wait=false');
  return last.length;
}

describe('physical backups of MongoDB', { skip }, () => {
  const phase = sequentialPhases();
  let counter: Counter;
  after(() => counter?.stop());

  phase('a replica set of three is never locked', async () => {
    await stage.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'store' },
      stringData: credentials,
    });
    await set.apply({ version, config, storage: { size: '2Gi' } });
    await set.settles(3);
    await backUp('refused');
    const { status, message } = await ended('Backup', 'refused');
    assert.equal(status['state'], 'Failed');
    assert.match(message, /needs 5 members, and the cluster has 3/);
  });

  phase('a backup has every earlier write, and the next one stores little', async (t) => {
    await set.patch({ members: 5 });
    await set.settles(5);
    const client = await set.application();
    const large = client.db().collection<{ _id: number; data: Buffer }>('large');
    for (let _id = 1; _id <= largeDocuments; _id++)
      await large.insertOne({ _id, data: randomBytes(500_000) });
    await client.close();
    counter = await startCounter(set, collections);
    const before = await counter.goesOn();
    await backUp('first');
    const first = await completed('Backup', 'first');
    await set.settles(5);
    await backUp('second');
    const second = await completed('Backup', 'second');
    const stored = [first, second].map((status) => Number(status['storedBytes']));
    t.diagnostic(
      `stored bytes: ${stored.join(', ')}. The longest pause of writes: ${counter.takePauseSeconds()} s`,
    );
    assert.ok(Number(stored[1]) < Number(stored[0]) / 4, stored.join(', '));
    assert.ok((await restored('again', { backup: 'first' })) >= before);
  });

  phase('the loss of another member unlocks it at once, and the backup is retried', async () => {
    await set.settles(5);
    link.cutAfter(2 << 20);
    await request('Backup', 'disturbed', {
      cluster,
      to,
      allowUnencryptedBackups: true,
      type: 'physical',
      incremental: false,
    });
    await until('the upload stalls', () => link.isCut);
    const locked = String(await until('a member is locked', lockedMember));
    const degraded = () => conditionOf(set.resource(), 'Degraded')?.message ?? '';
    await until('the status says so', () => degraded().includes(`${locked} (locked for a physical backup)`));
    await counter.goesOn();
    await set.loses(podName(set.pod(set.leader())));
    await until('it is unlocked', async () => !(await isLocked(locked)));
    await counter.goesOn();
    link.mend();
    await completed('Backup', 'disturbed');
  });

  phase("Quorate releases the lock of a lost backup pod, and leaves a user's lock", async () => {
    await set.settles(5);
    const [byUser = '', byBackup = ''] = set.members().filter((member) => member !== set.leader());
    await set.ask(byUser, { replSetMaintenance: true });
    await set.ask(byUser, { fsync: 1, lock: true });
    const holder = 'quorate-backup-lost';
    const lockAndLeave = async (client: MongoClient) => {
      const ask: Ask = (command, database = 'admin') => client.db(database).command(command) as never;
      assert.equal(await lock(ask, holder), true);
    };
    await set.at(byBackup, lockAndLeave, undefined, holder);
    await until('it replicates again', async () => (await set.ask(byBackup, { hello: 1 }))['secondary']);
    assert.deepEqual([await isLocked(byBackup), await isLocked(byUser)], [false, true]);
    await set.ask(byUser, { fsyncUnlock: 1 });
    await set.ask(byUser, { replSetMaintenance: false });
  });

  phase('PITR replays the oplog from a physical backup, and stops at the target time', async () => {
    await set.settles(5);
    await set.patch({ backup: { to, type: 'physical', continuous: true, schedule: '0 3 * * *' } });
    await until(
      'it is archived',
      () => conditionOf(set.resource(), 'BackedUpContinuously')?.reason === 'Complete',
    );
    const base = await counter.goesOn();
    await until('more is written', async () => (await counter.goesOn()) > base + 100);
    const before = await counter.goesOn();
    await counter.goesOn();
    const at = new Date().toISOString();
    const later = await counter.goesOn();
    await until('more is written', async () => (await counter.goesOn()) > later + 50);
    const count = await restored('earlier', { of: cluster, at });
    assert.ok(count >= before && count <= later, `${count} is not between ${before} and ${later}`);
  });
});
