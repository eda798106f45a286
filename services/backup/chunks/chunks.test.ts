import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createCipheriv } from 'node:crypto';
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { type TestContext, test } from 'node:test';
import { generateX25519Identity } from 'age-encryption';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { BackupJob } from '../../../libs/members/backup/job.ts';
import { changeName, endOfArchive, headerOf, paddingOf } from '../../../libs/members/backup/tar.ts';
import { folderStore } from '../../../libs/store/folder.ts';
import type { Store } from '../../../libs/store/store.ts';
import { installFromDebian } from '../../../test/support/install.ts';
import { cipherOf } from '../cipher.ts';
import { fetchBackup } from '../fetch.ts';
import { findNewest } from '../find.ts';
import { verifyBackup } from '../read.ts';
import type { Cipher } from '../read-object.ts';
import { take } from '../take.ts';
import { untar } from '../untar.ts';
import { takeLease } from './lease.ts';

const home = 'shop/ns/orders/c';

/** The same for each seed. It compresses to about half. */
const rows = (seed: number, mib: number): Buffer =>
  Buffer.from(
    createCipheriv('aes-128-ctr', Buffer.alloc(16, seed), Buffer.alloc(16))
      .update(Buffer.alloc(mib << 19))
      .toString('hex'),
  );

/** Every page changes a little, as after updates all over a table. */
function updated(data: Buffer, mark: string): Buffer {
  const copy = Buffer.from(data);
  for (let at = 4000; at < copy.length; at += 8192) copy.write(mark, at);
  return copy;
}

const tarOf = (files: Record<string, Buffer>): Buffer =>
  Buffer.concat([
    ...Object.entries(files).flatMap(([name, data]) => [
      headerOf(name, data.length),
      data,
      paddingOf(data.length),
    ]),
    endOfArchive(),
  ]);

