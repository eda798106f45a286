import assert from 'node:assert/strict';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { createCa, yearFrom } from '../../libs/certificates/ca.ts';
import { backupDriver } from '../../libs/engines/zookeeper/backup/index.ts';
import { connectZookeeper } from '../../libs/engines/zookeeper/client/client.ts';
import { logIn } from '../../libs/engines/zookeeper/client/sasl.ts';
import { openSession, text, types } from '../../libs/engines/zookeeper/client/session.ts';
import { downloads } from '../../libs/engines/zookeeper/local-programs.ts';
import { ports, startScript } from '../../libs/engines/zookeeper/pod/start.ts';
import { listenerSettings } from '../../libs/engines/zookeeper/tls.ts';
import type { MemberTls } from '../../libs/sdk/plan.ts';
import { download, foldersOf, isDownloaded } from '../../services/cli/toolchain/downloads.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/** Logins and TLS at a real server, started by the members' script. */

const version = '3.9.6';
const passwords = { password: `a "b" \\ $\{c} é\n;`, members: '0123456789abcdef' };

async function installed(t: TestContext, tls?: MemberTls) {
  if (!isDownloaded('zookeeper', downloads, version))
    await download('zookeeper', downloads, version, () => {});
  const [host = ''] = loopbackHosts(1);
  const member = scriptedMember(t, host);
  for (const [target, source] of Object.entries(foldersOf('zookeeper', downloads, version)))
    cpSync(source, join(member.folder, target), { recursive: true });
  const script = startScript(listenerSettings(tls))
    .replaceAll(/\/(apache-zookeeper-|conf:|etc\/zookeeper-tls)/g, '/data/$1')
    .replace('getent ahosts "$host"', 'true');
  return { host, member, script };
}

test('spec.password locks out anonymous sessions and snapshots', { timeout: 600_000 }, async (t) => {
  const { host, member, script } = await installed(t);
  const server = connectZookeeper(host, t.signal, { passwords });
  async function start(variables: Record<string, string>): Promise<void> {
    const all = { SETTINGS: '', QUORATE_PASSWORD: passwords.password, MEMBERS_PASSWORD: passwords.members };
    await member.start(script, ['1', host, `server.1=${host}:2888:3888:participant`], {
      ...all,
      ...variables,
    });
    await until('it serves', () => server.look().catch(() => false), 120_000).catch(() =>
      assert.fail(member.output()),
    );
  }
  async function read(password?: string): Promise<void> {
    const session = await openSession(host, ports.client, t.signal);
    try {
      if (password !== undefined) await logIn(session, 'app', password);
      const { code } = await session.request(types.getChildren, Buffer.concat([text('/'), Buffer.alloc(1)]));
      if (code !== 0) throw new Error(`error ${code}`);
    } finally {
      session.close();
    }
  }
  async function strangersSnapshot(): Promise<number> {
    const url = `http://${host}:${ports.admin}/commands/snapshot?streaming=true`;
    const response = await fetch(url, { headers: { Authorization: 'digest any:body', Connection: 'close' } });
    await response.arrayBuffer();
    return response.status;
  }

  await start({ REQUIRES_PASSWORD: 'yes' });
  await read(passwords.password);
  await assert.rejects(read(), /error -124/);
  await assert.rejects(read('wrong'), /login as app/);

  for (const _ of ['first', 'again']) await server.protectRoot(true);
  assert.equal(await strangersSnapshot(), 403);
  const { parts } = await backupDriver.copy([host], { password: passwords.members, signal: t.signal });
  assert.match((await buffer(parts[0]?.open() ?? assert.fail())).toString(), /^ZKSN/);
  assert.equal(await server.reconfigure([`server.1=${host}:2888:3888`], 'ff'), 'the membership has changed');
  assert.ok(!member.output().includes(passwords.members));

  await start({});
  await read();
  await server.protectRoot(false);
  assert.equal(await strangersSnapshot(), 200);
});

test('the size of the data is read over TLS, by the IP of the pod', { timeout: 600_000 }, async (t) => {
  const files = { secret: 'db-tls', authority: 'ca.crt', certificate: 'tls.crt', key: 'tls.key' };
  const { host, member, script } = await installed(t, { members: { files, isOnly: true } } as MemberTls);
  const [name, ca] = ['db.shop.svc', await createCa('test', yearFrom(new Date()))];
  const { certificate, key } = await ca.issue({
    commonName: 'db',
    usages: ['server', 'client'],
    names: [name],
  });
  const folder = join(member.folder, 'etc/zookeeper-tls');
  mkdirSync(folder, { recursive: true });
  for (const [file, pem] of Object.entries({
    'ca.crt': ca.certificate,
    'tls.crt': certificate,
    'tls.key': key,
  }))
    writeFileSync(join(folder, file), pem);
  await member.start(script, ['1', host, `server.1=${host}:2888:3888:participant`], {
    SETTINGS: '',
    MEMBERS_PASSWORD: passwords.members,
  });
  const server = connectZookeeper(host, t.signal, { passwords, tls: { authority: ca.certificate, name } });
  await until('it serves', () => server.look().catch(() => false), 120_000).catch(() =>
    assert.fail(member.output()),
  );
  assert.ok(Number((await server.volume?.())?.usedBytes) > 0);
});
