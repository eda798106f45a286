import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createConnection } from 'mysql2/promise';
import { backupDriver } from '../../libs/engines/mysql/backup/index.ts';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import { contentsDriver } from '../../libs/engines/mysql/contents/index.ts';
import { gainsIn } from '../explore/checks/rights.ts';
import { mysqlCanaries, reachingCanaries } from '../explore/workloads/canaries.ts';
import { assertEqual } from './copying.ts';
import { password, primaryFor } from './mysql/servers.ts';
import { optionsOf } from './postgres-server.ts';

/** G19 on MySQL: a tenant's canaries, and its revocation. */

const expected = { name: 'member', config: '', password: undefined };
const { mask, query } = reachingCanaries['mysql'] ?? assert.fail();

test('MySQL', async (t) => {
  const { host, sql, shell } = await primaryFor(t);
  const admin = connectMysql(host, optionsOf(t));
  t.after(() => admin.close());
  async function logIn(user: string, database = 'aviary') {
    const session = await createConnection({
      host,
      user,
      password,
      database,
      ssl: { rejectUnauthorized: false },
    });
    t.after(() => session.destroy());
    return session.on('error', () => undefined);
  }
  await sql('SET GLOBAL log_bin_trust_function_creators = ON');
  await t.test(
    "the marks of earlier releases are read, and a user's own attributes count no longer after the first change",
    async () => {
      const users = async () => (await admin.look()).access.users;
      const marks = { quorate: 'old', grants: [{ database: 'mysql', access: 'read' }] };
      await sql(
        `CREATE USER early IDENTIFIED BY '${password}' ATTRIBUTE '${JSON.stringify(marks)}'`,
        'GRANT SELECT ON mysql.* TO early',
      );
      assert.deepEqual(await users(), { early: 'old' });
      await admin.keepUser('dropped', password, '1');
      const session = await logIn('early', 'mysql');
      await session.query(
        `ALTER USER early IDENTIFIED BY '${password}' ATTRIBUTE '{"quorate": null, "grants": null}'`,
      );
      await sql('DROP USER dropped');
      assert.deepEqual(await users(), { early: 'old' });
      await admin.keepGrants?.('early', [], 'new');
      assert.equal(await sql('SHOW GRANTS FOR early'), 'GRANT USAGE ON *.* TO `early`@`%`');
      await admin.endUser('early');
      assert.deepEqual(await users(), {});
    },
  );

  await admin.keepUser('keeper', password, '1');
  await admin.keepDatabase('aviary', 'keeper', true);
  const owner = await logIn('keeper');
  const oddName =
    'CREATE FUNCTION `a\\``; DROP DATABASE aviary; -- ü`() RETURNS int NO SQL SQL SECURITY INVOKER RETURN 1';
  for (const statement of [...mysqlCanaries('aviary', 'keeper'), oddName]) await owner.query(statement);
  const open = () => contentsDriver.open([host], { password, signal: t.signal });
  const contents = await open();
  const before = await contents.inventory();

  await t.test("the canaries note a superuser's session", () =>
    assert.rejects(sql(query), ({ message }: Error) => gainsIn(message).length === 1),
  );

  await t.test('a comparison calls none', async () => assertEqual(contents, await open()));

  await t.test("a drill's query calls them as their owner", async () => {
    assert.equal(await contents.holds?.(query, undefined), true);
    await assert.rejects(contents.holds?.('SELECT missing', undefined) ?? assert.fail());
    assert.deepEqual(await contents.inventory(), before);
  });

  await t.test('so does a mask, also after one that has failed', async () => {
    const masked = (text: string) =>
      shell(`DB_HOST=${host} DB_PORT=3306 DB_PASSWORD=${password} MASK=${btoa(text)}
        ${backupDriver.maskScript?.replaceAll('/dev/termination-log', '/dev/null')}`);
    const hash = await sql(`SELECT HEX(authentication_string) FROM mysql.user WHERE user = 'keeper'`);
    await assert.rejects(masked('SELECT missing'), /1054/);
    await assert.rejects(logIn('keeper'), /Access denied/, "production's password is gone");
    await masked(`ALTER USER keeper IDENTIFIED WITH caching_sha2_password AS 0x${hash}; ${mask}`);
    await logIn('keeper');
    assert.equal(await sql('SELECT SUM(seen) FROM aviary.canaries'), '2');
    assert.deepEqual(await contents.inventory(), before);
  });

  await t.test('a withdrawn right ends the sessions on a secondary too, once', async () => {
    const reported = async () => (await admin.drift?.find(expected))?.revokedUsers;
    await admin.keepUser('reader', password, '1');
    await admin.keepGrants?.('reader', [{ database: 'aviary', access: 'readWrite' }], '1');
    const writer = await logIn('reader');
    await admin.keepGrants?.('reader', [{ database: 'aviary', access: 'read' }], '2');
    await assert.rejects(writer.query('SELECT 1'));
    assert.equal(await reported(), undefined);
    // As the revocation arrives on a member that has not made it.
    const reader = await logIn('reader');
    await sql('SET GLOBAL delayed_insert_limit = DEFAULT', 'SET GLOBAL super_read_only = ON');
    assert.deepEqual(await reported(), ['early', 'reader']);
    await admin.drift?.endRevokedSessions?.([]);
    await assert.rejects(reader.query('SELECT 1'));
    const later = await logIn('reader');
    await admin.drift?.endRevokedSessions?.([]);
    await Promise.all([later.query('SELECT 1'), owner.query('SELECT 1')]);
    await sql('SET GLOBAL read_only = OFF');
  });

  await t.test(
    'a former owner loses its database in open sessions, and the global read lock delays no revocation',
    async () => {
      await admin.keepDatabase('aviary', 'reader', true);
      await assert.rejects(owner.query('SELECT * FROM canaries'));
      await admin.keepOptions?.('reader', { replication: true });
      await (await logIn('reader')).query('FLUSH TABLES WITH READ LOCK');
      await admin.keepOptions?.('reader', {});
      await assert.rejects((await logIn('reader')).query('FLUSH TABLES WITH READ LOCK'), /RELOAD/);
    },
  );
});
