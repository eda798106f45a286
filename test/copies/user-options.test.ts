import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { MongoClient } from 'mongodb';
import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import { connectMongodb } from '../../libs/engines/mongodb/client/client.ts';
import { unopenedTablesOf } from '../../libs/engines/mysql/backup/tables.ts';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import { setups } from '../../libs/engines/postgres/client/setup.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { obstaclesIn } from '../../libs/engines/postgres/source/catalog.ts';
import { openPool } from '../../libs/engines/postgres/source/connections.ts';
import type { Copy } from '../../libs/engines/postgres/source/copy.ts';
import { withdrawKeyless } from '../../libs/engines/postgres/source/database.ts';
import type { Setup } from '../../libs/members/auth/setup.ts';
import { installForTests } from '../support/install.ts';
import { until } from '../support/wait.ts';
import { newFolder, startSet } from './mongodb-servers.ts';
import { password, primaryFor } from './mysql/servers.ts';
import { optionsOf, postgresFor } from './postgres-server.ts';

/** The options of users and the setup of databases, on real servers. Cassandra has its own in cassandra.test.ts. */

await installForTests([servers]);

const owner = { name: 'shop-blue', tenantPrefix: 'shop' };
const setupOf = (database: string, more: Partial<Setup>): Setup => ({
  ...{ database, owner, extensions: [], initSql: [], version: 'done', attempt: 'failed', ...more },
});

