import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { type TestContext, test } from 'node:test';
import { type Document, MongoClient, type MongoClientOptions, MongoServerError, Timestamp } from 'mongodb';
import { isMonitor, operationsAt } from '../../libs/engines/mongodb/client/operations.ts';
import { mongodbSpec } from '../../libs/engines/mongodb/resource.ts';
import { askAt } from '../../libs/engines/mongodb/source/connect.ts';
import { sourceDriver } from '../../libs/engines/mongodb/source/index.ts';
import { compare } from '../../libs/members/contents/compare.ts';
import type { Survey } from '../../libs/reconciler/adoption.ts';
import type { SourceLink, SourceOrder, SourceServer, SourceSession } from '../../libs/reconciler/source.ts';
import { drawCommand, dumpOf, everyType } from '../explore/workloads/mongodb.ts';
import { endChild } from '../support/child.ts';
import { createRandom } from '../support/random.ts';
import { until } from '../support/wait.ts';
import { numbers } from './copying.ts';
import { newFolder, type ReplicaSet, standalone, startSet } from './mongodb-servers.ts';

const seed = Number(process.env['SEED'] ?? randomInt(1e9));
console.log(`To rerun: SEED=${seed} npx node --test test/copies/mongodb-adoption.test.ts`);

const adoption = sourceDriver.adoption ?? assert.fail();

/** The fence spares what comes from 127.0.0.1, as a probe does. */
function clientOf(t: TestContext, uri: string, options: MongoClientOptions = {}): MongoClient {
  const client = new MongoClient(`mongodb://${uri}`, {
    localAddress: '127.0.0.2',
    serverSelectionTimeoutMS: 5000,
    ...options,
  });
  t.after(() => client.close());
  return client;
}

const serverAt = (host: string, username?: string, password?: string): SourceServer => ({
  ...{ host, port: 27017, username, password },
  tls: undefined,
});

function linkTo(t: TestContext, server: SourceServer, order: SourceOrder, set?: ReplicaSet): SourceLink {
  const { signal } = t;
  return {
    ...{ server, signal, id: '0123abcd', version: '8.0.23', roomBytes: undefined, isStandby: false },
    adoption: { isDump: true, mayRestart: false },
    settings: { allowsUnauthenticated: server.username === undefined, users: [] },
    order: () => order,
    access: () => ({ ...set?.access, clientPassword: 'of app', signal }),
    progress: () => undefined,
  };
}

function surveyed(t: TestContext, server: SourceServer, variables: Record<string, string> = {}) {
  const variable = async (name: string) => (variables[name] ? { text: variables[name] } : undefined);
  return adoption.survey({
    ...{ server, name: 'shop', mayRestart: false, wantsDump: false, signal: t.signal },
    login: { username: server.username },
    container: { image: 'mongo', words: [], variable, file: async () => undefined },
    secretOf: ({ text }) => ({ name: 'made', key: text.replaceAll(' ', '-') }),
  });
}

const specOf = (survey: Survey | undefined) => mongodbSpec.parse(survey?.spec('1Gi'));

/** As the pod's loop does. Resolves with the position. */
async function copied(session: SourceSession): Promise<string | undefined> {
  const { position } = await until('the dump has ended', async () => {
    const following = await session.follow();
    assert.doesNotMatch(following.copying ?? '', /has failed/);
    return following.isCaughtUp && following;
  });
  return position;
}

async function differencesIn(session: SourceSession): Promise<string[]> {
  const ended = new AbortController();
  const pair = (await session.contents?.(true, ended.signal)) ?? assert.fail();
  const comparing = compare({ ...pair, compared: new Map(), isAtRest: true, pace: async () => undefined });
  const { differences } = await comparing.finally(() => ended.abort());
  return [...(await session.compare(true)), ...differences];
}

