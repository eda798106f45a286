import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { baseBackupOf } from '../../libs/engines/postgres/backup/base-backup.ts';
import { type RunSql, sqlRunner } from '../../libs/engines/postgres/client/connection.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { databaseFolder, programs } from '../../libs/engines/postgres/pod/files.ts';
import { startScript } from '../../libs/engines/postgres/pod/start.ts';
import { obstaclesIn } from '../../libs/engines/postgres/source/catalog.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { take } from '../../services/backup/take.ts';
import { installForTests, installFromDebian } from '../support/install.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { installIn } from './programs.ts';

await installForTests([servers]);
await installFromDebian('zstd', 'zstd');

const password = 'known';

function serverFor(t: TestContext) {
  // A kill would leave the script's server running, so this hook comes first.
  t.after(() => member.stop());
  const member = scriptedMember(t, loopbackHosts(1).join(), servers.user);
  const { host, folder } = member;
  const ask = sqlRunner(host, { timeoutMs: 60_000, signal: t.signal, password });
  async function start(script: string, args: string[] = [], variables = {}): Promise<void> {
    const login = { PASSWORD: password, MEMBERS_PASSWORD: password, PGPASSFILE: `${folder}/passwords` };
    await member.start(script, args, { ...login, PGHOST: folder, SETTINGS: '', ...variables });
    await until('it serves', () => ask('SELECT 1').catch(() => false), 60_000).catch(() =>
      assert.fail(member.output()),
    );
  }
  return { host, folder, ask, start };
}

test("PostgreSQL starts on a replica's backup that was extracted as documented", async (t) => {
  const [replica, primary, extracted] = [serverFor(t), serverFor(t), serverFor(t)];
  await primary.start(startScript, ['first']);
  await primary.ask('CREATE TABLE public.t AS SELECT generate_series(1, 1000) AS n');
  await replica.start(startScript, ['later'], { PRIMARY: primary.host });
  await until(
    'the clone has released its slot',
    async () => (await primary.ask('SELECT FROM pg_replication_slots')).length === 0,
  );
  const parts = await baseBackupOf(replica.host, { password, signal: t.signal }, replica.ask);
  const cluster = { kind: 'Postgres', namespace: 'shop', name: 'orders', uid: 'c' };
  const folder = 'postgres/shop/orders/c/20261217T030000-1';
  await take({
    job: {
      to: {},
      isEncrypted: false,
      engine: 'postgres',
      hosts: [replica.host],
      cluster,
      folder,
    },
    ...{
      store: folderStore(extracted.folder),
      cipher: undefined,
      copying: { smallest: {}, copy: async () => ({ version: '15', from: 'orders-2', parts }) },
      password,
      signal: t.signal,
    },
    now: () => new Date(),
    progress() {},
  });
  execFileSync('cp', ['deploy/examples/extract-backup.sh', extracted.folder]);
  execFileSync('chmod', ['-R', 'a+rX', extracted.folder]);
  await extracted.start(`set -e; ${programs}; cd /data
    sh extract-backup.sh ${folder} extracted
    rm extracted/base/standby.signal extracted/base/postgresql.auto.conf
    exec postgres -D extracted/base -h 0.0.0.0 -k /data -c hot_standby=off`);
  assert.deepEqual(
    await extracted.ask('INSERT INTO public.t VALUES (0); SELECT count(*)::int FROM public.t'),
    [{ count: 1001 }],
  );
});

test('a backup ends and frees its slot once it retains more WAL than the volume has room for', async (t) => {
  const { host, folder, ask, start } = serverFor(t);
  await start(startScript, ['first'], { SETTINGS: 'wal_keep_size = 0\n' });
  const fill = (name: string) =>
    ask(`CREATE TABLE public.${name} AS SELECT repeat('x', 1000) FROM generate_series(1, 30000)`);
  await fill('before');
  let [volume, checks] = [folder, 0];
  const onVolume: RunSql = (text) => {
    const walFolder = `${databaseFolder}/pg_wal/`;
    if (text.includes(walFolder)) checks++;
    return ask(text.replace(walFolder, volume));
  };
  // Unread, as with a slow destination.
  const [part] = await baseBackupOf(host, { password, signal: t.signal }, onVolume);
  await fill('during');
  const slots = async () => (await ask('SELECT FROM pg_replication_slots')).length;
  await until('it has passed a check', () => checks > 1, 60_000);
  assert.equal(await slots(), 1);
  // A file system without a free block.
  volume = '/proc';
  await until('the slot is dropped', async () => (await slots()) === 0, 60_000);
  await assert.rejects(buffer(part?.open() ?? assert.fail()), /would fill the volume/);
});

test('on PostgreSQL 18, exactly the tables whose UPDATE a publication would break are refused', async (t) => {
  const { folder, ask, start } = serverFor(t);
  // No stable release of Debian has this version.
  const lists = { '18.6': join(import.meta.dirname, 'postgres-18.6.sha256') };
  await installIn(folder, 'postgres', { lists, folders: () => ({ '/18': '.' }) }, '18.6');
  await start(startScript.replace(programs, 'PATH=/data/18/bin:$PATH'), ['first'], {
    SETTINGS: 'wal_level = logical\n',
  });
  const generated = 'twice int GENERATED ALWAYS AS (2 * n)';
  const tables = {
    full_stored: [`${generated} STORED`, 'FULL'],
    full_virtual: [`${generated} VIRTUAL`, 'FULL'],
    in_key: [`${generated} STORED PRIMARY KEY`, 'DEFAULT'],
    beside_key: [`${generated} STORED, PRIMARY KEY (n)`, 'DEFAULT'],
    full_plain: ['other int DEFAULT 1', 'FULL'],
  };
  for (const [name, [column, identity]] of Object.entries(tables))
    await ask(
      `CREATE TABLE public.${name} (n int, ${column}); ALTER TABLE public.${name} REPLICA IDENTITY ${identity}`,
    );
  const refused = await obstaclesIn({ run: (text) => ask(text) });
  await ask('CREATE PUBLICATION everything FOR ALL TABLES');
  const broken: string[] = [];
  for (const name of Object.keys(tables))
    await ask(`UPDATE public.${name} SET n = 1`).catch(() => broken.push(name));
  assert.deepEqual(broken, ['full_stored', 'full_virtual', 'in_key']);
  assert.deepEqual(
    refused.sort(),
    broken.map(
      (name) => `public.${name} has a generated column in its replica identity: use a key without one`,
    ),
  );
});
