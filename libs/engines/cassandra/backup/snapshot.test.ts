import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { until } from '../../../../test/support/wait.ts';
import { int } from '../client/session.ts';
import { ports } from '../pod/start.ts';
import { agent, leaseSeconds } from './agent.ts';
import { askAgent } from './agent-client.ts';
import { snapshotOf } from './snapshot.ts';

/** Runs the real agent with scripts in place of Cassandra's tools. The end-to-end tests use real members. */

/** A loopback address that no sandbox pod uses. */
const host = '127.94.2.4';
const password = 'of members';
/** Larger than the socket buffers, so that the agent stays mid-transfer. */
const rows = randomBytes(24 << 20);

type Rows = (string | Buffer)[][];
const withLength = (value: string | Buffer) => Buffer.concat([int(value.length), Buffer.from(value)]);

/** A fake Cassandra that picks its response by the first matching text in a statement. */
async function openServer(t: TestContext, answers: Record<string, () => Rows>): Promise<void> {
  const server = createServer((socket) => {
    let left = Buffer.alloc(0);
    socket.on('error', () => undefined);
    socket.on('data', (block: Buffer) => {
      left = Buffer.concat([left, block]);
      while (left.length >= 9 && left.length >= 9 + left.readInt32BE(5)) {
        const request = left.subarray(0, 9 + left.readInt32BE(5));
        const found = Object.entries(answers).find(([words]) => request.includes(words))?.[1]() ?? [];
        const counts = [2, 4, found[0]?.length ?? 1, found.length].map(int);
        const reply = Buffer.concat([...counts, ...found.flat().map(withLength)]);
        socket.write(Buffer.concat([Buffer.from([132, 0, ...request.subarray(2, 4), 8]), withLength(reply)]));
        left = left.subarray(request.length);
      }
    });
  });
  await once(server.listen(ports.client, host), 'listening');
  t.after(() => new Promise((closed) => server.close(closed)));
}

async function openMember(t: TestContext, answers: Record<string, () => Rows> = {}, program = agent) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-cassandra-'));
  const write = (folder: string, name: string, content: string | Buffer) => {
    mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, folder, name), content, { mode: 0o755 });
  };
  const orders = 'data/system_shop/orders-0a1b';
  write(orders, 'nb-1-big-Data.db', rows);
  write(orders, 'nb-1-big-Index.db', 'index');
  write('data/system_shop/view-0a1c', 'nb-1-big-Data.db', 'made anew');
  write('data/system_shop/empty-0a1d', 'manifest.json', '{}');
  const take = 'mkdir -p $each/snapshots/$3; ln $each/*.* $each/snapshots/$3';
  const nodetool = `for each in data/*/*; do if [ $1 = snapshot ]; then ${take}; else rm -r $each/snapshots/$3; fi; done`;
  write('bin', 'nodetool', `#!/bin/sh\n${nodetool}\n`);
  write('bin', 'sstableloader', '#!/bin/sh\ncp -r loading loaded; ls loading/*/*\n');
  const compound = Buffer.concat([int(1), withLength('compound')]);
  await openServer(t, {
    'FROM system.local': () => [['id', 'schema', '5.0.9']],
    'FROM system_schema.tables': () => [
      ['system_auth', 'roles', compound],
      // A user keyspace may start with `system`.
      ...['orders', 'empty'].map((name) => ['system_shop', name, compound]),
    ],
    ...answers,
  });
  const access = { password, signal: t.signal };
  let running: ChildProcess;
  async function start() {
    const env = { PATH: `${root}/bin:${process.env['PATH']}`, POD_IP: host, MEMBERS_PASSWORD: password };
    running = spawn('python3', ['-c', program, `${ports.snapshots}`, ''], {
      cwd: root,
      env,
      stdio: 'ignore',
    });
    await until('the agent listens', () =>
      askAgent(host, access, { do: 'keep', tag: 'none' }).catch(() => false),
    );
  }
  const kill = () => running.kill('SIGKILL') && once(running, 'close');
  t.after(async () => {
    await kill();
    rmSync(root, { recursive: true, force: true });
  });
  await start();
  const snapshots = () =>
    existsSync(join(root, orders, 'snapshots')) ? readdirSync(join(root, orders, 'snapshots')) : [];
  return { root, access, write, start, kill, snapshots };
}

