import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createConnection } from 'mysql2/promise';
import { backupDriver } from '../../libs/engines/mysql/backup/index.ts';
import { connectMysql } from '../../libs/engines/mysql/client/client.ts';
import { sessionWith } from '../../libs/engines/mysql/client/session.ts';
import { drawStatement } from '../explore/workloads/mysql.ts';
import { createRandom } from '../support/random.ts';
import { password, primaryFor, type Server } from './mysql/servers.ts';
import { dropsDuring, dropTexts, restorer } from './partial.ts';

/** Partial restores on real servers. One server stands for the scratch cluster. mysqldump is the judge. */

const schema = [
  'CREATE TABLE customers (id int PRIMARY KEY)',
  `CREATE TABLE invoices (id int AUTO_INCREMENT PRIMARY KEY, customer int, total int, share float, note text, data json, twice int AS (2 * total),
    CONSTRAINT sane CHECK (total >= 0), CONSTRAINT of_customer FOREIGN KEY (customer) REFERENCES customers (id))`,
  'CREATE TABLE items (id int PRIMARY KEY, invoice int, CONSTRAINT of_invoice FOREIGN KEY (invoice) REFERENCES invoices (id) ON DELETE CASCADE)',
  'CREATE VIEW totals AS SELECT id, total FROM invoices',
  'CREATE VIEW big AS SELECT * FROM totals WHERE total > 5',
  'CREATE PROCEDURE ping() SELECT 1',
  "CREATE EVENT tidy ON SCHEDULE EVERY 1 YEAR STARTS '2035-01-01' DO DELETE FROM items",
  'INSERT INTO customers VALUES (1)',
  `INSERT INTO invoices (customer, total, share, note, data) WITH RECURSIVE s (n) AS (SELECT 1 UNION SELECT n + 1 FROM s WHERE n < 900)
    SELECT 1, n, n / 7, '😀?', JSON_OBJECT('n', n / 3e0) FROM s`,
  'INSERT INTO items VALUES (1, 1)',
  "CREATE TRIGGER touch BEFORE INSERT ON invoices FOR EACH ROW SET NEW.note = 'touched'",
];

const tenant = { prefix: 'shop', extensions: [] };

