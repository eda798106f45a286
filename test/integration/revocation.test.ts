import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Client } from 'pg';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { password } from '../copies/mysql/servers.ts';
import { postgresFor } from '../copies/postgres-server.ts';
import { installForTests } from '../support/install.ts';
import { until } from '../support/wait.ts';

/** On real servers: a user of PostgreSQL cannot delay its revocation, or keep a right in an open session. */

await installForTests([servers]);

const expected = { name: 'member', config: '', password: undefined };
const database = 'shop_orders';

const assertEnded = (client: Client): Promise<unknown> =>
  until('the session has ended', () =>
    client.query('SELECT').then(
      () => false,
      () => true,
    ),
  );

test('PostgreSQL', async (t) => {
  const settings = 'fsync = off\nmax_prepared_transactions = 5\n';
  const primary = await postgresFor(t, undefined, { settings });
  const replica = await postgresFor(t, primary.host, { settings });
  await replica.admin.follow(primary.host, 'replica', false);
  const { admin, ask, logIn } = primary;
  const members = [primary, replica];
  const replayed = () =>
    until('the replica has it', async () => replica.admin.awaitReplay(await admin.shows()));
  const reported = () =>
    Promise.all(members.map(async (each) => (await each.admin.drift?.find(expected))?.revokedUsers));
  await admin.keepUser('shop_owner', password, '1');
  await admin.keepDatabase(database, 'shop_owner', true);
  await (await logIn('shop_owner', database)).query('CREATE TABLE t ()');

  async function newUser(name: string): Promise<Client> {
    await admin.keepUser(name, password, '1');
    await admin.keepGrants?.(name, [{ database, access: 'readWrite' }], '1');
    return logIn(name, database);
  }

  for (const [index, held] of [
    "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'other'",
    "BEGIN; ALTER ROLE CURRENT_USER SET work_mem = '1MB'",
    "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'other'; PREPARE TRANSACTION 'held'",
  ].entries())
    await t.test(`a login ends in spite of ${held}`, async () => {
      const name = `shop_${index}`;
      const client = await newUser(name);
      await client.query(held);
      await admin.endUser(name);
      await assertEnded(client);
      await assert.rejects(logIn(name, database), /not permitted to log in/);
    });

  await t.test("and in spite of a colleague's lock, while another team's transactions go on", async () => {
    const [, colleague, other] = [
      await newUser('shop_first'),
      await newUser('shop_second'),
      await newUser('blog_api'),
    ];
    await admin.keepOptions?.('shop_second', { memberOf: ['shop_first'] });
    await colleague.query("SET ROLE shop_first; BEGIN; ALTER ROLE shop_first PASSWORD 'other'");
    await other.query(
      "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'other'; PREPARE TRANSACTION 'innocent'; BEGIN",
    );
    await admin.endUser('shop_first');
    await assert.rejects(logIn('shop_first', database), /not permitted to log in/);
    await other.query('COMMIT');
    await other.query("ROLLBACK PREPARED 'innocent'");
  });

  for (const [right, give, use, withdraw] of [
    [
      'a grant',
      async () => undefined,
      'SET ROLE "quorate-write-shop_orders"',
      (name: string) => admin.keepGrants?.(name, [{ database, access: 'read' }], '2'),
    ],
    [
      'superuser',
      (name: string) => admin.keepOptions?.(name, { superuser: true }),
      'SET ROLE postgres',
      (name: string) => admin.keepOptions?.(name, {}),
    ],
  ] as const)
    await t.test(`${right} ends in the open sessions of every member, once`, async () => {
      const name = `shop_${right.replace(' ', '_')}`;
      await newUser(name);
      await give(name);
      await replayed();
      for (const each of members) await each.admin.drift?.endRevokedSessions?.([]);
      const open = (user: string) => Promise.all(members.map((each) => each.logIn(user, database)));
      const [sessions, others] = [await open(name), await open('shop_owner')];
      for (const client of sessions) await client.query(use);
      await withdraw(name);
      await replayed();
      assert.deepEqual(await reported(), [[name], [name]]);
      for (const each of members) await each.admin.drift?.endRevokedSessions?.([]);
      for (const client of sessions) await assertEnded(client);
      const later = await open(name);
      assert.deepEqual(await reported(), [undefined, undefined]);
      for (const each of members) await each.admin.drift?.endRevokedSessions?.([]);
      for (const client of [...later, ...others]) await client.query('SELECT FROM t');
    });

  await t.test('a higher level of a grant ends no session', async () => {
    await admin.keepUser('shop_reader', password, '1');
    await admin.keepGrants?.('shop_reader', [{ database, access: 'read' }], '1');
    await admin.keepGrants?.('shop_reader', [{ database, access: 'readWrite' }], '2');
    assert.equal((await admin.drift?.find(expected))?.revokedUsers, undefined);
  });

  await t.test('a session ends on a replica that has not replayed the revocation', async () => {
    await newUser('shop_late');
    await replayed();
    const reader = await replica.logIn('shop_late', database);
    await replica.ask('SELECT pg_wal_replay_pause()');
    await admin.endUser('shop_late');
    await replica.admin.drift?.endRevokedSessions?.(['shop_late']);
    await assertEnded(reader);
    await admin.drift?.endRevokedSessions?.([]);
  });

  await t.test('a user cannot hide behind huge settings, and those of an unmanaged role stay', async () => {
    const inflate = (what: string) => `DO $$ BEGIN EXECUTE format('ALTER ${what} SET search_path = %s',
      (SELECT string_agg('s' || md5(n::text), ',') FROM generate_series(1, 10000) AS n)); END $$`;
    await ask(`CREATE ROLE by_hand; ${inflate('ROLE by_hand')}`);
    assert.equal((await admin.drift?.find(expected))?.revokedUsers, undefined);
    const client = await newUser('shop_huge');
    await client.query(inflate('ROLE CURRENT_USER'));
    await (await logIn('shop_owner', database)).query(inflate(`DATABASE ${database}`));
    const known = async () => {
      const { users, databases } = (await admin.look()).access;
      return [users['shop_huge'], databases[database]];
    };
    assert.deepEqual(await known(), [undefined, undefined]);
    assert.deepEqual((await admin.drift?.find(expected))?.revokedUsers?.sort(), ['shop_huge', 'shop_owner']);
    await admin.drift?.endRevokedSessions?.([]);
    assert.deepEqual(await known(), ['1', 'shop_owner']);
    await assertEnded(client);
    assert.deepEqual(await admin.drift?.find(expected), { settings: {}, lockedUsers: ['shop_huge'] });
    const oversized =
      'SELECT setrole::regrole::text AS name FROM pg_db_role_setting WHERE pg_column_size(setconfig) > 9999';
    assert.deepEqual(await ask(oversized), [{ name: 'by_hand' }]);
  });

  await t.test('no session in template1 holds up the next database', async () => {
    await ask('GRANT CONNECT ON DATABASE template1 TO PUBLIC');
    const squatter = await logIn('shop_owner', 'template1');
    await admin.keepDatabase('blog_posts', 'blog_api', true);
    await assertEnded(squatter);
    await assert.rejects(logIn('shop_owner', 'template1'), /permission denied/);
  });
});
