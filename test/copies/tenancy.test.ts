import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { MongoClient } from 'mongodb';
import { createConnection } from 'mysql2/promise';
import { connectMongodb } from '../../libs/engines/mongodb/client/client.ts';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { rightsIn, withAclRules } from '../../libs/engines/redis/users.ts';
import { installForTests } from '../support/install.ts';
import { startRedis } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { adopted, assertAdoptions, refusalOf } from './adoption.ts';
import { newFolder, startSet } from './mongodb-servers.ts';
import { password, primaryFor } from './mysql/servers.ts';
import { optionsOf, postgresFor } from './postgres-server.ts';

/** Adoption and revocation on real servers. Kafka and Cassandra have theirs in their own files. */

await installForTests([servers]);

const expected = { name: 'member', config: '', password: undefined };
const isOwn = (name: string): boolean => name.startsWith('shop_');

test('PostgreSQL', async (t) => {
  const { host, ask, admin, logIn } = await postgresFor(t);
  for (const name of ['shop_old', 'blog_posts']) await ask(`CREATE DATABASE ${name}`);
  await ask('CREATE ROLE shop_admin SUPERUSER; CREATE ROLE blog_api');
  await admin.keepUser('shop_api', password, '1');

  await t.test('adopts only a role whose rights are within the prefix', async () => {
    const within = (database: string) => (name: string, sql: string) =>
      ask(`CREATE ROLE ${name}; ${sql}`, database);
    assert.match(await refusalOf(admin, 'shop_admin'), /SUPERUSER/);
    await assertAdoptions(admin, within('shop_old'), {
      'CREATE TABLE NAME (); ALTER TABLE NAME OWNER TO NAME; GRANT shop_api TO NAME': adopted,
      'ALTER ROLE NAME CREATEDB CREATEROLE REPLICATION BYPASSRLS':
        /BYPASSRLS.*CREATEDB.*CREATEROLE.*REPLICATION/,
      "ALTER ROLE NAME VALID UNTIL '2020-01-01'": /VALID UNTIL/,
      'GRANT pg_read_all_data, blog_api TO NAME': /blog_api.*pg_read_all_data/,
      'GRANT shop_admin TO NAME': /shop_admin, which has the attribute SUPERUSER/,
      'GRANT EXECUTE ON FUNCTION pg_read_file(text) TO NAME': /pg_proc/,
      'ALTER DATABASE blog_posts OWNER TO NAME': /blog_posts/,
    });
    await assertAdoptions(admin, within('blog_posts'), {
      'CREATE TABLE NAME (n int); GRANT SELECT (n) ON NAME TO NAME': /privileges.*blog_posts/,
      'CREATE SCHEMA NAME AUTHORIZATION NAME': /objects.*blog_posts/,
    });
    await assertAdoptions(
      admin,
      async (name, database) => {
        await admin.keepUser(name, password, '1');
        await admin.keepGrants?.(name, [{ database, access: 'read' }], '1');
      },
      { shop_old: adopted, blog_posts: /blog_posts/ },
    );
  });

  await t.test('adopts no database that leads outside', () =>
    assertAdoptions(
      admin,
      (name, sql) => ask(`CREATE DATABASE ${name}`).then(() => ask(sql, name)),
      {
        'CREATE EXTENSION dblink; CREATE EXTENSION pg_stat_statements; CREATE VIEW v AS SELECT 1': adopted,
        "CREATE FUNCTION f() RETURNS int SECURITY DEFINER LANGUAGE sql AS 'SELECT 1'": /function f/,
        'CREATE VIEW v AS SELECT * FROM pg_authid': /view v/,
        'CREATE FOREIGN DATA WRAPPER w; CREATE SERVER s FOREIGN DATA WRAPPER w': /server s/,
      },
      'shop_api',
    ),
  );

  await t.test('keeps a hand-made database, and its new owner can use the tables', async () => {
    await ask('CREATE SCHEMA s; CREATE TABLE s.t (id serial)', 'shop_old');
    await admin.dropDatabase?.('shop_old');
    await admin.keepDatabase('shop_old', 'shop_api', true);
    const client = await logIn('shop_api', 'shop_old');
    await client.query('INSERT INTO s.t DEFAULT VALUES; SELECT * FROM s.t; CREATE TABLE s.u ()');
    assert.equal(await refusalOf(admin, 'shop_api'), '');
    // The user must not be able to shed the mark by which it is revoked.
    await client.query('ALTER ROLE shop_api RESET ALL');
    await assert.rejects(client.query('ALTER ROLE shop_api RESET quorate.kept'), /permission denied/);
    await ask('ALTER ROLE shop_api NOLOGIN');
    assert.deepEqual(await admin.drift?.find(expected), { settings: {}, lockedUsers: ['shop_api'] });
  });

  await t.test('a grant covers a database that was dropped by hand and created again', async () => {
    await admin.keepUser('shop_reader', password, '1');
    await admin.keepDatabase('shop_again', 'shop_api', true);
    await admin.keepGrants?.('shop_reader', [{ database: 'shop_again', access: 'read' }], '1');
    await ask('DROP DATABASE shop_again');
    await admin.keepDatabase('shop_again', 'shop_api', true);
    await ask('SET ROLE shop_api; CREATE TABLE public.t ()', 'shop_again');
    await (await logIn('shop_reader', 'shop_again')).query('SELECT FROM t');
  });

  await t.test('a revocation ends the sessions on a replica too', async (t) => {
    await admin.keepUser('shop_api', password, '1');
    const replica = await postgresFor(t, host);
    await replica.ask(
      `ALTER SYSTEM SET primary_conninfo = 'host=${host} user=quorate-admin password=${password}'`,
    );
    await replica.ask('SELECT pg_reload_conf()');
    const [writer, reader] = [
      await logIn('shop_api', 'shop_old'),
      await replica.logIn('shop_api', 'shop_old'),
    ];
    await admin.endUser('shop_api');
    await until('the replica knows', async () => (await replica.admin.drift?.find(expected))?.revokedUsers);
    await reader.query('SELECT * FROM s.t');
    await replica.admin.drift?.endRevokedSessions?.([]);
    for (const client of [writer, reader]) await assert.rejects(client.query('SELECT * FROM s.t'));
    await admin.dropDatabase?.('shop_old');
    await assert.rejects(ask('SELECT 1', 'shop_old'), /does not exist/);
  });
});