/** Inserts on several connections. `acknowledged` has the ids. */
function keepWriting(t: TestContext, client: MongoClient) {
  const [acknowledged, stop]: [number[], AbortController] = [[], new AbortController()];
  let next = 0;
  const loops = numbers(4).map(async () => {
    while (!stop.signal.aborted) {
      const _id = next++;
      await client
        .db('shop')
        .command({ insert: 'orders', documents: [{ _id }] })
        .then(({ n }) => n === 1 && acknowledged.push(_id))
        .catch(() => new Promise((resolve) => setTimeout(resolve, 20)));
    }
  });
  async function end(): Promise<void> {
    stop.abort();
    await Promise.all([client.close(), ...loops]);
  }
  t.after(end);
  return { acknowledged, end };
}

async function assertHas(client: MongoClient, acknowledged: number[]): Promise<void> {
  const present = new Set(await client.db('shop').collection('orders').distinct('_id'));
  assert.deepEqual([...new Set<unknown>(acknowledged).difference(present)], []);
}

async function fill(client: MongoClient): Promise<void> {
  const db = client.db('app');
  const run = (command: Document, database = 'app'): Promise<unknown> =>
    client
      .db(database)
      .command(command)
      .catch((error: unknown) => assert.ok(error instanceof MongoServerError, error as Error));
  // Older releases refuse some of these.
  await run({ create: 'series', timeseries: { timeField: 'at', metaField: 'n' }, expireAfterSeconds: 9000 });
  await run({ dropIndexes: 'series', index: 'n_1_at_1' });
  await run({ create: 'clustered', clusteredIndex: { key: { _id: 1 }, unique: true } });
  await db.command({ create: 'capped', capped: true, size: 100_000, max: 20 });
  await db.command({ create: 'collated', collation: { locale: 'de' } });
  await db.createIndex('collated', { n: 1 }, { collation: { locale: 'simple' } });
  await db.createIndex('expiring', { at: 1 }, { expireAfterSeconds: 9000 });
  await db.command({
    create: 'view',
    viewOn: 'checked',
    pipeline: [{ $match: { value: { $in: everyType } } }],
  });
  for (const name of ['series', 'clustered', 'capped', 'collated', 'expiring', 'checked'])
    await db.collection(name).insertMany(everyType.map((value, n) => ({ n, value, at: new Date() })));
  await db.command({ collMod: 'checked', validator: { value: { $nin: everyType } } });
  await db.command({ insert: 'system.js', documents: [{ _id: 'one', value: 1 }] });
  await client.db('admin').command({ insert: 'notes', documents: [{ _id: 1 }] });
  await db.collection('large').insertMany(numbers(3).map(() => ({ text: 'x'.repeat(5 << 20) })));
  if ((await db.command({ buildInfo: 1 }))['versionArray'][0] >= 8)
    await db.collection('large').updateOne({}, { $set: { empty: new Timestamp({ t: 0, i: 0 }) } });
  const random = createRandom(seed, 'adoption');
  for (const _ of numbers(150)) {
    const { db: database, command } = drawCommand(random, 'drawn');
    await run(command, database);
  }
  // The check refuses these two.
  for (const { name, options } of await client
    .db('drawn')
    .listCollections({ type: 'collection' }, { nameOnly: false })
    .toArray()) {
    const collection = client.db('drawn').collection(name);
    const isText = (await collection.indexes()).some(
      (each) => 'weights' in each && 'expireAfterSeconds' in each,
    );
    if (isText || (options?.['clusteredIndex'] && options['size'])) await collection.drop();
  }
}