test('PostgreSQL', async (t) => {
  const { host, ask, admin, logIn } = await postgresFor(t);
  for (const name of ['shop-blue', 'shop-green']) await admin.keepUser(name, password, '1');
  await admin.keepDatabase('shop-orders', 'shop-blue', true, { provider: 'libc', name: 'C' });
  const as = async (user: string, sql: string, database = 'shop-orders') => {
    const client = await logIn(user, database);
    return [await client.query(sql).finally(() => client.end())].flat().at(-1)?.rows[0];
  };
  const outcomeOf = async (setup: Setup) => {
    await admin.setUp(setup, password);
    const [row] = await ask<{ all: Record<string, string> }>(`SELECT ${setups} AS all`);
    return row?.all[setup.database] ?? '';
  };

  await t.test('options come and go, and what was given by hand stays', async () => {
    const state = `SELECT concat_ws(' ', rolsuper, rolreplication, rolcreatedb, rolcreaterole, rolconnlimit,
      pg_has_role('pg_monitor', 'USAGE'), current_schemas(false), current_setting('work_mem')) AS text FROM pg_roles WHERE rolname = user`;
    const settings = { search_path: 'information_schema, public', work_mem: '7MB' };
    await admin.keepOptions?.('shop-blue', {
      superuser: true,
      replication: true,
      createDatabases: true,
      connectionLimit: 9,
      settings,
    });
    await ask('ALTER ROLE "shop-blue" CREATEROLE');
    assert.deepEqual(await as('shop-blue', state), { text: 't t t t 9 t {information_schema,public} 7MB' });
    await admin.keepOptions?.('shop-blue', { monitoring: true });
    assert.deepEqual(await as('shop-blue', state), { text: 'f f f t -1 t {public} 4MB' });
    await ask('ALTER ROLE "shop-blue" NOCREATEROLE');
    const forbidden = { settings: { session_preload_libraries: 'auto_explain' } };
    await assert.rejects(async () => admin.keepOptions?.('shop-blue', forbidden, true), /permission denied/);
    assert.deepEqual(await as('shop-blue', state), { text: 'f f f f -1 f {public} 4MB' });
    await admin.keepOptions?.('nobody', {});
  });

  await t.test('a role gets the other attributes, and loses them', async () => {
    const state = `SELECT concat_ws(' ', rolcreaterole, rolbypassrls, rolvaliduntil < 'infinity',
      pg_has_role('Shop-Readers', 'USAGE'), pg_has_role('Shop-Readers', 'MEMBER')) AS text FROM pg_roles WHERE rolname = user`;
    await admin.keepUser('Shop-Readers', password, '1', [], null, { noLogin: true });
    await assert.rejects(as('Shop-Readers', 'SELECT 1'), /not permitted to log in/);
    const memberOf = ['Shop-Readers'];
    await admin.keepOptions?.('shop-blue', { memberOf });
    const validUntil = '2099-01-01T00:00:00+02:00';
    await admin.keepOptions?.('shop-blue', {
      createRoles: true,
      bypassRls: true,
      noInherit: true,
      validUntil,
      memberOf,
    });
    assert.deepEqual(await as('shop-blue', state), { text: 't t t f t' });
    await admin.keepOptions?.('shop-blue', { memberOf });
    assert.deepEqual(await as('shop-blue', state), { text: 'f f f t t' });
    await admin.keepOptions?.('shop-blue', { validUntil: '2001-01-01T00:00:00Z' });
    await assert.rejects(as('shop-blue', state), /password authentication failed/);
    await admin.keepOptions?.('shop-blue', {});
  });

  await t.test('postgres takes a password, and stays a superuser without it', async () => {
    const logInWith = (given: string) =>
      new Client({ host, user: 'postgres', password: given }).on('error', () => undefined);
    await admin.keepUser('postgres', 'of the team', '1');
    await admin.keepOptions?.('postgres', { superuser: true });
    const session = logInWith('of the team');
    await session.connect();
    await admin.keepOptions?.('postgres', {});
    await admin.endUser('postgres');
    await admin.drift?.endRevokedSessions?.([]);
    await assert.rejects(session.query('SELECT 1'));
    await assert.rejects(logInWith('of the team').connect(), /password authentication failed/);
    assert.deepEqual(await as('postgres', 'SHOW is_superuser'), { is_superuser: 'on' });
  });

  await t.test("the owner's init SQL runs as superuser if asked, and an error quotes no Secret", async () => {
    await admin.keepDatabase('Legacy', 'shop-blue');
    const initSql = ["CREATE ROLE legacy LOGIN PASSWORD 'planted'; CREATE TABLE t ()"];
    const setup = { ...setupOf('Legacy', { initSql }), owner: undefined };
    assert.match(await outcomeOf(setup), /^failed .*permission denied/);
    const fromSecret = { ...setup, initSqlFrom: [{ secret: 'first', key: 'sql' }], initSqlAsSuperuser: true };
    for (const sql of [
      "CREATE 'planted'",
      "CREATE 'planted",
      "CREATE TABLE u (n text CHECK (n = '')); INSERT INTO u VALUES ('planted')",
    ])
      assert.match(await outcomeOf({ ...fromSecret, initSql: [sql] }), /^failed (?!.*planted).*…/s);
    assert.equal(await outcomeOf(fromSecret), 'done');
    assert.deepEqual(await ask("SELECT tableowner FROM pg_tables WHERE tablename = 't'", 'Legacy'), [
      { tableowner: 'postgres' },
    ]);
  });

  await t.test('an external password is left as it is', async () => {
    await admin.keepUser('shop-blue', null, '2');
    assert.ok(await as('shop-blue', 'SELECT 1'));
  });

  await t.test("a tenant's setup runs once, with no rights but its own", async () => {
    const escalation = ['RESET ROLE; RESET SESSION AUTHORIZATION; ALTER ROLE "shop-blue" SUPERUSER'];
    assert.match(
      await outcomeOf(setupOf('shop-orders', { initSql: escalation })),
      /^failed .*(permission denied|superuser)/,
    );
    assert.match(
      await outcomeOf(setupOf('shop-orders', { ownExtensions: ['file_fdw'] })),
      /^failed .*permission denied/,
    );
    assert.match(
      await outcomeOf(setupOf('shop-orders', { locale: { provider: 'icu', name: 'de' } })),
      /locale libc C, which/,
    );
    const endless = ['SET statement_timeout = 0', 'CREATE TABLE t ()', 'SELECT pg_sleep(100)'];
    assert.match(await outcomeOf(setupOf('shop-orders', { initSql: endless })), /^failed .*timeout/);
    const good = {
      extensions: ['earthdistance'],
      ownExtensions: ['citext'],
      initSql: ['CREATE TABLE t (n citext)'],
    };
    for (const _twice of [1, 2]) assert.equal(await outcomeOf(setupOf('shop-orders', good)), 'done');
    assert.ok(await as('shop-blue', "INSERT INTO t VALUES ('a') RETURNING earth()"));
  });

  await t.test('a second login runs a migration, and the owner restores its dump after a grant', async () => {
    await admin.keepDatabase('shop-shared', 'shop-blue', true);
    await admin.keepOptions?.('shop-green', { actsAs: 'shop-blue' }, true);
    await as('shop-blue', 'CREATE TABLE t ()', 'shop-shared');
    await as('shop-green', 'ALTER TABLE t ADD n int; CREATE TABLE u ()', 'shop-shared');
    await as('shop-blue', 'DROP TABLE u', 'shop-shared');
    await admin.keepUser('shop-reader', password, '1');
    await admin.keepGrants?.('shop-reader', [{ database: 'shop-shared', access: 'read' }], '1');
    const env = {
      PATH: process.env['PATH'],
      PGHOST: host,
      PGUSER: 'shop-blue',
      PGPASSWORD: password,
      PGDATABASE: 'shop-shared',
    };
    await promisify(execFile)(
      'bash',
      ['-o', 'pipefail', '-c', 'dump=$(pg_dump --clean) && psql -v ON_ERROR_STOP=1 <<<"$dump"'],
      { env },
    );
    await as('shop-reader', 'SELECT n FROM t', 'shop-shared');
  });

  await t.test('a copy is refused for rows that break a NOT VALID check, and only for those', async () => {
    await ask(`CREATE TABLE old (n int PRIMARY KEY); INSERT INTO old VALUES (1);
      ALTER TABLE old ADD CONSTRAINT holds CHECK (n > 0) NOT VALID, ADD CONSTRAINT broken CHECK (n > 1) NOT VALID`);
    const found = await obstaclesIn({ run: (sql) => ask(sql) });
    assert.deepEqual(
      found.map((text) => /constraint (\w+)/.exec(text)?.[1]),
      ['broken'],
    );
  });

  await t.test("a source's event trigger finds its table while the publication is changed", async () => {
    await as('shop-blue', 'CREATE TABLE ddl (tag text); CREATE TABLE keyless (n int)');
    await admin.keepOptions?.('shop-blue', { superuser: true });
    const source = openPool(t.signal)(() => ({ host, user: 'shop-blue', password }));
    await as(
      'shop-blue',
      `CREATE PUBLICATION quorate_1 FOR TABLE keyless;
      CREATE FUNCTION log() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO ddl VALUES (tg_tag); END';
      CREATE EVENT TRIGGER log ON ddl_command_end EXECUTE FUNCTION log()`,
    );
    assert.ok(await withdrawKeyless({ link: { id: '1' }, source } as Copy, 'shop-orders'));
    assert.deepEqual(await as('shop-blue', 'SELECT tag FROM ddl'), { tag: 'ALTER PUBLICATION' });
  });
});