test('MySQL', async (t) => {
  const { host, sql } = await primaryFor(t);
  const admin = connectMysql(host, optionsOf(t));
  t.after(() => admin.close());
  const logIn = async (database: string) =>
    (
      await createConnection({
        host,
        user: 'shop_api',
        password,
        database,
        ssl: { rejectUnauthorized: false },
      })
    ).on('error', () => undefined);
  await sql(
    'CREATE DATABASE shopping',
    'CREATE TABLE shopping.t (n int PRIMARY KEY)',
    'CREATE ROLE shop_admin',
    'GRANT SELECT ON *.* TO shop_admin',
  );
  await admin.keepUser('shop_api', password, '1');
  await admin.keepDatabase('shop_orders', 'shop_api', true);

  await t.test('adopts only an account whose rights are within the prefix', async () => {
    assert.equal(await refusalOf(admin, 'shop_api'), '');
    await assertAdoptions(admin, (name, statement) => sql(`CREATE USER ${name}`, statement), {
      'GRANT ALL ON shop_orders.* TO NAME': adopted,
      'GRANT ALL ON `shop\\_%`.* TO NAME': adopted,
      'GRANT ALL ON `shop_x%`.* TO NAME': /shop_x%/,
      'GRANT ALL ON shop_ing.* TO NAME': /shopping/,
      'GRANT SELECT (n) ON shopping.t TO NAME': /shopping/,
      'GRANT BACKUP_ADMIN ON *.* TO NAME': /global/,
      'GRANT shop_admin TO NAME': /shop_admin, which has global/,
      "CREATE USER NAME@'127.%'": /host 127/,
      'ALTER USER NAME REQUIRE X509': /another way/,
    });
  });

  await t.test('adopts no database that leads outside', () =>
    assertAdoptions(
      admin,
      (name, statement) => sql(`CREATE DATABASE ${name}`, statement),
      {
        'CREATE SQL SECURITY INVOKER VIEW NAME.v AS SELECT * FROM shopping.t': adopted,
        'CREATE VIEW NAME.v AS SELECT * FROM shopping.t': /view v of root/,
        'CREATE DEFINER = shop_admin PROCEDURE NAME.p() SELECT 1': /routine p.*global/,
      },
      'shop_api',
    ),
  );

  await t.test("a revocation ends the team's sessions and events, until it is admitted again", async () => {
    const recorded = async () => (await admin.look()).access.tenantDatabases;
    await admin.assignDatabase?.('shop_orders', 'shop', isOwn);
    assert.deepEqual(await recorded(), { shop_orders: 'shop' });
    const client = await logIn('shop_orders');
    await client.query('CREATE TABLE t (id serial PRIMARY KEY)');
    await client.query('CREATE PROCEDURE slow() DO SLEEP(3)');
    await client.query('CREATE EVENT e ON SCHEDULE EVERY 1 SECOND DO INSERT INTO t VALUES ()');
    const count = 'SELECT COUNT(*) FROM shop_orders.t';
    const grows = async (): Promise<boolean> =>
      (await sql('DO SLEEP(1)', count)) !== (await sql('DO SLEEP(3)', count));
    const found = async () => (await admin.drift?.find(expected)) ?? {};
    await sql('SET GLOBAL event_scheduler = ON', 'ALTER USER shop_api ACCOUNT LOCK');
    assert.deepEqual(await found(), { settings: {}, lockedUsers: ['shop_api'] });
    // As a revocation arrives on a secondary.
    await sql(
      `ALTER USER quorate ATTRIBUTE '{"users": {"shop_api": {"quorate": null, "quorateRevoked": true}}}'`,
    );
    assert.deepEqual(await found(), { settings: {}, revokedUsers: ['shop_api'] });
    await admin.drift?.endRevokedSessions?.([]);
    await assert.rejects(client.query(count));
    await admin.endUser('shop_api');
    const [, duringCall] = await Promise.all([
      sql('CALL shop_orders.slow()'),
      sql('DO SLEEP(1)').then(found),
    ]);
    assert.deepEqual([duringCall, await grows()], [{ settings: {} }, true]);
    await admin.withdrawDatabases?.(['shop_orders']);
    assert.deepEqual([await grows(), await recorded()], [false, {}]);
    await admin.assignDatabase?.('shop_orders', 'shop', isOwn);
    assert.equal(await grows(), true);
  });

  await t.test('an owner can use its database with partial_revokes', async () => {
    await sql('SET GLOBAL partial_revokes = ON');
    await admin.keepUser('shop_api', password, '1');
    await admin.keepDatabase('shop_literal', 'shop_api', true);
    await (await logIn('shop_literal')).query('CREATE TABLE t (id serial PRIMARY KEY)');
  });
});