function destination(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-chunks-'));
  t.after(() => rmSync(root, { recursive: true }));
  const store = folderStore(root);
  const { signal } = t;
  let day = 10;
  type Options = Partial<BackupJob> & { store?: Store; cipher?: Cipher };
  async function backUp(name: string, content: Buffer | AsyncIterable<Buffer>, options: Options = {}) {
    const { store: used = store, cipher, ...more } = options;
    const job: BackupJob = {
      ...{ to: {}, isEncrypted: cipher !== undefined, engine: 'shop', hosts: ['orders-1'], ...more },
      cluster: { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' },
      folder: `${home}/202612${day++}T030000-1`,
    };
    const open = () => Readable.from(content, { objectMode: false });
    const parts = [{ name, open, ...(name.endsWith('.tar') && { isTar: true as const }) }];
    const copying = { smallest: {}, copy: async () => ({ version: '1', from: 'orders-1', parts }) };
    const place = { job, store: used, cipher, signal };
    const {
      storedBytes = 0,
      trouble,
      damage,
    } = await take({
      ...place,
      copying,
      now: () => new Date(),
      progress() {},
    });
    async function restored(file: string): Promise<Buffer> {
      const dataFolder = mkdtempSync(join(root, 'member-'));
      await fetchBackup({ ...place, store, job: { ...job, dataFolder, share: { index: 0, of: 1 } } });
      return readFileSync(join(dataFolder, 'backup', file));
    }
    return {
      storedBytes,
      trouble,
      damage,
      restored,
      folder: job.folder,
      verify: (by = cipher) => verifyBackup({ ...place, store, cipher: by }),
    };
  }
  return { root, store, backUp, chunks: () => globSync(join(root, `${home}.chunks/*/*.zst`)).sort() };
}

test('a second backup stores little more than what changed, also if every page did, and needs no Quorate', async (t) => {
  const { root, backUp } = destination(t);
  const [table, other, long] = [rows(1, 10), rows(2, 2), `base/${'long'.repeat(40)}`];
  const first = await backUp('data.tar', tarOf({ table, other, [long]: Buffer.from('small') }));
  assert.ok(first.storedBytes < 0.6 * (table.length + other.length));
  const next = updated(table, 'changed');
  const changes = {
    [changeName('other', 2)]: Buffer.from('!!'),
    [changeName('log/new', 5)]: Buffer.alloc(0),
  };
  // Another member lists its files in another order.
  const second = await backUp(
    'data.tar',
    tarOf({ [long]: Buffer.from('small'), other, table: next, ...changes }),
  );
  assert.ok(second.storedBytes < first.storedBytes / 50, `${second.storedBytes} after ${first.storedBytes}`);
  assert.ok((await first.restored('data/table')).equals(table));
  await installFromDebian('zstd', 'zstd');
  const script = join(import.meta.dirname, '../../../deploy/examples/extract-backup.sh');
  execFileSync('sh', [script, join(root, second.folder), join(root, 'out')]);
  const wanted = {
    table: next,
    other: Buffer.from(other).fill('!', 2, 4),
    'log/new': Buffer.alloc(5),
    [long]: Buffer.from('small'),
  };
  for (const [file, data] of Object.entries(wanted)) {
    assert.ok((await second.restored(`data/${file}`)).equals(data), file);
    assert.ok(readFileSync(join(root, 'out/data', file)).equals(data), file);
  }
});

test('a row inserted at the start of a dump does not make the next backup a full one', async (t) => {
  const { backUp } = destination(t);
  const dump = rows(3, 20);
  const first = await backUp('all.sql', dump);
  const next = Buffer.concat([Buffer.from('a new row'), updated(dump, 'changed')]);
  const second = await backUp('all.sql', next);
  assert.ok(second.storedBytes < first.storedBytes / 10, `${second.storedBytes} after ${first.storedBytes}`);
  assert.ok((await second.restored('all.sql')).equals(next));
});

test('retention keeps all that a kept backup needs, and nothing else', async (t) => {
  const { backUp, chunks } = destination(t);
  const permanent = await backUp('other', Buffer.from('for ever'));
  const counts: number[] = [];
  let before = permanent;
  for (let day = 0; day < 10; day++) {
    const data = updated(rows(5, 1).subarray(0, 400_000), `day ${day}`);
    const latest = await backUp('data', data, { keep: 2 });
    assert.equal(latest.trouble, undefined);
    assert.ok((await latest.restored('data')).equals(data));
    await before.verify();
    before = latest;
    counts.push(chunks().length);
  }
  await permanent.verify();
  // After six patches the chunk is stored anew, and the old ones go with the last backup that needs them.
  assert.deepEqual(counts, [2, 3, 4, 5, 6, 7, 8, 9, 3, 4]);
});

test('an attempt resumes where a lost one ended, and outlasts a cut connection', async (t) => {
  const { store, backUp, chunks } = destination(t);
  const archive = tarOf({ table: rows(6, 10) });
  async function* lost() {
    yield archive.subarray(0, 9 << 20);
    throw new Error('the member is gone');
  }
  await assert.rejects(backUp('data.tar', lost()), /the member is gone/);
  assert.equal(chunks().length, 2);
  const written: string[] = [];
  const cutting: Store = {
    ...store,
    async write(name, source, signal) {
      if (name.endsWith('.zst') && written.push(name) === 1)
        throw new QuorateError('STORE_UNREACHABLE', 'cut');
      await store.write(name, source, signal);
    },
  };
  await (await backUp('data.tar', archive, { store: cutting })).verify();
  assert.deepEqual([written.length, new Set(written).size, chunks().length], [3, 2, 4]);
});

test('equal chunks do not overwrite an object while it is verified', async (t) => {
  const { store, backUp } = destination(t);
  const journal = Buffer.alloc(16 << 20);
  const [unverified, overwritten] = [new Set<string>(), [] as string[]];
  const watching: Store = {
    ...store,
    write(name, source, signal) {
      if (unverified.has(name)) overwritten.push(name);
      if (name.endsWith('.zst')) unverified.add(name);
      return store.write(name, source, signal);
    },
    async read(name, signal) {
      const content = await store.read(name, signal);
      unverified.delete(name);
      return content;
    },
  };
  const { restored } = await backUp('data.tar', tarOf({ journal }), { store: watching });
  assert.deepEqual(overwritten, []);
  assert.ok((await restored('data/journal')).equals(journal));
});

test('a backup replaces the chunks of earlier ones that are damaged or gone', async (t) => {
  const { backUp, chunks } = destination(t);
  const archive = tarOf({ one: rows(7, 1), two: rows(8, 1) });
  const first = await backUp('data.tar', archive);
  const [damaged = '', gone = ''] = chunks();
  writeFileSync(damaged, 'not zstd');
  await assert.rejects(first.verify(), { code: 'BACKUP_DAMAGED' });
  rmSync(gone);
  await (await backUp('data.tar', archive)).verify();
  await first.verify();
});

test('a backup that meets a damaged chunk names the backups that it cannot repair, until they are gone', async (t) => {
  const { root, backUp, chunks } = destination(t);
  const first = await backUp('a', rows(7, 1).subarray(0, 1 << 18));
  const [base = ''] = chunks();
  const next = updated(rows(7, 1).subarray(0, 1 << 18), 'changed');
  const patched = await backUp('a', next);
  assert.deepEqual(
    [patched.damage, chunks().filter((name) => /-\w+\.zst$/.test(name)).length],
    [undefined, 1],
  );
  const bytes = readFileSync(base);
  writeFileSync(base, bytes.with(50_000, (bytes[50_000] ?? 0) ^ 1));
  await installFromDebian('zstd', 'zstd');
  const extract = ({ folder }: typeof first, into: string) =>
    execFileSync('sh', ['deploy/examples/extract-backup.sh', join(root, folder), join(root, into)], {
      stdio: 'pipe',
    });
  assert.throws(() => extract(first, 'broken'), /damaged|corrupt/i);
  for (const _again of [1, 2])
    assert.match((await backUp('a', next)).damage ?? '', /^20261210T030000-1 cannot be restored/);
  await patched.verify();
  extract(patched, 'repaired');
  rmSync(join(root, first.folder), { recursive: true });
  assert.equal((await backUp('a', next)).damage, '');
});

test('after a rotation, the old key still restores its backups, and a scrub says when it is gone', async (t) => {
  const { backUp } = destination(t);
  const [old, fresh] = [await generateX25519Identity(), await generateX25519Identity()];
  const [both, onlyNew] = [
    cipherOf({ key: `${fresh}\r\n# created: 2026\r\n${old}\r\n` }),
    cipherOf({ key: fresh }),
  ];
  const first = await backUp('a', rows(1, 1), { cipher: cipherOf({ key: old }) });
  const second = await backUp('a', rows(1, 1), { cipher: both, scrub: 'weekly' });
  await Promise.all([first.verify(both), second.verify(onlyNew)]);
  const notDue = await backUp('a', rows(1, 1), { cipher: onlyNew, scrub: 'weekly' });
  assert.deepEqual([second.damage, notDue.damage], ['', undefined]);
  const { damage = '' } = await backUp('a', rows(1, 1), { cipher: onlyNew, scrub: 'daily' });
  assert.match(damage, /^20261210T030000-1 cannot be restored: .*another key/);
});

test('a bucket that expires objects gets full backups, unless the spec insists', async (t) => {
  const { store, backUp, chunks } = destination(t);
  const expiring = { ...store, mayExpire: async () => true };
  await (await backUp('a', rows(1, 1), { store: expiring })).verify();
  assert.deepEqual(chunks(), []);
  await backUp('a', rows(1, 1), { store: expiring, isIncremental: true });
  assert.notDeepEqual(chunks(), []);
});

test('at a full destination, a lowered keep makes room, and the last backup stays', async (t) => {
  const { store, backUp, chunks } = destination(t);
  const holding = (most: number): Store => ({
    ...store,
    write: (name, ...rest) =>
      name.endsWith('.zst') && chunks().length >= most
        ? Promise.reject(new QuorateError('STORE_FULL', 'ENOSPC'))
        : store.write(name, ...rest),
  });
  for (const text of 'abc') await backUp('a', Buffer.from(text), { keep: 3 });
  await assert.rejects(backUp('a', Buffer.from('d'), { keep: 3, store: holding(3) }), { code: 'STORE_FULL' });
  const last = await backUp('a', Buffer.from('d'), { keep: 2, store: holding(3) });
  await assert.rejects(backUp('a', Buffer.from('e'), { keep: '1h', store: holding(1) }), {
    deleted: [`${home}/20261212T030000-1`],
  });
  await last.verify();
});

test('nothing is pruned while another backup runs, or a manifest cannot be read', async (t) => {
  const { root, store, backUp, chunks } = destination(t);
  const permanent = await backUp('a', Buffer.from('permanent'));
  await backUp('a', Buffer.from('one'), { keep: 1 });
  const running = await takeLease({ store, folder: `${home}.chunks`, signal: t.signal }, 'backup');
  await backUp('a', Buffer.from('two'), { keep: 1 });
  assert.equal(chunks().length, 3);
  await running.release();
  const path = join(root, permanent.folder, 'manifest.json');
  const manifest = readFileSync(path);
  writeFileSync(path, '{"format":4}');
  assert.match((await backUp('a', Buffer.from('two'), { keep: 1 })).trouble ?? '', /has format 4/);
  assert.equal(chunks().length, 3);
  writeFileSync(path, manifest);
  await backUp('a', Buffer.from('two'), { keep: 1 });
  assert.equal(chunks().length, 2);
  await permanent.verify();
});

test('a backup waits for pruning, but not for the lease of a pod that was killed long ago', async (t) => {
  const { store, backUp } = destination(t);
  const place = { store, folder: `${home}.chunks`, signal: t.signal };
  await store.write(
    `${place.folder}/leases/prune-20200101T000000-dead`,
    Readable.from([Buffer.from('x')]),
    t.signal,
  );
  const pruning = await takeLease(place, 'prune');
  let isPruning = true;
  const watched: Store = {
    ...store,
    async list(folder, signal) {
      const found = await store.list(folder, signal);
      if (folder.includes('prune-') && isPruning)
        setImmediate(() => {
          isPruning = false;
          void pruning.release();
        });
      return found;
    },
    read: (...asked) => (isPruning ? assert.fail('it relied on a chunk') : store.read(...asked)),
  };
  await (await backUp('a', Buffer.from('one'), { store: watched })).verify();
  assert.deepEqual(await store.list(`${place.folder}/leases`, t.signal), []);
});

test('backups with different keys share nothing, and a full one has all in its own directory', async (t) => {
  const { root, backUp, chunks } = destination(t);
  const [one, other] = [
    cipherOf({ key: await generateX25519Identity() }),
    cipherOf({ key: await generateX25519Identity() }),
  ];
  const data = rows(9, 1).subarray(0, 400_000);
  const backups = [
    await backUp('a', data, { cipher: one }),
    await backUp('a', updated(data, 'x'), { cipher: one }),
  ];
  backups.push(await backUp('a', data, { cipher: other }), await backUp('a', data));
  assert.deepEqual(
    backups.map(({ storedBytes }) => storedBytes > 100_000),
    [true, false, true, true],
  );
  for (const { verify } of backups) await verify();
  const full = await backUp('a', data, { isFull: true });
  for (const chunk of chunks()) rmSync(chunk);
  assert.ok((await full.restored('a')).equals(data));
  rmSync(join(root, `${home}.chunks`), { recursive: true });
  await backUp('a', data, { isFull: true, keep: 1 }).then(() => backUp('a', data, { isFull: true, keep: 1 }));
  assert.equal(globSync(join(root, home, '**/*.zst')).length, 2);
});

test('credentials that may not list get full backups', async (t) => {
  const { store, backUp, chunks } = destination(t);
  const refuse = () => Promise.reject(new QuorateError('STORE_REFUSED', 'AccessDenied'));
  const blind: Store = {
    ...store,
    list: refuse,
    scan: () => ({ [Symbol.asyncIterator]: () => ({ next: refuse }) }),
    read: (...asked) => store.read(...asked).catch(refuse),
  };
  await (await backUp('a', Buffer.from('one'), { store: blind })).verify();
  assert.deepEqual(chunks(), []);
});

test('a member that stops sending fails the attempt', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { backUp } = destination(t);
  async function* silent() {
    t.mock.timers.tick(15 * 60_000);
    yield Buffer.from('too late');
  }
  await assert.rejects(backUp('a', silent()), /no data was transferred for 15 minutes/);
});

