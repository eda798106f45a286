import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { backupDriver } from '../../libs/engines/zookeeper/backup/index.ts';
import { connectZookeeper, openAsSuper } from '../../libs/engines/zookeeper/client/client.ts';
import { int, type Session, text, types } from '../../libs/engines/zookeeper/client/session.ts';
import { contentsDriver } from '../../libs/engines/zookeeper/contents.ts';
import { downloads } from '../../libs/engines/zookeeper/local-programs.ts';
import { startScript } from '../../libs/engines/zookeeper/pod/start.ts';
import { listenerSettings } from '../../libs/engines/zookeeper/tls.ts';
import type { OpenBackup } from '../../libs/reconciler/backup.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { allBytes, assertEqual, assertNoticed, differences, numbers, routedTo, saveIn } from './copying.ts';
import { installIn } from './programs.ts';

const [setData, createContainer] = [5, 19];
const modes = { persistent: 0, ephemeral: 1, sequential: 2, container: 4 };

const acl = (scheme = 'world', id = 'anyone'): Buffer =>
  Buffer.concat([int(1), int(31), text(scheme), text(id)]);

async function send(session: Session, type: number, path: string, ...rest: Buffer[]): Promise<void> {
  assert.equal((await session.request(type, Buffer.concat([text(path), ...rest]))).code, 0, path);
}

const create = (session: Session, path: string, data: Buffer | string | null, mode = 0, who = acl()) =>
  send(session, mode === modes.container ? createContainer : types.create, path, text(data), who, int(mode));

async function serve(t: TestContext, host: string, password: string, backup?: OpenBackup) {
  const { folder, start } = scriptedMember(t, host);
  await installIn(folder, 'zookeeper', downloads, '3.9.6');
  if (backup) await saveIn(folder, backup).then(() => backupDriver.settle?.(folder));
  execFileSync('chmod', ['-R', 'a+rwX', folder]);
  const script = startScript(listenerSettings(undefined))
    .replaceAll(/\/(apache-zookeeper-|conf:)/g, '/data/$1')
    .replace('getent ahosts "$host"', 'true');
  await start(script, ['1', host, `server.1=${host}:2888:3888:participant`], {
    SETTINGS: '',
    QUORATE_PASSWORD: password,
    MEMBERS_PASSWORD: password,
  });
  await until(
    'it serves',
    () =>
      connectZookeeper(host, t.signal)
        .look()
        .catch(() => false),
    180_000,
  );
  const judge = [
    '-cp',
    globSync(`${folder}/**/*.jar`).join(':'),
    join(import.meta.dirname, 'ZookeeperDump.java'),
  ];
  return {
    access: { password, signal: t.signal },
    open: () => openAsSuper(host, { password }, t.signal),
    dump: () =>
      String(execFileSync('java', [...judge, host, password, '/app'], { maxBuffer: 1 << 26 })).match(
        /^\/app.*/gm,
      ),
  };
}

test('every kind of znode is restored and compared', async (t) => {
  const [from = '', to = ''] = loopbackHosts(2);
  const old = await serve(t, from, 'old');
  const writer = await old.open();
  for (const path of ['/app', '/app/a', '/app/a-b', '/app/é']) await create(writer, path, '');
  await create(writer, '/app/null', null);
  await create(
    writer,
    '/app/bytes',
    Buffer.alloc(500_000, allBytes),
    modes.persistent,
    acl('digest', 'ann:aGFzaA=='),
  );
  for (const n of numbers(50)) await create(writer, '/app/a/n', String(n), modes.sequential);
  await create(writer, '/locks', '', modes.container);
  await create(writer, '/locks/held', 'by one', modes.ephemeral);

  const fresh = await serve(t, to, 'fresh', await backupDriver.copy([from], old.access));
  assert.deepEqual(fresh.dump(), old.dump() ?? assert.fail());
  const source = await contentsDriver.open([from], old.access);
  const copy = await contentsDriver.open(['localhost'], { ...fresh.access, route: routedTo(to) });
  const session = await fresh.open();
  // The server does the same within a minute or two.
  for (const path of ['/locks/held', '/locks'])
    await session.request(types.delete, Buffer.concat([text(path), int(-1)]));
  await assertEqual(source, copy);
  assert.deepEqual(await contentsDriver.replicaSets?.([from, from], old.access), [[from]]);
  await send(session, types.setAcl, '/app/a', acl('ip', '127.0.0.1'), int(-1));
  assert.equal((await differences(source, copy)).length, 1);
  await send(session, types.setAcl, '/app/a', acl(), int(-1));
  await assertNoticed(source, copy, 'the tree of znodes', {
    change: () => send(session, setData, '/app/null', text(''), int(-1)),
    add: () => create(session, '/extra', ''),
    remove: () => Promise.all(['/extra', '/app/é'].map((path) => send(session, types.delete, path, int(-1)))),
  });
});
