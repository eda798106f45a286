import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe } from 'node:test';
import { gunzipSync, gzipSync } from 'node:zlib';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { mysqlLifecycle } from './lifecycles/mysql.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';

/** Backup, BackupSchedule and Restore of Oracle's archived operator, as docs/engines/mysql.md shows them, while a client writes. */

const seen = await openStage();
const { stage } = seen;
const { store, files, endpoint, skip } = await startStoreForPods(stage);
const cluster = runningCluster(seen, 'mysql', mysqlLifecycle);
const { lifecycle, until, leader } = cluster;

const page =
  readFileSync('docs/engines/mysql.md', 'utf8').split('\n### Backup, BackupSchedule and Restore\n')[1] ?? '';
const shown = [...page.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].flatMap(([, block = '']) =>
  parseAllDocuments(block.replaceAll('https://s3.example.com', endpoint)).map(
    (each) => each.toJS() as KubeObject,
  ),
);

/** Applies the docs' example of this kind, with another name and extra spec fields. */
function apply(kind: string, name: string, more: object = {}) {
  const found = shown.find((each) => each.kind === kind);
  return stage.apply({ ...found, metadata: { name }, spec: { ...(found?.['spec'] as object), ...more } });
}

const sql = async (statement: string, member = leader()) =>
  (
    await stage.kubectl('exec', member, '--', 'mysql', '--defaults-file=/data/client.cnf', '-Ne', statement)
  ).trim();

/** Waits for the request to finish. Returns the outcome and the status. */
async function ended(kind: string, name: string) {
  let resource: KubeObject | undefined;
  const how = () => ['Complete', 'Failed'].find((type) => conditionOf(resource, type)?.status === 'True');
  await until(`${kind} ${name} has ended`, async () => {
    resource = await stage.get(kind, name);
    return how();
  });
  return {
    how: how(),
    message: conditionOf(resource, 'Complete')?.message ?? '',
    status: statusOf(resource),
  };
}

describe('the kinds of Oracle’s operator', { skip }, () => {
  const tell = sequentialPhases();
  let dump = '';

  tell('a Backup contains only the databases that it names', async () => {
    for (const object of lifecycle.needs ?? []) await stage.apply(object);
    const stringData = { accessKey: 'quorate', secretKey: 'ours-alone' };
    await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's3-credentials' }, stringData });
    await cluster.apply({ ...lifecycle.spec, members: 2 });
    await cluster.settles(2);
    await cluster.servesAll();
    await sql(`CREATE DATABASE app; CREATE TABLE app.state SELECT 'before' AS text`);
    await apply('Backup', 'once');
    const { how, message, status } = await ended('mysqlbackup', 'once');
    assert.equal(how, 'Complete', message);
    assert.ok(String(status['timeStarted']) <= String(status['timeCompleted']));
    const { location } = status['outcome'] as { location: string };
    dump = gunzipSync(readFileSync(join(files, '..', location))).toString();
    assert.match(dump, /USE `app`/);
    assert.doesNotMatch(dump, /USE `(explore|mysql)`/);
    await sql(`UPDATE app.state SET text = 'after'`);
  });

  tell('a truncated dump changes nothing', async () => {
    // Like a backup left by the archived operator: only the status has its location.
    const half = gzipSync(dump.slice(0, dump.indexOf('REPLACE INTO')));
    await store.write('half.sql.gz', Readable.from([half]), AbortSignal.timeout(10_000));
    await apply('Backup', 'earlier', { scheduledMember: 'mysql-0' });
    const status = JSON.stringify({ status: { outcome: { location: 'quorate/half.sql.gz' } } });
    await stage.kubectl(
      'patch',
      'mysqlbackup',
      'earlier',
      '--subresource=status',
      '--type=merge',
      '-p',
      status,
    );
    await apply('Restore', 'of-half', { backup: { name: 'earlier' } });
    const { how, message } = await ended('mysqlrestore', 'of-half');
    assert.deepEqual([how, /failed its integrity check/.test(message)], ['Failed', true], message);
    assert.equal(await sql('SELECT text FROM app.state'), 'after');
  });

  tell(
    'a Restore brings these databases back on all members, and the others keep all their writes',
    async () => {
      await apply('Restore', 'back', { backup: { name: 'once' } });
      const { how, message, status } = await ended('mysqlrestore', 'back');
      assert.equal(how, 'Complete', message);
      assert.ok(status['timeCompleted']);
      for (const { metadata } of cluster.pods()) {
        const read = `SET SESSION group_replication_consistency = 'BEFORE'; SELECT text FROM app.state`;
        assert.equal(await sql(read, metadata.name), 'before');
      }
      await cluster.servesAll();
    },
  );

  tell('a BackupSchedule creates backups', async () => {
    await apply('BackupSchedule', 'often', { schedule: '*/10 * * * * *' });
    const made = async () =>
      (await stage.list('mysqlbackups')).find(({ metadata }) => metadata.name.startsWith('often-'));
    await until('one was created', made);
    const { how, message } = await ended('mysqlbackup', (await made())?.metadata.name ?? '');
    assert.equal(how, 'Complete', message);
    await until(
      'it tells when',
      async () => statusOf(await stage.get('mysqlbackupschedule', 'often'))['lastBackup'],
    );
    await stage.kubectl('delete', 'mysqlbackupschedule', 'often');
    await cluster.finish();
  });
});