test('MySQL', async (t) => {
  const { host, sql } = await primaryFor(t);
  const admin = connectMysql(host, optionsOf(t));
  t.after(() => admin.close());
  for (const name of ['shop-blue', 'shop-green']) await admin.keepUser(name, password, '1');
  await admin.keepDatabase('shop-orders', 'shop-blue', true, { collation: 'utf8mb4_bin' });
  async function as(user: string, ...statements: string[]): Promise<string> {
    const client = await createConnection({
      host,
      user,
      password,
      ssl: { rejectUnauthorized: false },
      rowsAsArray: true,
    });
    let rows: unknown;
    try {
      for (const statement of statements) [rows] = await client.query(statement);
    } finally {
      client.destroy();
    }
    return String(rows);
  }
  const use = 'USE `shop-orders`';

  await t.test('options come and go, and the owner keeps its database', async () => {
    const before = await as('shop-blue', 'SHOW GRANTS');
    const privileges = [
      { privilege: 'ALL', database: 'test_*' },
      { privilege: 'SELECT', database: 'shop-orders' },
    ];
    await admin.keepOptions?.('shop-blue', {
      replication: true,
      monitoring: true,
      connectionLimit: 9,
      privileges,
    });
    assert.equal(
      await as('shop-blue', 'CREATE DATABASE test_a', 'SHOW BINARY LOGS', 'SELECT @@max_user_connections'),
      '9',
    );
    await assert.rejects(as('shop-blue', 'CREATE DATABASE testing'), /denied/);
    await admin.keepOptions?.('shop-blue', { superuser: true });
    await as('shop-blue', 'CREATE USER other', 'GRANT BACKUP_ADMIN ON *.* TO other');
    for (const bad of [
      { privilege: 'NOT SUCH' },
      { privilege: 'NO_SUCH' },
      { privilege: 'RELOAD', database: 'a' },
    ])
      await assert.rejects(async () => admin.keepOptions?.('shop-blue', { privileges: [bad] }));
    await admin.keepOptions?.('shop-blue', {});
    assert.equal(await as('shop-blue', 'SHOW GRANTS'), before);
    await admin.keepUser('shop-blue', null, '2');
    assert.equal(await as('shop-blue', 'SELECT @@max_user_connections'), '0');
  });

  await t.test('init SQL runs as the owner, and goes on with the entry that has failed', async () => {
    const outcomeOf = async (...initSql: string[]) => {
      await admin.setUp(setupOf('shop-orders', { initSql }), password);
      return (await admin.look()).setups?.['shop-orders'] ?? '';
    };
    const first = 'CREATE TABLE t (n int PRIMARY KEY); CREATE FUNCTION unit() RETURNS int RETURN 1';
    const trigger = 'CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW BEGIN SET NEW.n = unit(); END';
    assert.match(await outcomeOf(first, 'CREATE DATABASE others'), /^failed .*denied/);
    assert.match(await outcomeOf(first, 'DO SLEEP(100)'), /^failed .*timeout/);
    for (const _twice of [1, 2]) assert.equal(await outcomeOf(first, trigger), 'done');
    assert.equal(
      await as('shop-blue', use, 'INSERT INTO t VALUES (5)', 'SELECT n, @@collation_database FROM t'),
      '1,utf8mb4_bin',
    );
  });

  await t.test('a second login runs a migration', async () => {
    await admin.keepOptions?.('shop-green', { actsAs: 'shop-blue' });
    await as('shop-green', use, 'ALTER TABLE t ADD m int', 'CREATE VIEW v AS SELECT m FROM t');
    await as('shop-blue', use, 'SELECT * FROM v');
    await admin.keepOptions?.('shop-green', {});
    await assert.rejects(as('shop-green', use), /denied/);
  });

  await t.test('each user has its own choice of generated keys, and no login depends on it', async () => {
    const generates = (user: string) => as(user, 'SELECT @@sql_generate_invisible_primary_key');
    const isStale = async () => (await admin.look()).isSessionHookStale === true;
    await sql(`CREATE USER by_hand IDENTIFIED BY '${password}'`);
    await admin.keepOptions?.('shop-green', { actsAs: 'shop-blue', generatedPrimaryKeys: 'Disabled' });
    assert.deepEqual(await Promise.all(['shop-green', 'shop-blue', 'by_hand'].map(generates)), [
      '0',
      '1',
      '1',
    ]);
    assert.equal(await isStale(), false);
    await as('shop-green', use, 'CREATE TABLE later (n int)', 'ALTER TABLE later ADD PRIMARY KEY (n)');
    assert.equal(await as('shop-green', 'SELECT CURRENT_ROLE()'), '`shop-blue`@`%`');
    const login = {
      host,
      user: 'shop-green',
      password,
      database: 'shop-orders',
      ssl: { rejectUnauthorized: false },
    };
    const session = await createConnection(login);
    await session.query('TABLE later').finally(() => session.destroy());
    await assert.rejects(as('shop-green', 'SET sql_log_bin = 0'), /denied/);

    await sql('SET GLOBAL sql_generate_invisible_primary_key = OFF');
    await admin.keepOptions?.('shop-green', { actsAs: 'shop-blue', generatedPrimaryKeys: 'Enabled' });
    assert.deepEqual(await Promise.all(['shop-green', 'shop-blue'].map(generates)), ['1', '0']);
    assert.equal(await as('shop-green', 'SELECT CURRENT_ROLE()'), '`shop-blue`@`%`');
    for (const damage of [
      'DROP DATABASE quorate',
      "SET GLOBAL init_connect = ''",
      "SET GLOBAL mandatory_roles = ''",
    ]) {
      await sql(damage);
      assert.ok(await isStale(), damage);
      await admin.keepSessionHook();
      assert.equal(await generates('shop-green'), '1');
    }

    await admin.keepOptions?.('shop-green', {});
    assert.equal(await sql('SELECT CONCAT(@@init_connect, @@mandatory_roles)'), '');
    await sql("SET GLOBAL init_connect = 'DO 1', GLOBAL sql_generate_invisible_primary_key = ON");
    await assert.rejects(
      async () => admin.keepOptions?.('shop-green', { generatedPrimaryKeys: 'Disabled' }),
      /init_connect/,
    );
    await sql("SET GLOBAL init_connect = ''");
  });

  await t.test('a name of 63 characters is granted, or refused before it exists', async () => {
    const long = `shop_${'a'.repeat(50)}_of_2027`;
    await admin.keepDatabase(long, 'shop-blue');
    await as('shop-blue', `CREATE TABLE ${long}.t (n int)`);
    await assert.rejects(admin.keepDatabase(`shop${'_'.repeat(59)}`, 'shop-blue'), /each _ counts twice/);
  });

  await t.test('a dump leaves out the views whose table is gone', async () => {
    await sql(
      use,
      'CREATE TABLE gone (n int)',
      'CREATE VIEW broken AS SELECT n FROM gone',
      'CREATE VIEW above AS TABLE broken',
      'DROP TABLE gone',
    );
    const left = await unopenedTablesOf(host, { password } as never);
    assert.deepEqual(left.sort(), ['shop-orders.above', 'shop-orders.broken']);
  });

  await t.test('it has named time zones, and takes an UPDATE of 80 MB', async () => {
    const converted = "SELECT HOUR(CONVERT_TZ('2027-07-01 12:00', 'UTC', 'Europe/Berlin'))";
    await until('the zones are loaded', async () => (await sql(converted)) === '14');
    const rows =
      "INSERT INTO big WITH RECURSIVE c (n) AS (SELECT 1 UNION SELECT n + 1 FROM c WHERE n < 80) SELECT n, REPEAT('a', 1e6) FROM c";
    await sql(
      use,
      'CREATE TABLE big (n int PRIMARY KEY, text longtext)',
      rows,
      "UPDATE big SET text = REPEAT('b', 1e6)",
    );
  });
});