test('a source with access control is fenced by its roles, copied with its logins, and never copied over a promotion', async (t) => {
  const old = standalone(t);
  const [set] = await Promise.all([startSet(t, [newFolder()]), old.restart(['--auth'])]);
  const [host = ''] = set.hosts;
  const first = { createUser: 'boss', pwd: 'rules', roles: ['root'] };
  await clientOf(t, old.host, { localAddress: '127.0.0.1' }).db('admin').command(first);
  const boss = clientOf(t, `boss:rules@${old.host}`);
  const privileges = [{ resource: { db: 'shop', collection: '' }, actions: ['insert', 'find'] }];
  await boss.db('shop').command({ createRole: 'seller', privileges, roles: [] });
  await boss
    .db('shop')
    .command({ createUser: 'till', pwd: 'sells', roles: ['seller'], customData: { n: 1 } });
  await boss.db('app').command({ createUser: 'app', pwd: 'of app', roles: ['read'] });
  await fill(boss);
  const accountsAt = (client: MongoClient) =>
    Promise.all(
      ['system.users', 'system.roles'].map((name) =>
        client.db('admin').collection(name).find({}, { raw: true }).sort('_id').toArray(),
      ),
    );
  const accounts = await accountsAt(boss);

  const server = serverAt(old.host, 'boss', 'rules');
  assert.equal(await surveyed(t, serverAt(old.host)), undefined);
  assert.equal(await surveyed(t, { ...server, password: 'wrong' }), undefined);
  const spec = specOf(await surveyed(t, server, { MONGODB_EXTRA_PASSWORDS: 'other,of app' }));
  assert.deepEqual(
    [spec.password, spec.allowUnauthenticated],
    [{ secret: 'made', secretKey: 'of-app' }, undefined],
  );
  assert.match(String((await surveyed(t, server))?.lost), /new Secret shop-app-login/);
  assert.match(String((await surveyed(t, serverAt(host)))?.problems), /replica set.*copy it once/);

  const order: SourceOrder = { primary: host, members: set.hosts };
  const link = linkTo(t, server, order, set);
  const [session, fence] = [sourceDriver.open(link), adoption.fence(link)];
  assert.deepEqual(await session.check(), { problems: [], skipped: [] });
  const otherPassword = { ...link, access: () => ({ ...set.access, clientPassword: 'generated' }) };
  assert.match(
    String((await sourceDriver.open(otherPassword).check()).problems),
    /app.app would get another/,
  );
  await set.client.db('early').createCollection('write');
  await assert.rejects(session.follow(), /would replace early.write/);
  await set.client.db('early').dropDatabase();

  const writers = [`till:sells@${old.host}/shop`, `boss:rules@${old.host}`].map((uri) => clientOf(t, uri));
  const writing = keepWriting(t, writers[0] ?? assert.fail());
  await until('it writes', () => writing.acknowledged.length > 20);
  await fence.close();
  await assert.rejects(async () => writers[1]?.db('shop').createCollection('more'), /not authorized/);
  order.pausedMs = 1;
  await copied(session);
  await assertHas(set.client, writing.acknowledged);
  const till = clientOf(t, `till:sells@${host}/shop`).db('shop').collection('orders');
  await assert.rejects(till.insertOne({}), /not authorized/);

  // The first promotion fails.
  await adoption.fence(link).open();
  await fence.open();
  assert.deepEqual(await accountsAt(boss), accounts);
  const count = writing.acknowledged.length;
  await until('it writes again', () => writing.acknowledged.length > count + 20);
  await boss.db('app').dropCollection('expiring');
  const dumps = [await dumpOf(boss, 'app'), await dumpOf(boss, 'drawn')];

  await fence.close();
  await old.restart(['--auth']);
  await assert.rejects(
    async () => clientOf(t, `till:sells@${old.host}/shop`).db('shop').collection('orders').insertOne({}),
    /not authorized/,
  );
  order.pausedMs = 2;
  const position = await copied(session);
  assert.deepEqual(await differencesIn(session), []);
  await fence.close().catch(() => fence.close());
  assert.equal((await session.follow()).position, position);

  // A pod with a stale order leaves the compared copy alone.
  const uuidOf = () => set.client.db('shop').listCollections({}, { nameOnly: false }).toArray();
  const before = await uuidOf();
  await copied(sourceDriver.open(link));
  const failureAt = (pausedMs: number): Promise<string> => {
    const stale = sourceDriver.open({ ...link, order: () => ({ ...order, pausedMs }) });
    return until('it fails', async () => /has failed.*/.exec((await stale.follow()).copying ?? '')?.[0]);
  };
  assert.match(await failureAt(1), /overtaken/);
  await session.detach();
  await session.detach();
  assert.match(await failureAt(3), /was promoted/);
  assert.deepEqual(await uuidOf(), before);

  await writing.end();
  await assertHas(set.client, writing.acknowledged);
  assert.deepEqual([await dumpOf(set.client, 'app'), await dumpOf(set.client, 'drawn')], dumps);
  assert.deepEqual(await accountsAt(set.client), accounts);
  assert.equal(await session.cleanUp(), undefined);
  await till.insertOne({});
  await set.client.db('shop').command({ updateUser: 'till', pwd: 'other', writeConcern: { w: 'majority' } });
  assert.deepEqual(await session.compare(true), ['admin.system.users is different in the copy']);
});

