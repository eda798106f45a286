import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import { adoption } from '../../libs/engines/mysql/adoption/index.ts';
import { keepRootPlugin } from '../../libs/engines/mysql/adoption/logins.ts';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import { serverLines } from '../../libs/engines/mysql/config.ts';
import { mysqlSpec } from '../../libs/engines/mysql/resource.ts';
import { sourceDriver } from '../../libs/engines/mysql/source/index.ts';
import { atHost } from '../../libs/engines/mysql/source/sessions.ts';
import { settingsOf } from '../../libs/engines/mysql/source/settings.ts';
import type { Survey } from '../../libs/reconciler/adoption.ts';
import type { SourceLink, SourceServer } from '../../libs/reconciler/source.ts';
import { until } from '../support/wait.ts';
import { type Follower, followerOf } from './mysql/follower.ts';
import { version } from './mysql/programs.ts';
import { password, type Server, serverFor } from './mysql/servers.ts';
import { type Source, sourceFor } from './mysql/sources.ts';

/** MySQL's side of `quorate adopt`, on real servers. */

const loginAt = ({ host }: Source, given = password): SourceServer => ({
  ...{ host, port: 3306, tls: undefined },
  ...{ username: 'root', password: given },
});

interface Asked {
  password?: string;
  variables?: Record<string, string>;
  wantsDump?: boolean;
  image?: string;
}

function surveyOf({ signal }: TestContext, source: Source, asked: Asked = {}): Promise<Survey | undefined> {
  const { password: text = password, variables = {}, wantsDump = false, image = 'mysql' } = asked;
  const variable = async (name: string) => (name in variables ? { text: variables[name] ?? '' } : undefined);
  return adoption.survey({
    ...{ signal, wantsDump, name: 'shop', mayRestart: false, server: loginAt(source, text) },
    login: { username: 'root', password: { text } },
    container: { image, words: [], variable, file: async () => undefined },
    secretOf: () => ({ name: 'login', key: 'root' }),
  });
}

const myCnfOf = (survey: Survey | undefined): string =>
  (survey?.objects?.[0]?.['data'] as Record<string, string> | undefined)?.['my.cnf'] ?? '';

/** As the CLI does. */
async function checked(t: TestContext, source: Source, spec: object, isDump: boolean): Promise<string> {
  const adopt = { workloads: ['statefulset/old'], services: ['old'] };
  const parsed = mysqlSpec.parse({ ...spec, source: { host: 'shop-source', adopt } });
  const { problems } = await sourceDriver
    .open({
      ...{ id: '00000000', isStandby: false, roomBytes: undefined, signal: t.signal, progress() {} },
      ...{ server: loginAt(source), version: parsed.version, adoption: { isDump, mayRestart: false } },
      settings: adoption.settings?.(parsed as never) ?? {},
      order: () => ({ members: [] }),
      access: () => ({ signal: t.signal }),
    })
    .check();
  return problems.join('; ');
}

async function clusterFor(t: TestContext, source: Source, isDump: boolean): Promise<[Server, Follower]> {
  const myCnf = myCnfOf(await surveyOf(t, source));
  const member = await serverFor(t, version, myCnf);
  await member.start();
  const config = { name: 'settings', lines: serverLines(myCnf) };
  const settings = settingsOf({ ...mysqlSpec.parse({}), config });
  return [
    member,
    followerOf(t, member, loginAt(source), false, { settings, adoption: { isDump, mayRestart: false } }),
  ];
}

const shop = [
  'CREATE DATABASE shop',
  'CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(20))',
  "CREATE USER clerk IDENTIFIED WITH mysql_native_password BY 'clerk'",
  'GRANT ALL ON shop.* TO clerk',
];