test('MongoDB', async (t) => {
  const {
    hosts: [host = ''],
    access,
  } = await startSet(t, [newFolder()]);
  const admin = connectMongodb(host, { ...optionsOf(t), password: access.password });
  await admin.keepUser('shop-api', password, '1');
  const client = new MongoClient(
    `mongodb://shop-api:${password}@${host}/?authSource=app&directConnection=true`,
  );
  t.after(() => client.close());
  await admin.keepGrants?.('shop-api', [{ database: 'shop', access: 'readWrite' }], '1');
  await admin.keepOptions?.('shop-api', { monitoring: true, roles: [{ role: 'dbOwner', database: 'shop' }] });
  await admin.keepUser('shop-api', null, '2');
  await client.db('admin').command({ serverStatus: 1 });
  await client.db('shop').command({ profile: -1 });
  await assert.rejects(async () => admin.keepOptions?.('shop-api', { roles: [{ role: 'missing' }] }));
  await assert.rejects(client.db('admin').command({ serverStatus: 1 }), /not authorized/);
  await client.db('shop').collection('orders').insertOne({});

  await t.test('a user logs in at its authSource, with the rights that it has at any moment', async () => {
    async function as(authSource: string, database: string): Promise<void> {
      const other = new MongoClient(
        `mongodb://Web:${password}@${host}/?authSource=${authSource}&directConnection=true`,
      );
      await other
        .db(database)
        .collection('orders')
        .insertOne({})
        .finally(() => other.close());
    }
    const keepAt = (authSource: string) => admin.keepUser('Web', password, '1', [], null, { authSource });
    await keepAt('admin');
    await admin.keepDatabase('Blog', 'Web');
    await admin.keepGrants?.('Web', [{ database: 'shop', access: 'readWrite' }], '1');
    for (const database of ['Blog', 'shop']) await as('admin', database);
    assert.deepEqual(await admin.drift?.checkUser?.('Web', password), {});

    await keepAt('Blog');
    await assert.rejects(as('admin', 'Blog'), /Authentication failed/);
    await as('Blog', 'Blog');
    await assert.rejects(as('Blog', 'shop'), /not authorized/);
    await admin.keepDatabase('Blog', 'shop-api');
    await assert.rejects(as('Blog', 'Blog'), /not authorized/);

    await client.db('Blog').command({ grantRolesToUser: 'Web', roles: ['read'] });
    assert.deepEqual(await admin.drift?.checkUser?.('Web', password), { password: true });
    await admin.endUser('Web');
    await assert.rejects(as('Blog', 'Blog'), /Authentication failed/);
  });
});