test('a source without access control acknowledges no write once it is fenced, not even while it shuts down', async (t) => {
  const old = standalone(t);
  const [set] = await Promise.all([startSet(t, [newFolder()]), old.restart(['--noscripting'])]);
  const order: SourceOrder = { primary: set.hosts[0], members: set.hosts };
  const link = linkTo(t, serverAt(old.host), order, set);
  const session = sourceDriver.open(link);
  const closed = sourceDriver.open({ ...link, settings: { allowsUnauthenticated: false, users: [] } });
  assert.match(String((await closed.check()).problems), /spec.allowUnauthenticated.*JavaScript/);
  await old.restart();
  assert.equal(specOf(await surveyed(t, serverAt(old.host))).allowUnauthenticated, true);
  assert.deepEqual(await session.check(), { problems: [], skipped: [] });

  const probe = clientOf(t, old.host, { localAddress: '127.0.0.1' });
  await probe.db('admin').command({ fsync: 1, lock: true });
  await assert.rejects(adoption.fence(link).close(), /another client has locked/);
  await adoption.fence(link).open();
  assert.equal((await probe.db('admin').command({ fsyncUnlock: 1 }))['lockCount'], 0);

  const client = clientOf(t, old.host);
  let drops = 0;
  client.on('connectionPoolCleared', () => drops++);
  probe.on('connectionPoolCleared', () => assert.fail('the probe was sent away'));
  const writing = keepWriting(t, client);
  // The fence kills this operation, which a driver begins half a second after it has connected.
  await until('the client monitors the server', async () =>
    (await operationsAt(askAt(probe))).some(
      (each) => isMonitor(each) && each.client?.startsWith('127.0.0.2:'),
    ),
  );
  /** By a pod that is then lost. */
  async function closeOnce(): Promise<void> {
    const pod = new AbortController();
    await adoption.fence({ ...link, signal: pod.signal }).close();
    pod.abort();
  }
  for (const pausedMs of [1, 2]) {
    await adoption.fence(link).open();
    assert.deepEqual(await probe.db('local').listCollections({}, { nameOnly: true }).toArray(), [
      { name: 'startup_log', type: 'collection' },
    ]);
    const count = writing.acknowledged.length;
    await until('it writes', () => writing.acknowledged.length > count + 20);
    await closeOnce();
    order.pausedMs = pausedMs;
    order.position = await copied(session);
    assert.deepEqual(await differencesIn(session), []);
  }
  await closeOnce();
  await probe.db('admin').command({ ping: 1 });
  await probe.close();
  await until('the client has dropped its connections', () => drops > 0);
  await session.detach();
  assert.equal(await session.cleanUp(), undefined);

  await using watcher = new MongoClient(`mongodb://${old.host}`);
  await until('a write waits', async () => {
    const waiting = { $match: { op: 'insert', waitingForLock: true } };
    return watcher
      .db('admin')
      .aggregate([{ $currentOp: {} }, waiting])
      .hasNext();
  });
  await endChild(old.process(), 'SIGTERM');
  await writing.end();
  await assertHas(set.client, writing.acknowledged);

  await old.restart();
  await assertHas(clientOf(t, old.host), writing.acknowledged);
  await closeOnce();
  assert.match(String(await session.cleanUp()), /has restarted/);
});