/** What versions print differently. */
const awkward = [
  `CREATE TABLE shop.odd (name VARCHAR(20), n INT(5) ZEROFILL, f FLOAT, d DOUBLE, m DECIMAL(9, 2), j JSON, at TIMESTAMP, day DATETIME(3),
    b BIT(3), e ENUM('a', 'é'), s SET('x', 'y'), y YEAR, t TEXT, raw BLOB, p POINT NOT NULL, many GEOMETRYCOLLECTION, old CHAR(3) CHARSET utf8,
    twice INT AS (n * 2), parent INT, PRIMARY KEY (name, n), KEY (t(5)), FULLTEXT (t), SPATIAL (p), FOREIGN KEY (parent) REFERENCES shop.orders (id))
    CHARSET utf8mb4`,
  `INSERT INTO shop.odd (name, n, f, d, m, j, day, b, e, s, y, t, raw, p, old) VALUES
    ('😀', 1, 1 / 3, 1e0 / 3, 1.10, '{"b": [1, "é"], "a": null}', NOW(3), 5, 'é', 'x,y', 1999, 'text', X'00ff', POINT(1, 2), 'é'),
    ('a', 2, -0e0, 1e300, 0, JSON_ARRAY(1.00, 1e0, 1e20, 1e0 / 3, NOW()), NULL, 0, 'a', '', 0, '', '', POINT(0, 0), '')`,
  'CREATE TABLESPACE own ADD DATAFILE "own.ibd"',
  'CREATE TABLE shop.spaced (id INT PRIMARY KEY) TABLESPACE own',
  'CREATE TABLE shop.parts (id INT PRIMARY KEY) PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (9), PARTITION high VALUES LESS THAN MAXVALUE)',
  'CREATE DEFINER = root@localhost VIEW shop.recent AS SELECT id FROM shop.orders WHERE id > 1',
  "CREATE TRIGGER shop.noting BEFORE INSERT ON shop.orders FOR EACH ROW SET NEW.note = 'noted'",
  'CREATE FUNCTION shop.doubled(n INT) RETURNS INT DETERMINISTIC RETURN 2 * n',
  'CREATE PROCEDURE shop.counting(OUT n BIGINT, IN t TEXT) SELECT COUNT(*) INTO n FROM shop.orders',
  'CREATE EVENT shop.daily ON SCHEDULE EVERY 1 DAY DO DO 1',
  "CREATE EVENT shop.off ON SCHEDULE EVERY '1:30' HOUR_MINUTE DISABLE DO DO 1",
  "CREATE USER reader IDENTIFIED BY 'reader' WITH MAX_USER_CONNECTIONS 3",
  'GRANT SELECT (Note) ON shop.orders TO reader',
  'GRANT EXECUTE ON FUNCTION shop.doubled TO reader',
  "CREATE USER admin IDENTIFIED BY 'admin'",
  'GRANT ALL ON *.* TO admin',
  "INSERT INTO mysql.time_zone VALUES (1, 'N')",
  "INSERT INTO mysql.time_zone_name VALUES ('UTC', 1)",
];

const insert = 'INSERT INTO shop.orders VALUES ()';
const orders = 'SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders';

const logsIn = async ({ host }: Server, user: string, given: string, query: string): Promise<string> => {
  const session = await createConnection({ host, user, password: given, rowsAsArray: true });
  return String((await session.query(query).finally(() => session.destroy()))[0]);
};