test('MongoDB', async (t) => {
  const {
    hosts: [host = ''],
    client,
    access,
  } = await startSet(t, [newFolder()]);
  const admin = connectMongodb(host, { ...optionsOf(t), password: access.password });
  function logIn(user: string, source: string) {
    const session = new MongoClient(
      `mongodb://${user}:${password}@${host}/?authSource=${source}&directConnection=true`,
    );
    t.after(() => session.close());
    return session.db('shop_orders');
  }
  function createUser(database: string, name: string, text: string): Promise<unknown> {
    const [role, db] = text.split(' ');
    return client.db(database).command({ createUser: name, pwd: password, roles: [{ role, db }] });
  }
  await admin.keepUser('shop_api', password, '1');

  await t.test('adopts no user with a role outside the prefix, nor a database with such a user', async () => {
    const cases = {
      'dbOwner shop_old': adopted,
      'root admin': /root on admin/,
      'read blog_posts': /blog_posts/,
    };
    await assertAdoptions(admin, (name, role) => createUser('app', name, role), cases);
    await assertAdoptions(admin, (name, role) => createUser(name, 'dba', role), cases, 'shop_api');
  });

  await t.test('refuses a database that differs from another in case', async () => {
    await client.db('Shop_Case').collection('t').insertOne({});
    await assert.rejects(client.db('shop_case').collection('t').insertOne({}), /different case/);
    await assert.rejects(admin.keepDatabase('shop_case', 'shop_api', true), /collides/);
  });

  await t.test("a revocation ends the access of a team's own users, until it is admitted again", async () => {
    await admin.keepDatabase('shop_orders', 'shop_api', true);
    await admin.assignDatabase?.('shop_orders', 'shop', isOwn);
    const [owner, own, other] = [
      logIn('shop_api', 'app'),
      logIn('own', 'shop_orders'),
      logIn('other', 'shop_orders'),
    ];
    await owner.command({ createUser: 'own', pwd: password, roles: ['dbOwner'] });
    const roles = [{ role: 'root', db: 'admin' }, { role: 'gone', db: 'shop_orders' }, null];
    await owner.command({
      createUser: 'other',
      pwd: password,
      roles: [],
      customData: { quorateRevoked: { namespace: 'shop', roles } },
    });
    await admin.endUser('shop_api');
    await own.collection('t').insertOne({});
    for (const left of [{ shop_orders: 'shop' }, {}]) {
      await admin.withdrawDatabases?.(['shop_orders']);
      assert.deepEqual((await admin.look()).access?.tenantDatabases, left);
    }
    await admin.assignDatabase?.('shop_orders', 'successor', isOwn);
    for (const each of [owner, own]) await assert.rejects(each.collection('t').insertOne({}), /auth/i);
    await admin.assignDatabase?.('shop_orders', 'shop', isOwn);
    await own.collection('t').insertOne({});
    await assert.rejects(other.collection('t').findOne(), /not authorized/);
  });
});

test('Redis adopts only a user whose keys are within the prefix', async (t) => {
  const server = await startRedis({});
  const redis = new Redis(server.url);
  t.after(() => {
    redis.disconnect();
    return server.stop();
  });
  const { rules = [] } = withAclRules({ name: '', secret: '', access: 'readWrite', keys: ['shop:*'] });
  await assertAdoptions(
    { rightsOf: async (name) => rightsIn((await redis.call('ACL', 'LIST')) as string[], name) },
    (name, text) => redis.call('ACL', 'SETUSER', name, ...text.split(' ')),
    {
      [rules.join(' ')]: adopted,
      allkeys: /keys \*/,
      '~shop:* allcommands': /administrative/,
      '~shop:* (%R~blog:* +get)': /blog/,
    },
  );
});