test('recovery finds the newest backup, says none only of an empty place, and never falls back', async (t) => {
  const { root, store, backUp } = destination(t);
  const find = (of: string) =>
    findNewest({ to: {}, isEncrypted: false, home: of, replays: true }, store, t.signal);
  await backUp('a', Buffer.from('one'));
  const { folder } = await backUp('a', Buffer.from('two'));
  assert.deepEqual(
    [await find('shop/ns/orders'), await find('shop/ns/order')],
    [{ folder, needs: { version: '1', volumes: { data: { bytes: 6, archiveBytes: 0 } } } }, { folder: null }],
  );
  writeFileSync(join(root, folder, 'manifest.json'), 'half');
  await assert.rejects(find('shop/ns/orders'), { code: 'BACKUP_DAMAGED' });
});

test('an archive cannot write outside its folder, and must be whole', async (t) => {
  const { root } = destination(t);
  const unpack = (archive: Buffer) => untar(Readable.from([archive]), join(root, 'in'));
  for (const name of ['../out', '/out', 'a/../../out', changeName('../../../out', 0)])
    await assert.rejects(unpack(tarOf({ [name]: Buffer.from('x') })), /outside its folder/);
  await assert.rejects(unpack(tarOf({ a: Buffer.alloc(600) }).subarray(0, 1000)), /ends within a/);
  assert.deepEqual(readdirSync(root), ['in']);
});
