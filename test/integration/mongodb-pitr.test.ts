import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { cpSync, createWriteStream, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { MongoClient } from 'mongodb';
import { logFileAt, oplogOf, ownNames } from '../../libs/engines/mongodb/backup/dump.ts';
import { backupDriver } from '../../libs/engines/mongodb/backup/index.ts';
import { prepareReplay } from '../../libs/engines/mongodb/backup/replay.ts';
import { downloads } from '../../libs/engines/mongodb/local-programs.ts';
import { dataFolder, restore } from '../../libs/engines/mongodb/pod/start.ts';
import { download, foldersOf, isDownloaded } from '../../services/cli/toolchain/downloads.ts';
import { bound, endChild } from '../support/child.ts';
import { stopMongodOnExit } from '../support/mongod.ts';
import { loopbackHosts } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/** PITR across schema changes, by the members' restore script. The driver compares the result with the source. */

const version = process.env['MONGODB_VERSION'] ?? '8.0.23';
if (!isDownloaded('mongo', downloads, version)) await download('mongo', downloads, version, () => {});
const PATH = `${foldersOf('mongo', downloads, version)['/usr/local/bin']}:${process.env['PATH']}`;
// mongorestore turns the path of a socket to lower case.
const root = join(tmpdir(), `quorate-pitr-${process.pid}`);
const running = new AsyncDisposableStack();
running.defer(() => rmSync(root, { recursive: true, force: true }));
after(() => running.disposeAsync());

async function serve(folder: string, ...flags: string[]) {
  const [host = ''] = loopbackHosts(1);
  mkdirSync(folder, { recursive: true });
  const [program = '', ...args] = [
    ...bound,
    'mongod',
    '--dbpath',
    folder,
    '--bind_ip',
    host,
    '--nounixsocket',
    '--setParameter=ttlMonitorEnabled=false',
    ...flags,
  ];
  running.adopt(spawn(program, args, { env: { PATH }, stdio: 'ignore' }), (server) =>
    endChild(server, 'SIGKILL').then(() => {}),
  );
  const client = running.adopt(
    new MongoClient(`mongodb://${host}`, { directConnection: true, serverSelectionTimeoutMS: 120_000 }),
    (each) => each.close(),
  );
  return { host, client, admin: client.db('admin'), db: client.db('shop') };
}

async function contentOf({ db }: Awaited<ReturnType<typeof serve>>) {
  const content: Record<string, object> = {};
  for (const each of await db.collections())
    content[each.collectionName] = [new Set(await each.indexes()), await each.find().sort('_id').toArray()];
  return content;
}

test('PITR follows renames, $out and changed indexes, from a dump and from data files', {
  timeout: 900_000,
}, async (t) => {
  const source = await serve(join(root, 'source'), '--replSet', 'rs');
  const { host, client, admin, db } = source;
  const dump = () =>
    backupDriver.copy([host], { foreign: { port: 27017, username: undefined }, signal: t.signal });
  await admin.command({ ping: 1 });
  await assert.rejects(dump(), /is not the primary/);
  await admin.command({ replSetInitiate: { _id: 'rs', members: [{ _id: 0, host }] } });
  await until(
    'it is the primary',
    async () => (await admin.command({ hello: 1 }))['isWritablePrimary'],
    120_000,
  );
  const fill = (name: string, every = 100) =>
    db
      .collection(name)
      .insertMany(Array.from({ length: 100 }, (_, index) => ({ n: index % every, at: new Date(0) })));
  await db.createIndex('sessions', { at: 1 }, { expireAfterSeconds: 60 });
  for (const name of ['users', 'target', 'plain', 'report']) {
    await fill(name);
    await db.createIndex(name, { n: 1 }, { unique: true });
  }
  await db.createCollection('readings', { timeseries: { timeField: 'at', metaField: 'n' } });
  await db.createIndex('readings', { n: -1 });

  const [logical, physical] = [join(root, 'logical/backup'), join(root, 'physical/backup')];
  for (const folder of [logical, physical]) mkdirSync(join(folder, 'log'), { recursive: true });
  const { parts, logFile } = await dump();
  for (const { name, open } of parts) await pipeline(open(), createWriteStream(join(logical, name)));
  await admin.command({ fsync: 1, lock: true });
  const last = (await oplogOf(client).find().sort({ $natural: -1 }).next()) ?? assert.fail();
  cpSync(join(root, 'source'), join(physical, 'db'), {
    recursive: true,
    filter: (path) => !/diagnostic|Tmplog|Preplog/.test(path),
  });
  writeFileSync(join(physical, 'oplog.bson'), '');
  await admin.command({ fsyncUnlock: 1 });

  await db.renameCollection('sessions', 'expiring');
  await fill('sessions');
  await db.command({ collMod: 'expiring', index: { name: 'at_1', expireAfterSeconds: 3600 } });
  await db.createIndex('users', { at: -1 });
  await db.renameCollection('users', 'target', { dropTarget: true });
  await fill('users', 2);
  await db.collection('plain').dropIndex('n_1');
  await db.collection('readings').dropIndex('n_-1');
  await fill('plain', 2);
  await db
    .collection('sessions')
    .aggregate([{ $limit: 7 }, { $out: 'report' }])
    .toArray();
  const entries = (await oplogOf(client)
    .find({ ns: { $not: ownNames } }, { raw: true })
    .toArray()) as unknown as Buffer[];

  for (const [folder, from, data] of [
    [logical, logFile, '../restored'],
    [physical, logFileAt(last.ts), 'db'],
  ] as const) {
    writeFileSync(join(folder, 'log/archived'), Buffer.concat(entries));
    await prepareReplay(join(folder, 'log'), Date.now(), from);
    const script = `${stopMongodOnExit}\n${restore.replaceAll(dataFolder, join(folder, '..'))}`;
    // The second run is as after a crash at its very end.
    for (const _run of folder === physical ? [1, 2] : [1])
      await promisify(execFile)('sh', ['-c', script, 'restore'], { env: { PATH } });
    assert.deepEqual(await contentOf(await serve(join(folder, data))), await contentOf(source));
  }
});
