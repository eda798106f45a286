import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { BSONRegExp, MongoClient, MongoServerError } from 'mongodb';
import { backupDriver } from '../../libs/engines/mongodb/backup/index.ts';
import { log } from '../../libs/engines/mongodb/backup/oplog.ts';
import { connectMongodb, majorityNote } from '../../libs/engines/mongodb/client/client.ts';
import { contentsDriver } from '../../libs/engines/mongodb/contents.ts';
import type { OpenBackup } from '../../libs/reconciler/backup.ts';
import { drawCommand, dumpOf, everyType } from '../explore/workloads/mongodb.ts';
import { createRandom } from '../support/random.ts';
import { assertEqual, assertNoticed, differences, numbers, routedTo, saveIn } from './copying.ts';
import { interruptReplay, newFolder, type ReplicaSet, restored, startSet } from './mongodb-servers.ts';

const first = Number(process.env['SEED'] ?? randomInt(1e9));
const seeds = numbers(Number(process.env['SEEDS'] ?? 3)).map((each) => first + each);
console.log(`To rerun: SEED=${first} SEEDS=${seeds.length} npx node --test test/copies/mongodb.test.ts`);

const contentsOf = ({ hosts, access }: ReplicaSet) => contentsDriver.open(hosts, access);

const memberOf = ({ hosts: [host = ''], access: { password, signal } }: ReplicaSet) =>
  connectMongodb(host, { password, signal, timeoutMs: 60_000 });

test('every type, and a role that was granted to app by hand, is copied with the role backup', async (t) => {
  const old = await startSet(t, [newFolder()]);
  const db = old.client.db('app');
  const before = memberOf(old);
  await before.keepUser('app', 'old', 'v1').finally(before.close);
  await db.command({ grantRolesToUser: 'app', roles: [{ role: 'read', db: 'reports' }] });
  await old.client.db('admin').command({ createUser: 'mover', pwd: 'moves', roles: ['backup'] });
  await db.createCollection('series', { timeseries: { timeField: 'at' }, expireAfterSeconds: 9000 });
  await db.createCollection('collated', { collation: { locale: 'de' } });
  await db.createCollection('checked', { validator: { value: { $nin: everyType } } });
  await db.createCollection('view', {
    viewOn: 'values',
    pipeline: [{ $match: { value: { $in: everyType } } }],
  });
  await db.createIndex(
    'values',
    new Map([
      ['n', 1],
      ['7', -1],
    ]),
  );
  await db.createIndex('expiring', { at: 1 }, { expireAfterSeconds: 9000 });
  for (const name of ['values', 'series', 'collated', 'expiring'])
    await db.collection(name).insertMany(everyType.map((value, n) => ({ n, value, at: new Date() })));
  const ids = everyType.filter((each) => !Array.isArray(each) && !(each instanceof BSONRegExp));
  await db.command({ insert: 'keys', documents: ids.map((_id) => ({ _id })) });

  const foreign = { foreign: { port: 27017, username: 'mover' }, password: 'moves', signal: t.signal };
  const folder = newFolder();
  await saveIn(folder, await backupDriver.copy(old.hosts, foreign));
  const fresh = await restored(t, folder);
  const [member, [host = '']] = [memberOf(fresh), fresh.hosts];
  t.after(member.close);
  assert.match(JSON.stringify(await member.look()), /"password":null/);
  await member.keepUser('app', 'new', 'v1');
  await using asApp = new MongoClient(`mongodb://app:new@${host}/app`);
  await asApp.db('reports').collection('any').findOne();
  assert.equal(await dumpOf(fresh.client, 'app'), await dumpOf(old.client, 'app'));

  const source = await contentsDriver.open(old.hosts, foreign);
  const copy = await contentsDriver.open(['localhost'], { ...fresh.access, route: routedTo(host) });
  await db.collection('expiring').insertOne({ at: new Date(0) });
  await assertEqual(source, copy, 1);
  for (const [query, expected] of [
    ['{"count":"values"}', true],
    ['{"find":"values"}', true],
    ['{"find":"none"}', false],
  ] as const)
    assert.equal(await copy.holds?.(query, undefined), expected);
  const values = asApp.db().collection('values');
  await assertNoticed(source, copy, 'collection app.values', {
    change: () => values.updateOne({ n: 0 }, { $set: { value: 1 } }),
    add: () => values.insertOne({ n: 0 }),
    remove: () => values.deleteMany({ n: 0 }),
  });
  await values.dropIndexes();
  await fresh.client
    .db('app')
    .command({ revokeRolesFromUser: 'app', roles: [{ role: 'read', db: 'reports' }] });
  assert.deepEqual((await differences(source, copy)).slice(1), [
    'index app.values.n_1_7_-1 is missing in the copy',
    'role reports.read of user app.app is missing in the copy',
  ]);

  await db.createIndex('notes', { text: 'text' }, { expireAfterSeconds: 9000 });
  await assert.rejects(backupDriver.copy(old.hosts, foreign), /a text index with a TTL: app.notes/);
});

