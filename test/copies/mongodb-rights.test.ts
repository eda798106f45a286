import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Document, MongoClient } from 'mongodb';
import { connectMongodb } from '../../libs/engines/mongodb/client/client.ts';
import { mebibyte } from '../../libs/reconciler/limits.ts';
import { until } from '../support/wait.ts';
import { newFolder, startSet } from './mongodb-servers.ts';

/** On real servers: no login of MongoDB reaches beyond its description, or outlasts its revocation. */

const password = 'only-for-tests';
const expected = { name: 'member', config: '', password: undefined };
const refused = /not authorized/i;
const isOwn = (name: string): boolean => name.startsWith('shop_');

test('MongoDB', async (t) => {
  const { hosts, client, access } = await startSet(t, [newFolder(), newFolder()]);
  const members = hosts.map((host) =>
    connectMongodb(host, { timeoutMs: 120_000, signal: t.signal, password: access.password ?? '' }),
  );
  const [admin = assert.fail()] = members;
  function open(login: string, source: string, host = hosts[0]): MongoClient {
    const session = new MongoClient(`mongodb://${login}@${host}/?authSource=${source}`, {
      directConnection: true,
      retryReads: false,
    });
    t.after(() => session.close());
    return session;
  }
  const logIn = (user: string, source = 'app', host = hosts[0]) => open(`${user}:${password}`, source, host);
  const newUser = (name: string, roles: unknown[]): Document => ({ createUser: name, pwd: password, roles });
  const reported = () =>
    Promise.all(members.map(async ({ drift }) => (await drift?.find(expected))?.revokedUsers));

  await admin.keepUser('app', password, '1');
  const app = logIn('app').db('app');

  async function assertConfined(user: string, source = 'app'): Promise<void> {
    const database = logIn(user, source).db('app');
    for (const command of [
      { updateUser: 'shop_api', pwd: 'taken' },
      { updateUser: 'dba', pwd: 'taken' },
      { updateUser: 'shop_api', customData: {} },
      { dropUser: 'shop_api' },
      { dropAllUsersFromDatabase: 1 },
      { grantRolesToUser: 'app', roles: ['userAdmin'] },
      { createRole: 'more', privileges: [], roles: ['userAdmin'] },
      newUser('shop_next', []),
    ])
      await assert.rejects(database.command(command), refused, `${user}: ${JSON.stringify(command)}`);
    await database.collection('orders').insertOne({});
  }

  await t.test('app manages users while it is alone with the exporter', async () => {
    await admin.keepUser('metrics_exporter', password, '1', ['clusterMonitor']);
    await admin.keepDatabase('sales', 'app');
    const privileges = [{ resource: { db: 'app', collection: '' }, actions: ['changePassword', 'insert'] }];
    await app.command({ createRole: 'helpdesk', privileges, roles: ['userAdmin'] });
    await app.command(newUser('helper', ['helpdesk']));
    await app.command(newUser('second', ['dbOwner']));
    await app.client.db('sales').command(newUser('elsewhere', [{ role: 'dbOwner', db: 'app' }]));
    assert.equal((await admin.look()).isUnconfined, undefined);
  });

  await t.test('beside other users, neither app nor what it has created can change them', async () => {
    await admin.keepUser('shop_api', password, '1');
    await admin.keepUser('dba', password, '1');
    await admin.keepOptions?.('dba', { superuser: true });
    await assert.rejects(app.command({ updateUser: 'dba', pwd: 'taken' }), refused);
    for (const user of ['app', 'helper', 'second']) await assertConfined(user);
    await assertConfined('elsewhere', 'sales');
    await app.command({ collMod: 'orders', validator: {} });
    await app.dropDatabase();
    assert.deepEqual(Object.keys((await admin.look()).access?.users ?? {}), [
      'dba',
      'metrics_exporter',
      'shop_api',
    ]);
  });

  await t.test('a cluster of an earlier release is corrected, and so is its restored backup', async () => {
    for (const restored of [{}, { customData: {} }]) {
      await client.db('app').command({ updateUser: 'app', roles: ['dbOwner'], ...restored });
      assert.equal((await admin.look()).isUnconfined, true);
      await admin.keepUser('app', password, '1');
      assert.equal((await admin.look()).isUnconfined, undefined);
      await assertConfined('app');
    }
  });

  await t.test('a user whose spec names the role manages users', async () => {
    await admin.keepUser('accounts', password, '1');
    await admin.keepOptions?.('accounts', { roles: [{ role: 'userAdmin', database: 'app' }] });
    await admin.keepUser('app', password, '1');
    assert.equal((await admin.look()).isUnconfined, undefined);
    await logIn('accounts')
      .db('app')
      .command(newUser('third', ['read']));
  });

  await admin.keepDatabase('shop_orders', 'shop_api', true);
  await admin.assignDatabase?.('shop_orders', 'shop', isOwn);
  const owner = logIn('shop_api').db('shop_orders');
  await owner.collection('t').insertMany([{}, {}, {}]);

  /** Starts a query that never ends on each member. Resolves, once they run, with the promise of their interruption. */
  async function startEndless(user: string, source = 'app'): Promise<{ ended: Promise<unknown> }> {
    await admin.confirm();
    const filter = { $where: 'sleep(3600000)' };
    const queries = hosts.map((host) =>
      logIn(user, source, host).db('shop_orders').collection('t').findOne(filter),
    );
    const ended = Promise.all(queries.map((query) => assert.rejects(query, /interrupted/i)));
    for (const host of hosts) {
      const system = open(`__system:${access.password}`, 'local', host).db('admin');
      const running = { currentOp: 1, 'effectiveUsers.user': user, 'command.filter': { $exists: true } };
      await until(
        'the query runs',
        async () => (await system.command(running))['inprog'].length > 0,
        120_000,
      );
    }
    return { ended };
  }

  for (const [name, withdraw] of [
    ['shop_removed', (user: string) => admin.endUser(user)],
    ['shop_ungranted', (user: string) => admin.keepGrants?.(user, [], '2')],
  ] as const)
    await t.test(
      `${name}: cursors, change streams, transactions and queries end on every member`,
      async () => {
        await admin.keepUser(name, password, '1');
        await admin.keepGrants?.(name, [{ database: 'shop_orders', access: 'read' }], '1');
        await admin.keepGrants?.(name, [{ database: 'shop_orders', access: 'readWrite' }], '1');
        const { ended } = await startEndless(name);
        assert.deepEqual(await reported(), [undefined, undefined]);
        const reader = logIn(name, 'app', hosts[1]).db('shop_orders').collection('t');
        const [cursor, changes] = [
          reader.find({}, { batchSize: 1 }),
          reader.watch([], { maxAwaitTimeMS: 1 }),
        ];
        await cursor.next();
        await changes.tryNext();
        const writer = logIn(name);
        const session = writer.startSession();
        session.startTransaction();
        await writer.db('shop_orders').collection('t').insertOne({ late: true }, { session });

        await withdraw(name);
        await admin.confirm();
        await assert.rejects(session.commitTransaction());
        await assert.rejects(cursor.next(), /auth/i);
        await assert.rejects(changes.tryNext(), /auth/i);
        assert.deepEqual((await reported())[1], [name]);
        for (const { drift } of members) await drift?.endRevokedSessions?.([]);
        await ended;
        assert.deepEqual(await reported(), [undefined, undefined]);
        assert.equal(await owner.collection('t').countDocuments({ late: true }), 0);
      },
    );

  await t.test('a query that began after the loss of another role goes on', async () => {
    await admin.keepUser('shop_later', password, '1');
    await admin.keepGrants?.('shop_later', [{ database: 'shop_orders', access: 'read' }], '1');
    const customData = { password: '1', withdrawnAt: new Date(Date.now() - 60_000) };
    await client.db('app').command({ updateUser: 'shop_later', customData });
    const { ended } = await startEndless('shop_later');
    assert.deepEqual(await reported(), [undefined, undefined]);
    for (const { drift } of members) await drift?.endRevokedSessions?.(['shop_later']);
    await ended;
  });

  await t.test(
    'a tenant can neither change its marks nor read beyond its database through a view',
    async () => {
      const users = owner.client.db('app');
      await assert.rejects(users.command({ updateUser: 'shop_api', customData: {} }), refused);
      await assert.rejects(users.command({ dropUser: 'quorate-tenants' }), refused);
      for (const from of [
        { db: 'local', coll: 'oplog.rs' },
        { db: 'app', coll: 'orders' },
      ]) {
        const pipeline = [{ $lookup: { from, pipeline: [], as: 'found' } }];
        await assert.rejects(
          owner.command({ create: 'v', viewOn: 't', pipeline }),
          /not (authorized|supported)|must be a string/,
        );
      }
      await assert.rejects(owner.command({ create: 'v', viewOn: 't', pipeline: [{ $out: 'u' }] }), /view/);
      await assert.rejects(owner.collection('t').findOne({ $where: 'db.getName()' }), /db is not defined/);
    },
  );

  await t.test("the limit that the manual states: an owner's role can lock out another user", async () => {
    const authenticationRestrictions = [{ clientSource: ['192.0.2.1'] }];
    await owner.command({ createRole: 'barred', privileges: [], roles: [], authenticationRestrictions });
    const roles = [{ role: 'barred', db: 'shop_orders' }];
    await owner.client.db('app').command({ grantRolesToUser: 'dba', roles });
    await assert.rejects(logIn('dba').connect(), /Authentication failed/);
    await client.db('shop_orders').command({ dropRole: 'barred' });
    await logIn('dba').connect();
  });

  await t.test("a tenant's large roles do not inflate a poll", async () => {
    const role = 'r'.repeat(3 * mebibyte);
    const names = ['app', 'dba', 'accounts', 'metrics_exporter', 'shop_api', 'shop_later'];
    await owner.command({ createRole: role, privileges: [], roles: [] });
    const roles = [{ role, db: 'shop_orders' }];
    for (const name of names) await owner.client.db('app').command({ grantRolesToUser: name, roles });
    await assert.rejects(client.db('app').command({ usersInfo: 1 }));
    assert.equal((await admin.look()).access?.databases['shop_orders'], 'shop_api');
    await admin.keepUser('blog_api', password, '1');
    await owner.command({ dropRole: role });
  });

  await t.test("a team's own users cannot hold up its revocation by their size", async () => {
    const customData = { padding: 'x'.repeat(9 * mebibyte) };
    for (const name of ['large', 'larger']) await owner.command({ ...newUser(name, ['read']), customData });
    await owner.command(newUser('small', ['read']));
    const { ended } = await startEndless('small', 'shop_orders');
    await admin.endUser('shop_api');
    await admin.withdrawDatabases?.(['shop_orders']);
    await admin.confirm();
    assert.deepEqual(await reported(), [['small'], ['small']]);
    for (const { drift } of members) await drift?.endRevokedSessions?.([]);
    await ended;
    for (const name of ['large', 'small'])
      await assert.rejects(logIn(name, 'shop_orders').db('shop_orders').collection('t').findOne(), refused);
  });
});
