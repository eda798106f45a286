import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { backupDriver } from '../../libs/engines/postgres/backup/index.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { programs } from '../../libs/engines/postgres/pod/files.ts';
import { startScript, unpack } from '../../libs/engines/postgres/pod/start.ts';
import { folders } from '../../libs/members/backup/job.ts';
import { drawStatement } from '../explore/workloads/postgres.ts';
import { installForTests } from '../support/install.ts';
import { createRandom } from '../support/random.ts';
import { until } from '../support/wait.ts';
import { differences, saveIn } from './copying.ts';
import { password } from './mysql/servers.ts';
import { dropsDuring, dropTexts, restorer } from './partial.ts';
import { postgresFor } from './postgres-server.ts';

/** Partial restores and dumps on real servers. One server stands for the scratch cluster. pg_dump is the judge. */

await installForTests([servers]);
for (const name of ['pg_dump', 'psql'])
  symlinkSync(
    execFileSync('sh', ['-c', `${programs}; command -v ${name}`])
      .toString()
      .trim(),
    join(folders.program, name),
  );

const schema = `CREATE TYPE state AS ENUM ('open', 'paid');
  CREATE FUNCTION is_sane(int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
    IF (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) THEN RAISE 'it runs as a superuser'; END IF; RETURN $1 >= 0; END $$;
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.note := 'touched'; RETURN NEW; END $$;
  CREATE TABLE customers (id int PRIMARY KEY);
  CREATE TABLE invoices (id serial PRIMARY KEY, customer int REFERENCES customers, total int CHECK (is_sane(total)), states state[], note text);
  CREATE INDEX by_total ON invoices (is_sane(total));
  CREATE TABLE lines (id int PRIMARY KEY, invoice int REFERENCES invoices);
  CREATE VIEW totals WITH (security_barrier) AS SELECT id, total FROM invoices; CREATE VIEW big AS SELECT * FROM totals WHERE total > 5;
  GRANT SELECT ON invoices, big TO shop_reader;
  INSERT INTO customers VALUES (1); INSERT INTO invoices (customer, total, states) SELECT 1, n, '{open}' FROM generate_series(1, 2000) AS n;
  INSERT INTO lines VALUES (1, 1);
  CREATE TRIGGER touch BEFORE UPDATE ON invoices FOR EACH ROW EXECUTE FUNCTION touch()`;

const tenant = { prefix: 'shop', extensions: [] };