test('a snapshot download resumes after its member is killed; the snapshot is then deleted, and loads unchanged', async (t) => {
  const { root, access, start, kill, snapshots } = await openMember(t);
  const { parts, counts } = await snapshotOf([host], access);
  assert.deepEqual(
    parts.map(({ name }) => name),
    ['schema.json', 'system_shop.orders.127.tar'],
  );
  assert.deepEqual(await counts?.(), { tables: 2 });
  const part = parts[1] ?? assert.fail();
  const content = part.open();
  await once(content, 'readable');
  await kill();
  await start();
  assert.equal(snapshots().length, 1);
  const archive = await buffer(content);
  assert.equal(archive.length, part.expectedBytes);
  assert.deepEqual(snapshots(), []);

  const user = { name: 'loader', password: 'its own' };
  await askAgent(host, access, { do: 'load', table: 'shop.orders', user }, Readable.from([archive]));
  assert.ok(readFileSync(join(root, 'loaded/shop/orders/nb-1-big-Data.db')).equals(rows));
  assert.equal(readFileSync(join(root, 'loaded/shop/orders/nb-1-big-Index.db'), 'utf8'), 'index');
  assert.ok(!existsSync(join(root, 'loading')));
});

test('the agent rejects wrong passwords and paths, and reports tool failures', async (t) => {
  const { access, write } = await openMember(t);
  const take = { do: 'take' as const, tag: 'quorate-1', keyspaces: ['shop'] };
  await assert.rejects(askAgent(host, { ...access, password: 'a guess' }, take), /not the password/);
  await assert.rejects(askAgent(host, access, { do: 'read', tag: '..', table: 'a.b', offset: 0 }), /no name/);
  const load = { do: 'load' as const, table: '/etc.b', user: { name: '', password: '' } };
  await assert.rejects(askAgent(host, access, load, Readable.from([rows])), /no name/);
  // sstableloader skips files that it cannot read.
  write('bin', 'sstableloader', '#!/bin/sh\necho Streaming relevant part of\n');
  const [, part] = (await snapshotOf([host], access)).parts;
  const archive = Readable.from([await buffer(part?.open() ?? assert.fail())]);
  await assert.rejects(askAgent(host, access, { ...load, table: 'a.b' }, archive), /left out files of a.b/);
  write('bin', 'nodetool', '#!/bin/sh\n');
  await assert.rejects(snapshotOf([host], access), /its snapshot lacks system_shop.orders/);
  write('bin', 'nodetool', '#!/bin/sh\necho No space left on device; exit 2\n');
  await assert.rejects(askAgent(host, access, take), /nodetool has failed: No space left/);
});

test('a snapshot is deleted when its lease expires', async (t) => {
  const hasty = agent.replace(`> ${leaseSeconds}:`, '> 1:').replace('sleep(10)', 'sleep(0.1)');
  const { root, access, snapshots } = await openMember(t, {}, hasty);
  for (const tag of ['by-hand', 'quorate-1'])
    await askAgent(host, access, { do: 'take', tag, keyspaces: [] });
  await until(`only the manual snapshot is left in ${root}`, () => snapshots().join() === 'by-hand');
});

test('a snapshot is deleted once the files that only it retains are larger than the free space', async (t) => {
  // The volume has less room than one SSTable.
  const crowded = agent.replace("shutil.disk_usage('data').free", '100').replace('sleep(10)', 'sleep(0.1)');
  const { root, access, snapshots } = await openMember(t, {}, crowded);
  const [, part] = (await snapshotOf([host], access)).parts;
  await askAgent(host, access, { do: 'take', tag: 'quorate-witness', keyspaces: [] });
  const orders = join(root, 'data/system_shop/orders-0a1b');
  // Only the witness has a file that compaction has deleted.
  writeFileSync(join(orders, 'snapshots/quorate-witness/nb-0-big-Data.db'), rows);
  await until('only the witness is deleted', () => snapshots().length === 1);
  assert.notEqual(snapshots()[0], 'quorate-witness');
  rmSync(join(orders, 'nb-1-big-Data.db'));
  await until('the snapshot is deleted', () => snapshots().length === 0);
  await assert.rejects(buffer(part?.open() ?? assert.fail()), /would fill the volume/);
});

test('a backup fails while a member is down', async (t) => {
  const { access } = await openMember(t, {
    'FROM system.peers_v2': () => [['other', 'schema', '5.0.9', 'tokens', '1']],
  });
  await assert.rejects(snapshotOf([host], access), /1 of 2 members are ready/);
});

test('a backup fails if the schema changes, because the SSTables must match it', async (t) => {
  let asked = 0;
  const { access } = await openMember(t, { 'FROM system.local': () => [['id', `${++asked}`, '5.0.9']] });
  await assert.rejects(snapshotOf([host], access), /changed during the snapshot/);
});