test('MySQL', async (t) => {
  const [live, scratch] = await Promise.all([primaryFor(t), primaryFor(t)]);
  const serversOf = ({ host }: Server) => ({ hosts: [host], access: { password, signal: t.signal } });
  const restore = restorer(backupDriver, serversOf(live), serversOf(scratch));
  const admins = [live, scratch].map(({ host }) =>
    connectMysql(host, { timeoutMs: 60_000, signal: t.signal, password }),
  );
  t.after(() => Promise.all(admins.map((each) => each.close())));
  const [admin = assert.fail()] = admins;
  for (const each of admins)
    for (const user of ['shop_api', 'shop_reader', 'blog_api']) await each.keepUser(user, password, '1');
  for (const server of [live, scratch]) await server.sql('SET GLOBAL log_bin_trust_function_creators = ON');

  async function as(user: string, database: string, statements: string[], { host } = live): Promise<string> {
    const session = await createConnection({
      ...sessionWith({ host, user, password }),
      database,
      rowsAsArray: true,
    });
    try {
      let rows: unknown;
      for (const statement of statements) [rows] = await session.query(statement);
      return Array.isArray(rows) ? rows.join('\n') : '';
    } finally {
      session.destroy();
    }
  }
  const own = (database: string, ...statements: string[]) => as('shop_api', database, statements);
  let count = 0;
  /** The same on both servers. */
  async function newDatabase(statements = schema): Promise<string> {
    const name = `shop_db${++count}`;
    for (const each of admins) await each.keepDatabase(name, 'shop_api', true);
    for (const server of [live, scratch]) await as('shop_api', name, statements, server);
    return name;
  }
  const dump = async (database: string, server = live): Promise<string> =>
    (
      await server.shell(
        `mysqldump --defaults-file=/data/client.cnf --single-transaction --set-gtid-purged=OFF --routines --events --hex-blob --skip-comments --column-statistics=0 ${database}`,
      )
    ).replaceAll(
      / CHARACTER SET \w+(?= COLLATE)| COLLATE utf8mb4_0900_ai_ci| ON (UPDATE|DELETE) NO ACTION| AUTO_INCREMENT=\d+/g,
      '',
    );
  const databases = (like: string) => live.sql(`SHOW DATABASES LIKE '${like}'`);

  await t.test('a dropped table gets its name back, with its trigger and its keys', async () => {
    const database = await newDatabase();
    const before = await dump(database);
    await own(database, 'ALTER TABLE items DROP FOREIGN KEY of_invoice', 'DROP TABLE invoices');
    const asked = restore({ database, table: 'invoices', tenant });
    await asked.interruptAt(/^loading/);
    await asked.interruptAt(/^comparing/);
    const outcome = await asked.runInterrupted('copy');
    assert.deepEqual([outcome?.name, outcome?.notes], ['invoices', []]);
    assert.match(outcome?.checked ?? '', /^\d+ objects, 1 compared by checksum/);
    assert.equal(await dump(database), before);
    assert.equal(await databases('quorate\\_%'), '');
  });

  await t.test('a table lands beside one that exists, with its grants, and holds up no other', async () => {
    const database = await newDatabase();
    await own(database, 'UPDATE invoices SET total = 0');
    await live.sql(`GRANT SELECT (total) ON ${database}.invoices TO blog_api`);
    const { notes = [] } =
      (await restore({ database, table: 'invoices', as: 'earlier', tenant }).run('copy')) ?? {};
    assert.equal(await as('blog_api', database, ['SELECT max(total) FROM earlier']), '900');
    await own(database, 'DELETE FROM invoices', 'DELETE FROM customers');
    for (const name of ['trigger touch', 'of_customer', 'of_invoice', 'constraint sane'])
      assert.match(notes.join(), RegExp(`${name}[^,]* was left out`));
  });

  for (const table of ['invoices', undefined])
    await t.test(
      `a replaced ${table ? 'table' : 'database'} is kept, no write misses its trigger, and an undo brings it back`,
      async () => {
        const database = await newDatabase();
        const restored = await dump(database);
        await own(
          database,
          'ALTER TABLE invoices ADD extra int',
          'UPDATE invoices SET total = 0',
          'CREATE TRIGGER late BEFORE DELETE ON invoices FOR EACH ROW SET @a = 1',
        );
        if (!table)
          await own(
            database,
            'CREATE TABLE newer (id int PRIMARY KEY)',
            'DROP VIEW big',
            'CREATE FUNCTION one() RETURNS int RETURN 1',
          );
        const ruined = await dump(database);
        const asked = restore({ database, table, replace: true, tenant });
        const aside = `${database}_replaced_${asked.suffix}`;
        assert.equal(
          (await asked.runInterrupted('copy'))?.kept,
          table ? `table ${aside}.invoices` : `database ${aside}`,
        );
        assert.equal(await dump(database), restored);
        assert.equal(await own(aside, 'SELECT max(total) FROM invoices'), '0');
        await asked.runInterrupted('undo');
        assert.equal(await dump(database), ruined);
        await asked.run('expire');
        assert.equal(await databases(`${database}%`), database);
        await assert.rejects(own(database, `CREATE DATABASE ${aside}`), /Access denied/);

        let [isOver, written] = [false, 0];
        const writing = (async () => {
          for (; !isOver; written++) await own(database, 'INSERT INTO invoices (total) VALUES (1000)');
        })();
        const again = restore({ database, table, replace: true });
        await again.run('copy').finally(() => {
          isOver = true;
        });
        await writing;
        const touched = (from: string) => `(SELECT count(*) FROM ${from}.invoices WHERE note = 'touched')`;
        assert.equal(
          await own(
            database,
            `SELECT ${touched(database)} + ${touched(`${database}_replaced_${again.suffix}`)}`,
          ),
          String(written),
        );
      },
    );

  await t.test('a database lands beside, and its grants end with those of the original', async () => {
    const database = await newDatabase();
    await admin.keepGrants?.('shop_reader', [{ database, access: 'read' }], '1');
    await own(database, 'UPDATE invoices SET total = 0');
    const { notes } = (await restore({ database, as: 'shop_before', tenant }).runInterrupted('copy')) ?? {};
    assert.deepEqual(notes, ['the event tidy was left out, because the copy has another name']);
    assert.equal(await as('shop_reader', 'shop_before', ['SELECT count(*) FROM big']), '895');
    await assert.rejects(
      own('shop_before', 'INSERT INTO items VALUES (2, 5000)'),
      /foreign key constraint fails/,
    );
    await assert.rejects(as('blog_api', 'shop_before', []), /Access denied/);
    await assert.rejects(as('shop_api', 'quorate', []), /Access denied/);
    await admin.keepGrants?.('shop_reader', [], '2');
    await assert.rejects(as('shop_reader', 'shop_before', []), /Access denied/);
  });

  await t.test('what cannot be done changes nothing', async () => {
    const database = await newDatabase();
    const before = await dump(database);
    const small = { bytes: 1 << 20, maxBytes: 0 };
    await assert.rejects(
      restore({ database, volume: small }).run('copy'),
      /needs about .* raise the cluster's storage.size/,
    );
    await scratch.sql(`CREATE PROCEDURE ${database}.lend() SELECT * FROM mysql.user`);
    await assert.rejects(restore({ database, tenant }).run('copy'), /the procedure lend of root/);
    await assert.rejects(restore({ database, table: 'never' }).run('copy'), /had no table never/);
    const reader = await live.connect();
    await reader.query('BEGIN');
    await reader.query(`SELECT * FROM ${database}.invoices`);
    const asked = restore({ database, replace: true });
    await assert.rejects(asked.run('copy'), { code: 'PARTIAL_RESTORE_BUSY' });
    reader.destroy();
    assert.equal(await asked.run('discard'), undefined);
    await live.sql(
      'CREATE DATABASE blog',
      `CREATE TABLE blog.t (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES ${database}.invoices (id))`,
    );
    await assert.rejects(restore({ database, replace: true }).run('copy'), /another database refers to it/);
    assert.equal(await dump(database), before);
    assert.equal(`${await databases('quorate\\_%')}${await databases(`${database}%`)}`, database);
  });

  await t.test('a random schema comes back whole', async () => {
    await scratch.sql('CREATE DATABASE workload');
    const session = await scratch.connect();
    const random = createRandom(Number(process.env['SEED'] ?? 1), 'workload');
    await session.query('USE workload');
    for (let left = 400; left > 0; left--) await session.query(drawStatement(random)).catch(() => undefined);
    session.destroy();
    const { name, checked = '' } = (await restore({ database: 'workload' }).run('copy')) ?? {};
    assert.equal(name, 'workload');
    assert.match(checked, /^\d\d+ objects/);
  });

  await t.test('the binlog tells what was dropped', async () => {
    const database = await newDatabase(
      ['a', 'b', '`c``.d`', 'e'].map((name) => `CREATE TABLE ${name} (id int PRIMARY KEY, data longblob)`),
    );
    const times: number[] = [];
    const drops = await dropsDuring(backupDriver, serversOf(live), async () => {
      for (const sql of [
        "INSERT INTO b VALUES (1, REPEAT('DROP TABLE x', 9999))",
        ...[
          'DROP TABLE a, `c``.d`',
          `/* why */ truncate ${database} . b`,
          'CREATE TEMPORARY TABLE t (id int)',
          'ALTER TABLE e DROP data',
        ],
        `DROP SCHEMA IF EXISTS ${database}`,
      ]) {
        times.push(Date.now());
        await own(database, sql);
      }
    });
    assert.deepEqual(
      dropTexts(drops),
      ['dropped DB a', 'dropped DB c`.d', 'truncated DB b', 'dropped DB'].map((each) =>
        each.replace('DB', database),
      ),
    );
    const { beforeMs = 0 } = drops[0] ?? {};
    assert.ok(beforeMs >= (times[1] ?? 0) && beforeMs < (times[2] ?? 0));
  });
});