test('MySQL 8 with its defaults', async (t) => {
  const options =
    '--mysql-native-password=ON --character-set-server=utf8mb3 --sql-mode= --default-time-zone=+02:00';
  const source = await sourceFor(t, '8.4.2', password, options);
  await source.sql(...shop, ...awkward);
  const fence = adoption.fence({ server: loginAt(source), signal: t.signal });
  const state = `SELECT @@read_only, @@super_read_only, @@init_connect, @@event_scheduler,
    (SELECT GROUP_CONCAT(variable_name, '=', variable_value ORDER BY variable_name) FROM performance_schema.persisted_variables)`;

  await t.test('the survey carries its settings, and the check accepts them', async (t) => {
    const survey = await surveyOf(t, source);
    assert.equal(survey?.whyDump, undefined);
    assert.match(String(survey?.changes), /gtid_mode/);
    assert.deepEqual(serverLines(myCnfOf(survey)), [
      ...['character_set_server=utf8mb3', 'collation_server=utf8mb3_general_ci', 'skip_name_resolve=ON'],
      ...['sql_mode=', 'default_time_zone=+02:00', 'mysql_native_password=ON'],
    ]);
    const spec = survey?.spec('1Gi') ?? {};
    assert.deepEqual(spec['rootPasswordSecret'], { name: 'login', secretKey: 'root' });
    assert.equal(await checked(t, source, spec, false), '');
    assert.equal(await surveyOf(t, source, { password: 'wrong' }), undefined);
    assert.equal(await source.sql('SELECT @@gtid_mode'), 'OFF');
    const other = await surveyOf(t, source, { password: 'wrong', image: 'docker.io/bitnami/mariadb:11.4' });
    assert.match(String(other?.problems), /Quorate runs MySQL.*MariaDB/);
  });

  await t.test('the check refuses what loses a login, and what the group cannot hold', async (t) => {
    const tables = [
      'CREATE TABLE shop.keyless (n INT)',
      'CREATE TABLE shop.isam (n INT PRIMARY KEY) ENGINE = MyISAM',
    ];
    await source.sql(
      ...tables,
      'CREATE USER quorate',
      "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1'",
    );
    await source.sql(
      'CREATE VIEW shop.stale AS SELECT n FROM shop.keyless',
      'ALTER TABLE shop.keyless RENAME COLUMN n TO m',
    );
    const problems = await checked(t, source, { version: '9.6.0' }, true);
    await source.sql('DROP VIEW shop.stale');
    await source.sql('DROP TABLE shop.keyless, shop.isam', 'DROP USER quorate', 'RESET REPLICA ALL');
    for (const named of [
      /add one to shop.keyless/,
      /ENGINE=InnoDB on shop.isam/,
      /rename, lock or drop 'quorate'@'%'/,
      /lack mysql_native_password.*'clerk'@'%'/,
      /spec.rootPasswordSecret/,
      /is a replica/,
      /mend or drop shop.stale/,
    ])
      assert.match(problems, named);
  });

  await t.test('it takes a dump where GTIDs or replication are not safe', async (t) => {
    const why = async (asked?: Asked): Promise<string> => (await surveyOf(t, source, asked))?.whyDump ?? '';
    assert.match(await why({ wantsDump: true }), /asked for/);
    assert.match(await why({ variables: { MYSQL_REPLICATION_MODE: 'master' } }), /has replicas/);
    await source.sql("SET GLOBAL binlog_format = 'MIXED'");
    assert.match(await why(), /binlog_format is MIXED/);
    assert.match(await checked(t, source, {}, false), /set spec.source.adopt.method to dump/);
    const long = 'x'.repeat(33);
    await source.sql(
      "SET GLOBAL binlog_format = 'ROW'",
      `ALTER USER root IDENTIFIED BY '${long}' RETAIN CURRENT PASSWORD`,
    );
    assert.match(await why({ password: long }), /at most 32 bytes/);
    await source.sql('CREATE TABLE shop.scratch ENGINE = MEMORY SELECT 1 AS n', 'DROP TABLE shop.scratch');
    assert.match(await why(), /CREATE TABLE … SELECT/);
    await source.start(`${options} --skip-log-bin`);
    assert.match(await why(), /no binlog/);
    await source.start();
    assert.equal(await why(), '');
  });

  await t.test('the fence stops root, ends sessions, outlasts a restart, and is lifted exactly', async () => {
    await source.sql("SET PERSIST init_connect = 'SET @own = 1'", 'SET GLOBAL read_only = ON');
    const own = await source.sql(state);
    await fence.open();
    assert.equal(await source.sql(state), own);
    await fence.close();
    await fence.open();
    assert.equal(await source.sql(state), own);
    await source.sql('RESET PERSIST', "SET GLOBAL init_connect = '', read_only = OFF");

    const before = await source.sql(state);
    const [locking, open] = [await source.connect(), await source.connect()];
    const far = await source.connect({ user: 'clerk', password: 'clerk', localAddress: '127.0.0.9' });
    await locking.query('LOCK TABLES shop.spaced WRITE');
    for (const statement of ['BEGIN', insert]) await open.query(statement);
    await fence.close();
    for (const session of [locking, open, far]) await assert.rejects(session.query('COMMIT'));
    await source.start();
    await assert.rejects(source.sql(insert), /read-only/);
    const returned = await source.connect({ user: 'clerk', password: 'clerk' });
    await returned.query('SELECT 1').finally(() => returned.destroy());
    await adoption.fence({ server: loginAt(source), signal: t.signal }).open();
    assert.equal(await source.sql(state), before);
    assert.equal(await source.sql(orders), '');
  });

  await t.test('it moves online under a writer', async (t) => {
    const [member, follower] = await clusterFor(t, source, false);
    const acknowledged: number[] = [];
    const writer = await source.connect();
    const writing = (async () => {
      for (; ; await sleep(20))
        acknowledged.push(((await writer.query(insert))[0] as { insertId: number }).insertId);
    })().catch(({ message }: Error) => message);
    assert.deepEqual((await follower.order('Checking')).problems, []);
    await follower.firstCopy();
    follower.enter('Draining');
    await follower.reports('it is compared', ({ isPausable, problems }) => isPausable ?? problems);
    const pausedMs = Date.now();
    assert.equal((await follower.order('Draining', { pausedMs })).problems, undefined);
    await follower.order('Detaching', { pausedMs });
    assert.match(await writing, /read-only/);
    assert.equal(
      await logsIn(
        member,
        'clerk',
        'clerk',
        `SELECT COUNT(*) FROM shop.orders WHERE id IN (${acknowledged})`,
      ),
      `${acknowledged.length}`,
    );
    await logsIn(member, 'clerk', 'clerk', insert);
    assert.equal((await follower.order('CleaningUp', { pausedMs })).warning, undefined);
    follower.enter('Promoted');
    await source.start();
    assert.equal(await source.sql('SELECT @@gtid_mode, @@super_read_only'), 'ON,1');
  });
});

