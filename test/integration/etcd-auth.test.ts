import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { backupDriver } from '../../libs/engines/etcd/backup/index.ts';
import { connectEtcd, type EtcdClient } from '../../libs/engines/etcd/client/client.ts';
import { ownUser, says } from '../../libs/engines/etcd/client/login.ts';
import { dataIn, restoredIn } from '../../libs/engines/etcd/names.ts';
import { freshFolder } from '../support/command.ts';
import { startEtcdProcesses } from '../support/etcd.ts';
import { until } from '../support/wait.ts';

/** Authentication at real servers. */

const [root, own] = ['a "b" é', '0123456789abcdef'];
const refused = { code: 'ETCD_ASKS_FOR_USER' };

function clientOf(
  t: TestContext,
  endpoint: string,
  user?: string,
  password = '',
  tokens = new Map(),
): EtcdClient {
  const login = user === undefined ? undefined : { user, password, tokens, member: endpoint };
  const client = connectEtcd(endpoint, { timeoutMs: 20_000, login });
  t.after(() => client.close());
  return client;
}

async function startSecured(t: TestContext) {
  const cluster = await startEtcdProcesses({ count: 1 });
  t.after(() => cluster.stop());
  const [member = assert.fail()] = cluster.members;
  const tokens = new Map<string, string>();
  const quorate = clientOf(t, member.endpoint, ownUser, own, tokens);
  assert.equal(await quorate.admitsAnybody(), true);
  await quorate.enableAuthentication(root, own);
  return { cluster, member, quorate, tokens };
}

test('authentication is enabled, rotated and disabled', async (t) => {
  const { member, quorate } = await startSecured(t);
  const { endpoint } = member;
  assert.equal(await quorate.admitsAnybody(), false);
  await assert.rejects(clientOf(t, endpoint).put('key', 'value'), refused);
  await assert.rejects(clientOf(t, endpoint, 'root', 'wrong').get('key'), refused);
  await clientOf(t, endpoint, 'root', root).put('key', 'value');
  assert.equal(
    (await fetch(`http://${endpoint}/health?exclude=NOSPACE`)).status,
    200,
    'the probe needs no login',
  );

  await quorate.enableAuthentication('next', own);
  await assert.rejects(clientOf(t, endpoint, 'root', root).get('key'), refused);
  await member.stop();
  await member.restart({ user: ownUser, password: own, tokens: new Map(), member: '' });
  assert.equal(await clientOf(t, endpoint, 'root', 'next').get('key'), 'value');

  await until('it has reconnected', () => quorate.get('key').catch(() => false));
  for (const _ of ['first', 'again']) await quorate.disableAuthentication();
  assert.equal(await clientOf(t, endpoint).get('key'), 'value');
  assert.equal(await quorate.get('key'), 'value');
});

test('a learner joins a cluster with authentication, and reports its status', async (t) => {
  const { cluster, quorate, tokens } = await startSecured(t);
  let id = '';
  const joined = cluster.join(
    async (peerUrl) => {
      const added = await quorate.addMember([peerUrl], { learner: true });
      id = added.member.id;
      return added.members;
    },
    { user: ownUser, password: own, tokens, member: 'learner' },
  );
  // As in a reconcile, the voter is asked too.
  await until('the learner answers', () => Promise.race([joined, quorate.get('key').then(() => false)]));
  await until('it is promoted', () =>
    quorate.promoteMember(id).then(
      () => true,
      () => false,
    ),
  );
  // The leader answers before the member has applied its promotion.
  const anonymous = clientOf(t, (await joined).endpoint);
  await until('it is no learner', () =>
    anonymous.get('key').then(
      () => true,
      (error) => !says(error, 'rpc not supported for learner'),
    ),
  );
  await assert.rejects(anonymous.get('key'), refused);
});

async function restoredFrom(t: TestContext, snapshot: Buffer): ReturnType<typeof startEtcdProcesses> {
  const folder = freshFolder(t);
  writeFileSync(join(folder, 'snapshot.db'), snapshot);
  const tool = spawnSync('etcdutl', ['version']).status === 0 ? 'etcdutl' : 'etcdctl';
  const args = ['snapshot', 'restore', join(folder, 'snapshot.db'), `--data-dir=${restoredIn(folder)}`];
  execFileSync(tool, args, { stdio: 'ignore' });
  await backupDriver.settle?.(folder);
  const dir = join(folder, 'members');
  mkdirSync(dir);
  renameSync(dataIn(folder), join(dir, 'm1'));
  const restored = await startEtcdProcesses({ count: 1, dir });
  t.after(() => restored.stop());
  return restored;
}

test('a survivor that admits no login is backed up from its volume', async (t) => {
  const folder = freshFolder(t);
  const cluster = await startEtcdProcesses({ count: 2, dir: folder });
  t.after(() => cluster.stop());
  const [left = assert.fail(), lost = assert.fail()] = cluster.members;
  const quorate = clientOf(t, left.endpoint, ownUser, own);
  await quorate.enableAuthentication(root, own);
  await quorate.put('key', 'value');
  await lost.stop();
  symlinkSync(join(folder, 'm1'), dataIn(folder));
  const access = { password: own, signal: t.signal };
  await assert.rejects(async () => backupDriver.copyOf?.(left.endpoint, access));
  const { parts, version } =
    (await backupDriver.survivor?.copy(left.endpoint, folder, access)) ?? assert.fail();
  assert.match(version, /^3\.\d+\.0$/);
  const restored = await restoredFrom(t, await buffer(parts[0]?.open() ?? assert.fail()));
  assert.equal(await clientOf(t, restored.endpoints()[0] ?? '').get('key'), 'value');
  await Promise.all([cluster.stop(), restored.stop()]);
});

test('a restored snapshot has its keys, and takes new passwords', async (t) => {
  const { member, quorate } = await startSecured(t);
  await quorate.put('key', 'authEnabled\u0001');
  await assert.rejects(backupDriver.copy([member.endpoint], { signal: t.signal }), /user name is empty/);
  const { parts, counts } = await backupDriver.copy([member.endpoint], { password: own, signal: t.signal });
  const snapshot = await buffer(parts[0]?.open() ?? assert.fail());
  assert.deepEqual(await counts?.(), { keys: 1 });

  const restored = await restoredFrom(t, snapshot);
  const [endpoint = ''] = restored.endpoints();
  await clientOf(t, endpoint, ownUser, 'new own').enableAuthentication('new root', 'new own');
  assert.equal(await clientOf(t, endpoint, 'root', 'new root').get('key'), 'authEnabled\u0001');
  await assert.rejects(clientOf(t, endpoint, ownUser, own).get('key'), refused);
  await restored.stop();
});