test('PostgreSQL', async (t) => {
  const [live, scratch] = [await postgresFor(t), await postgresFor(t)];
  const serversOf = ({ host }: { host: string }) => ({
    hosts: [host],
    access: { password, signal: t.signal },
  });
  const restore = restorer(backupDriver, serversOf(live), serversOf(scratch));
  for (const { admin } of [live, scratch])
    for (const user of ['shop_api', 'shop_reader', 'blog_api']) await admin.keepUser(user, password, '1');

  async function as(user: string, database: string, sql: string, server = live): Promise<string> {
    const client = await server.logIn(user, database);
    try {
      return [await client.query({ text: sql, rowMode: 'array' })].flat().at(-1)?.rows.join('\n') ?? '';
    } finally {
      await client.end();
    }
  }
  let count = 0;
  /** The same on both servers. */
  async function newDatabase(sql = schema): Promise<string> {
    const name = `shop_db${++count}`;
    for (const server of [live, scratch]) {
      await server.admin.keepDatabase(name, 'shop_api', true);
      await as('shop_api', name, sql, server);
    }
    return name;
  }
  async function dump(database: string, ...args: string[]): Promise<string> {
    const all = ['--host', live.host, '--username', 'quorate-admin', ...args, database];
    const { stdout } = await promisify(execFile)(join(folders.program, 'pg_dump'), all, {
      env: { PGPASSWORD: password },
      maxBuffer: 1 << 28,
    });
    return stdout.replaceAll(/^\\(un)?restrict .*\n/gm, '');
  }
  const leftovers = (database: string) =>
    live.ask(
      `SELECT datname::text FROM pg_database WHERE datname LIKE 'quorate%' UNION SELECT rolname FROM pg_roles WHERE rolname LIKE 'quorate-restore%'
        UNION SELECT nspname FROM pg_namespace WHERE nspname LIKE 'quorate%'`,
      database,
    );

  await t.test('a dropped table gets its name back, with all that was dropped along with it', async () => {
    const database = await newDatabase();
    const before = await dump(database);
    await as(
      'shop_api',
      database,
      'DROP TABLE invoices CASCADE; DROP TYPE state; DROP FUNCTION touch, is_sane',
    );
    const asked = restore({ database, table: 'invoices', tenant });
    await asked.interruptAt(/^loading/);
    await asked.interruptAt(/^comparing/);
    const outcome = await asked.runInterrupted('copy');
    assert.equal(outcome?.name, 'invoices');
    assert.equal(await dump(database), before);
    for (const along of [
      'view public.big',
      'lines_invoice_fkey',
      'type public.state',
      'function public.touch',
    ])
      assert.ok(
        outcome?.notes.some((note) => note.includes(along) && note.endsWith('restored too')),
        `${along}: ${outcome?.notes}`,
      );
    assert.match(outcome?.checked ?? '', /^\d\d objects, 1 compared by checksum$/);
    assert.deepEqual(await leftovers(database), []);
  });

  await t.test(
    'a table lands beside one that exists, with its present grants, and holds up no other',
    async () => {
      const database = await newDatabase();
      await as(
        'shop_api',
        database,
        'UPDATE invoices SET total = 0; REVOKE ALL ON invoices FROM shop_reader; GRANT SELECT (id) ON invoices TO blog_api',
      );
      const asked = restore({ database, table: 'invoices', tenant });
      const { name, notes = [] } = (await asked.run('copy')) ?? {};
      assert.equal(name, `invoices_restored_${asked.suffix}`);
      assert.equal(
        await as('shop_api', database, `SELECT max(total), (SELECT max(total) FROM totals) FROM ${name}`),
        '2000,0',
      );
      const rights = `SELECT has_table_privilege('shop_reader', '${name}', 'SELECT'), has_column_privilege('blog_api', '${name}', 'id', 'SELECT')`;
      assert.equal(await as('shop_api', database, rights), 'false,true');
      await as('shop_api', database, 'DELETE FROM lines; DELETE FROM invoices; DELETE FROM customers');
      assert.match(notes.join(), /invoices_customer_fkey.* was left out/);
      await assert.rejects(
        restore({ database, table: 'invoices', as: 'lines' }).run('check'),
        /lines exists already/,
      );
    },
  );

  await t.test(
    'a replaced table is kept, its views and keys move on, and an undo brings it back',
    async () => {
      const database = await newDatabase();
      const restored = await dump(database, '--schema-only');
      await as(
        'shop_api',
        database,
        `ALTER TABLE invoices ADD extra int REFERENCES customers; UPDATE invoices SET total = 0;
      INSERT INTO invoices (total) VALUES (1); INSERT INTO lines VALUES (2, 2001)`,
      );
      const ruined = await dump(database);
      const asked = restore({ database, table: 'invoices', replace: true, tenant });
      const { kept, notes = [] } = (await asked.runInterrupted('copy')) ?? {};
      assert.equal(kept, `table replaced_${asked.suffix}.invoices`);
      assert.equal(await as('shop_api', database, 'SELECT count(*) FROM big'), '1995');
      assert.match(notes.join(), /lines_invoice_fkey of public.lines is NOT VALID/);
      assert.equal(
        (await dump(database, '--schema-only', `--exclude-schema=replaced_*`)).replace(' NOT VALID', ''),
        restored,
      );
      assert.equal(await as('shop_api', database, `SELECT last_value FROM invoices_id_seq`), '2001');
      await as(
        'shop_api',
        database,
        'ALTER TABLE lines DROP CONSTRAINT lines_invoice_fkey, ADD FOREIGN KEY (id) REFERENCES invoices',
      );
      await as(
        'shop_api',
        database,
        'ALTER TABLE lines DROP CONSTRAINT lines_id_fkey; DELETE FROM lines WHERE id = 2; ALTER TABLE lines ADD FOREIGN KEY (invoice) REFERENCES invoices',
      );
      assert.equal((await asked.runInterrupted('undo'))?.kept, `table undone_${asked.suffix}.invoices`);
      assert.equal((await asked.run('expire'))?.kept, undefined);
      await as('shop_api', database, 'INSERT INTO lines VALUES (2, 2001)');
      assert.equal(await dump(database), ruined);
      assert.deepEqual(await leftovers(database), []);
    },
  );

  await t.test('nothing that depends on a table is dropped', async () => {
    const database = await newDatabase();
    const refused = async (sql: string, why: RegExp) => {
      await as('shop_api', database, sql);
      const before = await dump(database);
      await assert.rejects(asked.run('copy'), why);
      assert.equal(await asked.run('discard'), undefined);
      assert.equal(await dump(database), before);
    };
    const asked = restore({ database, table: 'invoices', replace: true });
    await refused(
      'CREATE MATERIALIZED VIEW sums AS SELECT sum(total) FROM invoices',
      /depend on it: materialized view public.sums/,
    );
    await refused(
      'DROP MATERIALIZED VIEW sums; ALTER TABLE invoices ADD extra int; CREATE VIEW extras AS SELECT extra FROM invoices',
      /view public.extras does not fit/,
    );
    await as('shop_api', database, 'DROP VIEW extras');
    const reader = await live.logIn('shop_api', database);
    await reader.query('BEGIN; SELECT FROM invoices');
    await assert.rejects(asked.run('copy'), { code: 'PARTIAL_RESTORE_BUSY' });
    await reader.end();
    await asked.run('copy');
    await as('shop_api', database, `CREATE VIEW old AS SELECT id FROM replaced_${asked.suffix}.invoices`);
    await assert.rejects(asked.run('expire'), /other objects depend on it/);
  });

  await t.test('a partitioned table with an odd name comes with its partitions', async () => {
    const database =
      await newDatabase(`CREATE SCHEMA "S s"; CREATE TABLE "S s"."a'b""c" (id int GENERATED ALWAYS AS IDENTITY, day int, PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
      CREATE TABLE "S s".early PARTITION OF "S s"."a'b""c" FOR VALUES FROM (0) TO (5); CREATE TABLE "S s".late PARTITION OF "S s"."a'b""c" DEFAULT;
      INSERT INTO "S s"."a'b""c" (day) SELECT generate_series(1, 9)`);
    const before = await dump(database);
    await assert.rejects(restore({ database, table: 'S s.early' }).run('copy'), /is a part of "S s"/);
    await assert.rejects(
      restore({ database, table: 'late' }).run('copy'),
      /had no table public.late at that time. It had "S s".late/,
    );
    await as('shop_api', database, 'TRUNCATE "S s".late');
    const asked = restore({ database, table: `S s.a'b"c`, replace: true });
    assert.match((await asked.run('copy'))?.checked ?? '', / 2 compared by checksum/);
    await asked.run('expire');
    assert.equal(await dump(database), before);
  });

  await t.test('a database lands beside, with the same owner and grants', async () => {
    const database = await newDatabase(`CREATE EXTENSION citext; ${schema}`);
    await live.admin.keepGrants?.('shop_reader', [{ database, access: 'read' }], '1');
    await as('shop_api', database, 'UPDATE invoices SET total = 0');
    const asked = restore({ database, as: 'shop_before', tenant });
    await asked.interruptAt(/^loading/);
    await asked.runInterrupted('copy');
    assert.equal(
      await as('shop_reader', 'shop_before', 'SELECT max(total), count(*) FROM invoices, customers'),
      '2000,2000',
    );
    await assert.rejects(as('blog_api', 'shop_before', 'SELECT 1'), /permission denied for database/);
    await live.admin.keepGrants?.('shop_reader', [], '2');
    await assert.rejects(as('shop_reader', 'shop_before', 'SELECT 1'), /permission denied for database/);
    await as('shop_api', 'shop_before', 'DROP EXTENSION citext');
    await as('shop_api', 'postgres', 'DROP DATABASE shop_before');
    await assert.rejects(as('blog_api', 'postgres', 'TABLE quorate.restores'), /permission denied/);
  });

  await t.test('a database is replaced while clients connect, and an undo brings it back', async () => {
    const database = await newDatabase();
    const restored = await dump(database, '--create');
    await as('shop_api', database, 'DROP TABLE lines; UPDATE invoices SET total = 0');
    const ruined = await dump(database, '--create');
    let isOver = false;
    const clients = [1, 2, 3].map(async () => {
      while (!isOver) await as('shop_api', database, 'SELECT pg_sleep(0.2)').catch(() => undefined);
    });
    const asked = restore({ database, replace: true, tenant });
    const sorted = (text: string) => text.split('\n').sort().join('\n');
    try {
      assert.equal(
        (await asked.runInterrupted('copy'))?.kept,
        `database ${database}_replaced_${asked.suffix}`,
      );
      assert.equal(sorted(await dump(database, '--create')), sorted(restored));
      assert.equal(
        await as('shop_api', `${database}_replaced_${asked.suffix}`, 'SELECT max(total) FROM invoices'),
        '0',
      );
      // A Restore that is created again changes nothing.
      assert.ok((await asked.run('check'))?.kept);
      await asked.runInterrupted('undo');
      assert.equal(sorted(await dump(database, '--create')), sorted(ruined));
    } finally {
      isOver = true;
      await Promise.all(clients);
    }
    await asked.run('expire');
    assert.deepEqual(await live.ask(`SELECT datname FROM pg_database WHERE datname LIKE '${database}%'`), [
      { datname: database },
    ]);
  });

  await t.test(
    'a tenant gets no right back that was taken from it, and nothing that does not fit',
    async () => {
      const database = await newDatabase();
      const code = `CREATE EXTENSION dblink; CREATE FUNCTION lend() RETURNS int SECURITY DEFINER LANGUAGE sql AS 'SELECT 1';
      GRANT EXECUTE ON FUNCTION pg_read_file(text) TO shop_api; CREATE TABLE theirs (); CREATE ROLE gone; GRANT SELECT ON lines TO gone`;
      await scratch.ask(code, database);
      await assert.rejects(
        restore({ database, tenant }).run('copy'),
        /roles that no longer exist: create gone/,
      );
      await live.ask('CREATE ROLE gone');
      for (const right of [
        /function lend of quorate-admin/,
        /extension dblink/,
        /privilege of shop_api on function pg_read_file/,
      ])
        await assert.rejects(restore({ database, tenant }).run('copy'), right);
      await assert.rejects(
        restore({ database, table: 'theirs', tenant }).run('copy'),
        /belongs to quorate-admin/,
      );
      await assert.rejects(
        restore({ database: 'shop_never' }).run('copy'),
        /no database shop_never at that time/,
      );
      assert.equal((await restore({ database, table: 'theirs' }).run('copy'))?.name, 'theirs');
      assert.deepEqual(await leftovers(database), []);
    },
  );

  await t.test('random schemas come back whole, and so does a backup of the type dump', async (inner) => {
    await scratch.ask('CREATE DATABASE workload');
    const client = await scratch.logIn('quorate-admin', 'workload');
    const random = createRandom(Number(process.env['SEED'] ?? 1), 'workload');
    await client.query('SET ROLE postgres');
    for (let left = 400; left > 0; left--) await client.query(drawStatement(random)).catch(() => undefined);
    await client.end();
    await live.ask('CREATE ROLE clerk; CREATE ROLE auditor');
    assert.equal((await restore({ database: 'workload' }).run('copy'))?.name, 'workload');

    await live.ask('ALTER ROLE postgres NOLOGIN');
    await live.ask(`CREATE DATABASE "odd '""name" TEMPLATE template0 ENCODING LATIN1 LOCALE 'C'`);
    const { access } = serversOf(live);
    const backup = (await backupDriver.dump?.copy([live.host], access)) ?? assert.fail();
    const copy = await postgresFor(inner, undefined, {
      script: `(${unpack}\n); [ -e /data/db ] || mv /data/restored /data/db || exit\n${startScript}`,
      async prepare(folder) {
        await saveIn(folder, backup);
        chmodSync(join(folder, 'backup'), 0o777);
      },
    });
    const contents = (await backupDriver.contents?.()) ?? assert.fail();
    assert.deepEqual(
      await differences(await contents.open([live.host], access), await contents.open([copy.host], access)),
      [],
    );
    assert.equal(await as('shop_api', 'shop_db1', 'SELECT count(*) FROM big', copy), '1995');
  });

  for (const compression of ['off', 'pglz', 'lz4', 'zstd'])
    await t.test(`the WAL tells what was dropped, with wal_compression = ${compression}`, async () => {
      await live.ask(`ALTER SYSTEM SET wal_compression = ${compression}`);
      await live.ask('SELECT pg_reload_conf()');
      const tables = ['a', 'b', 'c', 'side.d', 'kept'].map(
        (name) => `CREATE TABLE ${name} (id serial PRIMARY KEY, note text)`,
      );
      const database = await newDatabase(`CREATE SCHEMA side; ${tables.join('; ')}`);
      const lsn = await as('shop_api', database, 'SELECT pg_current_wal_lsn()');
      const times: number[] = [];
      const drops = await dropsDuring(backupDriver, serversOf(live), async () => {
        const checkpoint = 'SELECT FROM pg_control_checkpoint() WHERE redo_lsn >= ';
        await until(
          'the archiver has asked for a checkpoint',
          async () => (await live.ask(`${checkpoint}'${lsn}'`)).length > 0,
        );
        for (const sql of [
          ...[
            'DROP TABLE a',
            'TRUNCATE b',
            'TRUNCATE b',
            'VACUUM FULL kept',
            'ALTER TABLE kept ALTER id TYPE bigint',
          ],
          ...[
            'BEGIN; DROP TABLE kept; ROLLBACK',
            'CREATE TEMP TABLE t (); DROP TABLE t',
            'ALTER TABLE c RENAME TO e',
          ],
          ...['BEGIN; SAVEPOINT s; DROP TABLE e; RELEASE s; COMMIT', 'DROP SCHEMA side CASCADE'],
        ]) {
          times.push(Date.now());
          await as('shop_api', database, sql);
        }
        await live.ask(`ALTER DATABASE ${database} RENAME TO moved`);
        await live.ask('DROP DATABASE moved');
      });
      assert.deepEqual(dropTexts(drops.filter(({ beforeMs }) => beforeMs >= (times[0] ?? 0))), [
        ...['dropped DB a', 'truncated DB b', 'truncated DB b', 'dropped DB e', 'dropped DB side.d'].map(
          (each) => each.replace('DB', database),
        ),
        'dropped moved',
      ]);
      assert.ok((drops.findLast(({ table }) => table === 'a')?.beforeMs ?? Number.NaN) < (times[1] ?? 0));
    });
});