test('a dump restores every type of _id that a clustered collection got meanwhile', async (t) => {
  const old = await startSet(t, [newFolder()]);
  const [db, folder] = [old.client.db('app'), newFolder()];
  for (const create of ['single', 'batch', 'transaction'])
    await db.command({ create, clusteredIndex: { key: { _id: 1 }, unique: true } });
  const backup = await backupDriver.copy(old.hosts, old.access);
  const documents = everyType
    .filter((each) => !Array.isArray(each) && !(each instanceof BSONRegExp))
    .map((_id) => ({ _id }));
  for (const each of documents) await db.command({ insert: 'single', documents: [each] });
  await db.command({ insert: 'batch', documents });
  await using session = old.client.startSession();
  await session.withTransaction(async () => {
    // It takes two oplog entries.
    for (const each of documents)
      await db.command(
        { insert: 'transaction', documents: [{ ...each, text: 'x'.repeat(600_000) }] },
        { session },
      );
  });
  await saveIn(folder, backup);
  const found = await dumpOf((await restored(t, folder)).client, 'app');
  assert.equal(found, await dumpOf(old.client, 'app'));
  assert.equal(found.match(/ document /g)?.length, 3 * documents.length);
});

test('the indexes that a time series loses during a dump are not restored', async (t) => {
  const old = await startSet(t, [newFolder()]);
  const [db, folder] = [old.client.db('app'), newFolder()];
  for (const name of ['dropped', 'replaced', 'kept']) {
    await db.createCollection(name, { timeseries: { timeField: 'at', metaField: 'a' } });
    await db.createIndex(name, { n: 1 });
  }
  const backup = await backupDriver.copy(old.hosts, old.access);
  await db.collection('kept').dropIndex('n_1');
  await Promise.all([db.dropCollection('dropped'), db.dropCollection('replaced')]);
  await db.collection('replaced').insertOne({ n: 1 });
  await old.client.db('admin').command(majorityNote(120_000));
  await saveIn(folder, backup);
  assert.equal(await dumpOf((await restored(t, folder)).client, 'app'), await dumpOf(old.client, 'app'));
});

/** Runs so many more commands of each seed, each in its own database. */
function workloadOn({ client }: ReplicaSet, way: string) {
  const randoms = seeds.map((seed) => ({ database: `seed${seed}`, random: createRandom(seed, way) }));
  return async (count: number, isAllowed = (_command: string) => true): Promise<void> => {
    await Promise.all(
      randoms.map(async ({ database, random }) => {
        for (const _ of numbers(count)) {
          const { db, command } = drawCommand(random, database);
          if (!isAllowed(JSON.stringify(command))) continue;
          await client
            .db(db)
            .command({ ...command, writeConcern: { w: 1 } })
            .catch((error: unknown) => assert.ok(error instanceof MongoServerError, error as Error));
        }
      }),
    );
    await client.db('admin').command(majorityNote(120_000));
  };
}

async function linesAt({ client }: ReplicaSet): Promise<string[]> {
  const dumps = seeds.map(async (seed) =>
    (await dumpOf(client, `seed${seed}`)).split('\n').map((line) => `${seed} ${line}`),
  );
  return (await Promise.all(dumps)).flat();
}

async function assertRestores(
  t: TestContext,
  folder: string,
  expected: string[],
  runs = 1,
): Promise<ReplicaSet> {
  const copy = await restored(t, folder, runs);
  const found = await linesAt(copy);
  const only = (sign: string, these: string[], others: string[]) =>
    these.filter((line) => !others.includes(line)).map((line) => `${line} ${sign}`);
  const unequal = [...only('is missing', expected, found), ...only('is extra', found, expected)];
  assert.ok(unequal.length === 0, unequal.sort().join('\n'));
  assert.equal(found.length, expected.length);
  t.diagnostic(`${found.length} lines are equal`);
  return copy;
}

