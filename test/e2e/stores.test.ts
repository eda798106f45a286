import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { until } from '../support/wait.ts';
import { createCluster, endpointOf } from './cluster.ts';
import { openStage, statusOf } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';
import { isReady } from './watched.ts';

/** Backup and restore with object stores other than S3. Azure and GCS are emulated. */

const seen = await openStage();
const { stage, watched } = seen;
const limitMs = 240_000;

const azure = await startStoreForPods(stage, 'azure');
const gcs = await startStoreForPods(stage, 'gcs');
/** Alibaba OSS is accessed through the S3 API, so this tests only its fields and Secret. */
const s3 = await startStoreForPods(stage);

const { AZURE_STORAGE_ACCOUNT: account, AZURE_STORAGE_KEY: key } = azure.credentials;
const atAzure = { endpoint: `${azure.endpoint}/${account}` };
const secrets = {
  azure: azure.credentials,
  gcs: gcs.credentials,
  abs: { 'storage-account': account, 'storage-key': key },
  oss: {
    accessKeyID: s3.credentials['AWS_ACCESS_KEY_ID'],
    accessKeySecret: s3.credentials['AWS_SECRET_ACCESS_KEY'],
  },
};
for (const [name, stringData] of Object.entries(secrets))
  await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData });

/** By store: the destination in a Backup, if supported, and in an EtcdBackup. */
const places = {
  abs: {
    store: azure.store,
    theirs: { ...atAzure, absSecret: 'abs' },
    to: { azure: { ...atAzure, container: 'backups', prefix: 'quorate', secret: 'azure' } },
  },
  gcs: {
    store: gcs.store,
    theirs: { endpoint: gcs.endpoint, gcpSecret: 'gcs' },
    to: { gcs: { endpoint: gcs.endpoint, bucket: 'backups', prefix: 'quorate', secret: 'gcs' } },
  },
  oss: { store: s3.store, theirs: { endpoint: s3.endpoint, ossSecret: 'oss' }, to: undefined },
};

/** Creates it, and waits for it as the docs say. */
async function complete(apiVersion: string, kind: string, name: string, spec: object): Promise<void> {
  await stage.apply({ apiVersion, kind, metadata: { name }, spec });
  const type = `${kind.toLowerCase()}s.${apiVersion.split('/')[0]}`;
  await stage
    .kubectl('wait', '--for=condition=Complete', `${type}/${name}`, '--timeout=110s')
    .catch(async (cause) => {
      throw new Error(`${kind} ${name}: ${JSON.stringify(statusOf(await stage.get(type, name)))}`, { cause });
    });
}

const [ours, theirs] = ['quorate.io/v1alpha1', 'etcd.database.coreos.com/v1beta2'];

const serving = (cluster: string) =>
  until(`${cluster} serves`, () => watched.pods(cluster).find(isReady), limitMs);

describe('other stores', { concurrency: true, skip: s3.skip }, () => {
  for (const [name, { store, to, theirs: place }] of Object.entries(places))
    test(`${name}: stores a backup, and a cluster is restored from it`, { timeout: 900_000 }, async (t) => {
      const cluster = await createCluster(seen, t, name, { size: 1 });
      await cluster.verify();
      const promised = cluster.writer.remember();
      const hasAll = async (of: string) => promised([endpointOf(await serving(of)) ?? '']);
      const kept = async (folder: string) =>
        (await store.list(folder, AbortSignal.timeout(60_000))).map((object) => object.name);
      if (to) {
        const backup = `${name}-kept`;
        await complete(ours, 'Backup', backup, {
          cluster: { kind: 'EtcdCluster', name },
          to,
          allowUnencryptedBackups: true,
        });
        const location = String(statusOf(await stage.get('backups.quorate.io', backup))['location']);
        assert.ok((await kept(location)).includes(`${location}/manifest.json`));
        const table = await stage.kubectl('get', 'backups.quorate.io', backup);
        assert.match(table, /^NAME +KIND +CLUSTER +STATE +SIZE +AGE\n/);
        assert.match(
          table,
          RegExp(`^${backup} +EtcdCluster +${name} +Complete +[\\d.]+ [KM]iB +\\d\\w+$`, 'm'),
        );
        await complete(ours, 'Restore', backup, { backup, cluster: { name: `${name}-again` } });
        await hasAll(`${name}-again`);
        await stage.kubectl('delete', 'etcd', `${name}-again`, '--wait=false');
      }

      const [type, at] = [
        name.toUpperCase(),
        { [name]: { ...place, path: 'backups/quorate/own/etcd.backup' } },
      ];
      const etcdEndpoints = [`http://${name}-client:2379`];
      await complete(theirs, 'EtcdBackup', `${name}-own`, { etcdEndpoints, storageType: type, ...at });
      assert.deepEqual(await kept('own'), ['own/etcd.backup']);
      const { uid } = (await serving(name)).metadata;
      await complete(theirs, 'EtcdRestore', `${name}-back`, {
        etcdCluster: { name },
        backupStorageType: type,
        ...at,
      });
      await until(
        'another member has begun',
        () => cluster.pods().every((pod) => pod.metadata.uid !== uid),
        limitMs,
      );
      await hasAll(name);
    });
});