test('MySQL 5.7 by dump', async (t) => {
  const source = await sourceFor(t, '5.7.20', password, '--event-scheduler=ON');
  await source.sql(...shop, ...awkward, insert);
  await source.sql('CREATE EVENT shop.often ON SCHEDULE EVERY 1 SECOND DO SET GLOBAL max_error_count = 4711');
  const survey = await surveyOf(t, source);
  assert.match(survey?.whyDump ?? '', /cannot replicate from 5.7/);
  await source.sql(
    'CREATE VIEW shop.stale AS SELECT * FROM shop.recent',
    'RENAME TABLE shop.recent TO shop.latest',
  );
  const spec = survey?.spec('1Gi') ?? {};
  assert.equal(await checked(t, source, spec, true), 'these views are invalid: mend or drop shop.stale');
  await source.sql('DROP VIEW shop.stale');
  const [member, follower] = await clusterFor(t, source, true);

  async function reopen(): Promise<void> {
    follower.enter('Following', { reopens: true });
    await follower.reports('it is reopened', ({ isReopened }) => isReopened);
  }

  await t.test('the first pause loads the only member, and both sides are equal', async () => {
    follower.enter('Draining');
    await follower.reports('it is ready', ({ isPausable }) => isPausable);
    assert.equal(await member.sql('SELECT @@gtid_executed, COUNT(*) FROM mysql.time_zone_name'), ',1');
    const drained = follower.order('Draining', { pausedMs: 1 });
    const { problems: early } = await follower.reports(
      'it is loaded',
      ({ activity, problems }) => problems ?? activity === 'starting the group',
    );
    assert.equal(early, undefined);
    await member.beginGroup(true);
    const { problems, skipped } = await drained;
    assert.equal(problems, undefined);
    assert.match(String(skipped), /JSON in shop.odd/);
  });

  await t.test('a failed promotion reopens the source, and its events run again', async () => {
    await reopen();
    await source.sql(insert, 'DROP TABLE shop.parts', 'DROP USER admin', 'SET GLOBAL max_error_count = 1');
    await until(
      'the event runs',
      async () => (await source.sql('SELECT @@GLOBAL.max_error_count')) === '4711',
    );
  });

  await t.test('the comparison finds a write that a restart has let in', async () => {
    follower.enter('Following', { pausedMs: 2 });
    await until('it is copied', async () => (await member.sql(orders).catch(() => '')) === '1,2');
    await follower.order('Draining', { pausedMs: 2 });
    // As if the pod could not reach the source for a while.
    follower.enter('Promoted');
    await source.start();
    await source.sql(`UPDATE shop.odd SET j = '{"b": [2, "é"], "a": null}' WHERE n = 1`);
    assert.match(
      String((await follower.order('Draining', { pausedMs: 2 })).problems),
      /table shop.odd has other contents/,
    );
    await reopen();
  });

  await t.test('a later pause replaces the copy, and the logins are kept', async () => {
    const { problems, position } = await follower.order('Draining', { pausedMs: 3 });
    assert.equal(problems, undefined);
    assert.notEqual(await member.sql('SELECT @@GLOBAL.max_error_count'), '4711');
    await follower.order('Detaching', { pausedMs: 3 });
    assert.equal((await follower.order('CleaningUp', { pausedMs: 3, position })).warning, undefined);
    await logsIn(member, 'clerk', 'clerk', insert);
    assert.equal(
      await logsIn(member, 'reader', 'reader', 'SELECT shop.doubled(COUNT(note)) FROM shop.orders'),
      '6',
    );
    assert.equal(await member.sql("SHOW TABLES IN shop LIKE 'parts'"), '');
    assert.equal(
      await member.sql('SELECT event_name, status FROM information_schema.events ORDER BY 1'),
      'daily,ENABLED\noff,DISABLED\noften,ENABLED',
    );
    await member.start();
    assert.equal(
      await member.sql("SELECT user, plugin FROM mysql.user WHERE user IN ('root', 'admin')"),
      'root,mysql_native_password',
    );
    await member.beginGroup(false);
  });

  await t.test('no dump replaces a promoted cluster', async () => {
    follower.enter('Promoted');
    const late = followerOf(t, member, loginAt(source), false, {
      adoption: { isDump: true, mayRestart: false },
    });
    late.enter('Draining', { pausedMs: 4 });
    await late.reports('it is refused', ({ activity }) => activity?.includes('the cluster takes writes'));
    assert.equal(await member.sql('SELECT COUNT(*) FROM shop.orders'), '3');
  });
});

