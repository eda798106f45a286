import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { backupDriver } from '../../libs/engines/etcd/backup/index.ts';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { contentsDriver } from '../../libs/engines/etcd/contents.ts';
import { dataIn, restoredIn, snapshotName } from '../../libs/engines/etcd/names.ts';
import { folders, jobVariable } from '../../libs/members/backup/job.ts';
import type { OpenBackup } from '../../libs/reconciler/backup.ts';
import { compareWithSource } from '../../services/backup/comparisons.ts';
import { sourceAccess } from '../../services/backup/environment.ts';
import { startEtcdProcesses } from '../support/etcd.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { allBytes, assertEqual, assertNoticed, differences, numbers, saveIn } from './copying.ts';

const etcdctl =
  (endpoint: string) =>
  async (words: string, input: Buffer | string = '') =>
    String(
      execFileSync('etcdctl', ['--endpoints', endpoint, ...words.split(' ')], {
        input,
        stdio: 'pipe',
        maxBuffer: 1 << 24,
      }),
    );

async function startFrom(t: TestContext, host: string, backup: OpenBackup): Promise<void> {
  const member = scriptedMember(t, host);
  await saveIn(member.folder, backup);
  await etcdctl(`${host}:2379`)(
    `snapshot restore ${member.folder}/backup/${snapshotName} --data-dir ${restoredIn(member.folder)}`,
  );
  await backupDriver.settle?.(member.folder);
  execFileSync('chmod', ['-R', 'a+rwX', member.folder]);
  const urls = ['--listen-client-urls', '--advertise-client-urls'].map(
    (flag) => `${flag}=http://${host}:2379`,
  );
  await member.start(
    'exec etcd "$@"',
    ['--data-dir', dataIn(member.folder), `--listen-peer-urls=http://${host}:2380`, ...urls],
    {},
  );
}

test('keys, leases, users and roles are restored and compared', async (t) => {
  const cluster = await startEtcdProcesses({ count: 3 });
  t.after(() => cluster.stop());
  const [[first = ''], [host = '']] = [cluster.endpoints(), loopbackHosts(1)];
  const [old, fresh] = [etcdctl(first), etcdctl(`${host}:2379`)];
  const client = connectEtcd(first, { timeoutMs: 30_000 });
  t.after(() => client.close());
  for (const key of ['\0', 'é', ...numbers(100)]) await client.put(String(key), '');
  await old('put bytes', Buffer.alloc(1_000_000, allBytes));
  const [, lease] = (await old('lease grant 9000')).split(' ');
  for (const words of [
    `put leased 1 --lease ${lease}`,
    'user add ann:secret',
    'role add reader',
    'role grant-permission reader read a z',
    'user grant-role ann reader',
  ])
    await old(words);
  const dump = async (at: typeof old) => [
    JSON.parse(await at('get --prefix  -w json')).kvs,
    await at('user get ann --detail'),
  ];
  const expected = await dump(old);
  await client.enableAuthentication('of root', 'of members');

  const access = { password: 'of members', signal: t.signal };
  await startFrom(t, host, await backupDriver.copy(cluster.endpoints(), access));
  assert.deepEqual(await until('it serves', () => dump(fresh).catch(() => false)), expected);

  const route = async (endpoint: string) => ({
    host: endpoint.split(':')[0] ?? '',
    port: Number(endpoint.split(':')[1]),
  });
  const foreign = { port: (await route(first)).port, username: 'root' };
  const source = await contentsDriver.open([(await route(first)).host], {
    foreign,
    password: 'of root',
    signal: t.signal,
  });
  const copy = await contentsDriver.open([host], { signal: t.signal });
  await fresh(`lease revoke ${lease}`);
  await assertEqual(source, copy);
  const [set = []] = (await contentsDriver.replicaSets?.(cluster.endpoints(), { ...access, route })) ?? [];
  assert.equal(set.length, 3);
  for (const each of set) await assertEqual(source, await contentsDriver.open([each], { ...access, route }));
  await assertNoticed(source, copy, 'the key space', {
    change: () => fresh('put 99 changed'),
    add: () => fresh('put ü extra'),
    remove: () => fresh('del 10 12'),
  });
  await fresh('role grant-permission reader readwrite a z');
  assert.partialDeepStrictEqual(await differences(source, copy), ['role reader is different in the copy']);
});

test('an etcd with its own authentication is copied once, keeps it, and is compared', async (t) => {
  const cluster = await startEtcdProcesses({ count: 1 });
  t.after(() => cluster.stop());
  const [[endpoint = ''], [host = '']] = [cluster.endpoints(), loopbackHosts(1)];
  const [old, fresh] = [etcdctl(endpoint), etcdctl(`${host}:2379`)];
  for (const words of [
    'put a 1',
    'user add root:secret',
    'user add mover:moves',
    'role add root',
    'user grant-role root root',
    'user grant-role mover root',
    'auth enable',
  ])
    await old(words);
  // What the pods get.
  const source = { host: endpoint.split(':')[0] ?? '', port: Number(endpoint.split(':')[1]), tls: false };
  const { folder } = scriptedMember(t, host);
  Object.assign(folders, { source: `${folder}/source`, password: `${folder}/password` });
  for (const each of [folders.source, folders.password]) mkdirSync(each);
  writeFileSync(`${folders.source}/username`, 'mover');
  writeFileSync(`${folders.source}/password`, 'moves');
  process.env[jobVariable] = JSON.stringify({ engine: 'etcd', hosts: [host], port: 2379, source });

  await startFrom(t, host, await backupDriver.copy([source.host], sourceAccess(source, t.signal)));
  await until('it serves', () => fresh('--user root:secret get a').catch(() => false));
  await assert.rejects(fresh('get a'), /user name is empty/);
  assert.equal((await compareWithSource(t.signal)).checked, '1 object, 1 compared by checksum');
  await fresh('--user root:secret put a 2');
  await assert.rejects(compareWithSource(t.signal), /the key space has other contents/);
});