/** Drops the collections that are refused by name. */
const openDump = (t: TestContext, set: ReplicaSet): Promise<OpenBackup> =>
  backupDriver.copy(set.hosts, set.access).catch(async (error: Error) => {
    const [, database, drop] =
      /mongorestore cannot .*: (seed\d+)\.(.+)/.exec(error.message) ?? assert.fail(error);
    t.diagnostic(error.message);
    await set.client.db(database).command({ drop });
    return openDump(t, set);
  });

/** Archives the oplog from the backup on, and ends it at that time. */
async function addLog(
  { hosts: [host = ''], access }: ReplicaSet,
  folder: string,
  { logFile = '' }: OpenBackup,
  atMs: number,
): Promise<void> {
  const archive = join(folder, 'backup/log');
  mkdirSync(archive);
  for await (const { file, data, untilMs = 0 } of log.follow(host, { file: logFile, offset: 0 }, access)) {
    writeFileSync(join(archive, file), data);
    if (untilMs > atMs) break;
  }
  await log.endAt?.(archive, atMs, logFile);
}

test('a logical backup during random commands is equal, or refused by name', async (t) => {
  const old = await startSet(t, [newFolder()]);
  const work = workloadOn(old, 'logical');
  await work(40);
  async function backUp(isAllowed: (command: string) => boolean): Promise<string> {
    const folder = newFolder();
    const backup = await openDump(t, old);
    await work(15, isAllowed);
    await saveIn(folder, { ...backup, parts: backup.parts.slice(0, -1) });
    await work(15, isAllowed);
    await saveIn(folder, { ...backup, parts: backup.parts.slice(-1) });
    return folder;
  }
  // One seed's refusal would hide what the others find.
  const folder = await backUp(() => true).catch((error: Error) => {
    assert.match(error.message, /during the backup \(seed\d+\./);
    t.diagnostic(error.message);
    return backUp((command) => !/renameCollection|\$out|convertToCapped|"index":\{/.test(command));
  });
  const copy = await assertRestores(t, folder, await linesAt(old));
  await assertEqual(await contentsOf(old), await contentsOf(copy));
});

test('PITR from a dump across random commands is equal', async (t) => {
  const old = await startSet(t, [newFolder()]);
  const [work, folder] = [workloadOn(old, 'pitr'), newFolder()];
  await work(40);
  const backup = await openDump(t, old);
  await saveIn(folder, backup);
  await work(60);
  const [atMs, expected] = [Date.now(), await linesAt(old)];
  await work(5);
  await addLog(old, folder, backup, atMs);
  await assertRestores(t, folder, expected);
});

test('a physical backup during random commands is equal, and so is an interrupted PITR from it', async (t) => {
  const old = await startSet(t, numbers(5).map(newFolder));
  const [work, folder, later] = [workloadOn(old, 'physical'), newFolder(), newFolder()];
  const seats = old.client.db('app').collection('seats');
  await seats.createIndex({ seat: 1 }, { unique: true });
  await work(40);
  const expected = await linesAt(old);
  const backup =
    (await backupDriver.volume?.copy(old.hosts[4] ?? '', old.folders[4] ?? '', old.access)) ?? assert.fail();
  // A second replay of these would violate the index.
  await seats.insertOne({ seat: 1 });
  await seats.deleteOne({ seat: 1 });
  await seats.insertOne({ seat: 1 });
  // The replay is interrupted before its temporary collection is renamed.
  await seats.aggregate([{ $out: 'sold' }]).toArray();
  await seats.insertOne({ seat: 2 });
  // An index build waits for the locked member.
  await Promise.all([work(30), saveIn(folder, backup).finally(backup.close)]);
  execFileSync('tar', ['-xf', 'db.tar', '--one-top-level'], { cwd: join(folder, 'backup') });
  rmSync(join(folder, 'backup/db.tar'));
  execFileSync('cp', ['-r', folder, later]);
  await assertRestores(t, folder, expected, 2);
  await addLog(old, later, backup, Date.now());
  for (const _file of numbers(2)) await interruptReplay(later);
  const copy = await assertRestores(t, later, await linesAt(old), 2);
  assert.deepEqual(
    await copy.client
      .db('admin')
      .listCollections({ name: /quorate/ })
      .toArray(),
    [],
  );
  assert.deepEqual(
    (await contentsDriver.replicaSets?.(old.hosts.toReversed(), old.access))?.[0]?.[0],
    old.hosts[0],
  );
  await assertEqual(await contentsOf({ ...old, hosts: old.hosts.slice(4) }), await contentsOf(copy));
});