test('an empty root password does not expire on a replica', async (t) => {
  const { signal } = t;
  const native = 'mysql_native_password=ON\n';
  const [primary, replica] = [await serverFor(t, '8.4.2', native), await serverFor(t, '8.4.2', native)];
  const [source] = await Promise.all([sourceFor(t, '5.7.20', ''), primary.start(), replica.start()]);
  await primary.beginGroup(false);
  await replica.sql(
    `CHANGE REPLICATION SOURCE TO SOURCE_HOST = '${primary.host}', SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1`,
    `START REPLICA USER = 'quorate' PASSWORD = '${password}'`,
  );
  const plugin = "SELECT plugin FROM mysql.user WHERE user = 'root'";
  async function replicated(): Promise<string> {
    const gtids = await logsIn(primary, 'root', '', 'SELECT @@gtid_executed');
    await atHost(replica.host, { password, signal }, ({ ask }) =>
      ask('DO WAIT_FOR_EXECUTED_GTID_SET(?)', [gtids]),
    );
    return logsIn(replica, 'root', '', plugin);
  }
  const client = connectMysql(primary.host, { timeoutMs: 60_000, signal, password });
  await client.takePassword({ password: '' }).finally(() => client.close());
  assert.equal(await replicated(), 'caching_sha2_password');
  const link = { server: loginAt(source, ''), signal } as SourceLink;
  await atHost(primary.host, { password, signal }, (member) => keepRootPlugin(link, member, primary.host));
  assert.equal(await replicated(), 'mysql_native_password');
});
