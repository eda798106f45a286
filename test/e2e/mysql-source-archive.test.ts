import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { servers as mysql } from '../../libs/engines/mysql/local-programs.ts';
import { startWriter } from '../support/writer.ts';
import { command, loseSourcePod, replicating, sourceSays, sourceStatusOf } from './lifecycles/following.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { connectServer as connect, mysqlLifecycle, onPrimary } from './lifecycles/mysql.ts';
import { addressesOf, type RunningCluster, watchedCluster } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';

/** A standby of MySQL that has only its source's backups and archived binlog. */

const seen = await openStage({ servers: [mysql] });
const { stage } = seen;
const { endpoint, credentials, skip } = await startStoreForPods(stage);
const [east, west] = [
  watchedCluster(seen, 'east', mysqlLifecycle),
  watchedCluster(seen, 'west', mysqlLifecycle),
];
const restored = watchedCluster(seen, 'restored', mysqlLifecycle);
const { needs = [] } = mysqlLifecycle;
const spec = { ...mysqlLifecycle.spec, members: 1 };
const to = { s3: { bucket: 'backups', endpoint, forcePathStyle: true, secret: 'store' } };

const sql = (cluster: RunningCluster, text: string): Promise<string> =>
  onPrimary(cluster, async (client) => String((await client.query({ sql: text, rowsAsArray: true }))[0]));

async function replicates(key: string): Promise<void> {
  await east.until('it takes the row', () =>
    sql(east, `REPLACE INTO life.kept VALUES ('${key}', 'new')`).catch(() => ''),
  );
  const read = () => sql(west, `SELECT value FROM life.kept WHERE \`key\` = '${key}'`).catch(() => '');
  await west.until('it has the row', async () => (await read()) === 'new');
  await assert.rejects(sql(west, "INSERT INTO life.kept VALUES ('refused', '')"), /super-read-only/);
}

describe('a standby from the archive', { concurrency: 1, skip }, () => {
  const phase = sequentialPhases();
  const endpoints = () => addressesOf(east.pods(), 3306);
  const writer = startWriter({
    endpoints,
    connect,
    prefix: 'east/',
    betweenWritesMs: 50,
    afterFailureMs: 300,
  });
  after(writer.stop);

  phase('it starts from the newest backup, and applies what follows', async () => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'store' }, stringData: credentials };
    for (const object of [...needs, secret]) await stage.apply(object);
    await east.apply({ ...spec, backup: { continuous: true, schedule: '0 3 * * *', to } });
    await east.until(
      'it is archived',
      () => conditionOf(east.resource(), 'BackedUpContinuously')?.reason === 'Complete',
    );
    await west.apply({
      ...spec,
      source: { standby: true, archive: { cluster: `${stage.namespace}/east`, to } },
    });
    await sourceSays(west, /set spec\.baseServerId to 2000/);
    await west.patch({ baseServerId: 2000 });
    await replicating(west, 'Streaming');
    await replicates('first');
    await west.until('it shows its lag', () => /seconds/.test(sourceStatusOf(west).lag ?? ''));
  });

  phase('it follows after both sides and the source pod have restarted', async () => {
    await Promise.all([east.loses('pod/east-1'), west.loses('pod/west-1'), loseSourcePod(west)]);
    await replicates('restarted');
  });

  phase("the standby's backup restores into a cluster that takes writes", async () => {
    const ownKind = (kind: string, own: object) =>
      stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: 'of-west' }, spec: own });
    await ownKind('Backup', {
      cluster: { kind: 'Cluster', name: 'west' },
      to,
      allowUnencryptedBackups: true,
    });
    await stage.kubectl('wait', '--for=condition=Complete', 'backups.quorate.io/of-west', '--timeout=280s');
    await ownKind('Restore', { backup: 'of-west', cluster: { name: 'restored' } });
    await stage.kubectl('wait', '--for=condition=Complete', 'restores.quorate.io/of-west', '--timeout=280s');
    await restored.settles(1);
    await sql(restored, "INSERT INTO life.kept VALUES ('own', '')");
    await restored.remove();
  });

  phase('a promotion after a position waits for it, and loses no write', async () => {
    await writer.stop();
    const position = await sql(east, "SELECT REPLACE(@@gtid_executed, '\\n', '')");
    assert.match(await command(west, 'promote', `after:${position}`), /^done/);
    await writer.verify(addressesOf(west.pods(), 3306));
    await west.settles(1);
  });
});
