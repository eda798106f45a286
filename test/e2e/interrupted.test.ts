import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, test } from 'node:test';
import { generateX25519Identity } from 'age-encryption';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { until } from '../wait.ts';
import { createCluster, endpointOf, specOf } from './cluster.ts';
import { killWorkers } from './kill-workers.ts';
import { conditionOf, openStage } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';

/** A backup to a store, and the way back, which somebody interrupts in the middle. */

const seen = await openStage({ killsServices: true });
const { stage, watched } = seen;
const { server, files, link, endpoint, skip } = await startStoreForPods(stage);
const limitMs = 240_000;

/** More than a store takes in one piece, and of values that cannot be made smaller. */
const values = 48;
const middle = 24 << 20;

const own = (kind: string, name: string, spec: object) =>
  stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });
const isComplete = async (kind: string, name: string) =>
  conditionOf(await stage.get(`${kind}.quorate.io`, name), 'Complete')?.status === 'True';

/** What is done in the middle: to the pod that reads or writes, to the store, or to Quorate. */
const interruptions: Record<string, (pod: string) => Promise<unknown>> = {
  pod: (pod) => stage.kubectl('delete', 'pod', pod, '--force', '--grace-period=0'),
  store: () => server.restart(),
  // On a real Kubernetes, other tests need the same workers meanwhile.
  ...(stage.bench.kubernetes === 'sandbox' && { worker: killWorkers }),
};

/** How much of what the store has is encrypted, in bytes. */
const encryptedBytes = () =>
  readdirSync(dirname(files), { recursive: true, withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? [readFileSync(join(entry.parentPath, entry.name))] : []))
    .filter((bytes) => bytes.indexOf('age-encryption.org/v1\n') === 0)
    .reduce((sum, { length }) => sum + length, 0);

/** Nothing passes any more when half of it has, and until the interruption is over. */
async function interrupt(what: string, begin: () => Promise<unknown>, pod: string): Promise<void> {
  link.cutAfter(middle);
  await begin();
  await until('it is half done', () => link.isCut, limitMs);
  await interruptions[what]?.(pod);
  link.mend();
}

describe('in the middle of a backup and of the way back', { skip }, () => {
  test('there is a cluster with data', async (t) => {
    const cluster = await createCluster(seen, t, 'kept', { size: 1 });
    const [member] = cluster.pods().map(endpointOf);
    const client = connectEtcd(member ?? '', { timeoutMs: 60_000 });
    t.after(() => client.close());
    for (let number = 0; number < values; number++)
      await client.put(`large/${number}`, randomBytes(500_000).toString('hex'));
    await cluster.finish();
    const stringData = { AWS_ACCESS_KEY_ID: 'quorate', AWS_SECRET_ACCESS_KEY: 'ours-alone' };
    await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'store' }, stringData });
    const key = { key: await generateX25519Identity() };
    await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' }, stringData: key });
  });

  for (const what of Object.keys(interruptions))
    test(`the ${what} is killed, and nothing is missing in the end`, async () => {
      const name = `without-${what}`;
      const s3 = { bucket: 'backups', endpoint, forcePathStyle: true, secret: 'store' };
      const cluster = { kind: 'EtcdCluster', name: 'kept' };
      const backup = { cluster, to: { s3 }, ...(what === 'worker' && { encryption: { secret: 'key' } }) };
      await interrupt(what, () => own('Backup', name, backup), `${name}-backup-1`);
      await until('the backup is complete', () => isComplete('backups', name), limitMs);
      if (backup.encryption) assert.ok(encryptedBytes() > middle, 'the store has it encrypted');

      const restore = { backup: name, cluster: { name, spec: specOf({ size: 1 }) } };
      await interrupt(what, () => own('Restore', name, restore), `${name}-1`);
      await until('the way back is complete', () => isComplete('restores', name), limitMs);
      const [pod] = watched.pods(name);
      const list = ['etcdctl', 'get', '--prefix', 'large/', '--keys-only'];
      const keys = await stage.kubectl('exec', pod?.metadata.name ?? '', '-c', 'etcd', '--', ...list);
      assert.equal(keys.match(/^large/gm)?.length, values);
      await stage.kubectl('delete', 'etcd', name, '--wait=false');
    });
});
