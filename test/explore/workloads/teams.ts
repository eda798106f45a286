/** What a tenant does in its own database. The statements are SQL, or MongoDB's commands as JSON. */

export interface TeamWorkload {
  schema: string[];
  /** Adds a thousand rows of about a kilobyte to `invoices`. `batch` counts from 0. */
  fill(batch: number): string;
  /** Both tenants do this all the time. */
  write: string;
  drop: string[];
  /** A bad migration. */
  ruin: string[];
  /** So that the next one changes something too. */
  mend: string[];
  /** Drops what was restored beside: this table, or the database `shop_earlier`. */
  remove(table: string | undefined): string[];
  /** Prints a checksum of the table's rows, by the database's own dump tool. It runs in a member's container. */
  dump(binding: Record<string, string | undefined>, database: string, table: string): string;
}

/** The pipeline's exit code would be that of its last command. */
const summed = (dump: string, rows: string): string =>
  `{ ${dump} || echo "INSERT failed $$"; } | ${rows} | cksum`;

const sqlSchema = (id: string, text: string): string[] => [
  'CREATE TABLE customers (id int PRIMARY KEY)',
  'INSERT INTO customers VALUES (1)',
  `CREATE TABLE invoices (id int PRIMARY KEY, customer int, total int, note ${text}, FOREIGN KEY (customer) REFERENCES customers (id))`,
  'CREATE INDEX by_total ON invoices (total)',
  'CREATE VIEW totals AS SELECT id, total FROM invoices',
  `CREATE TABLE events (id ${id} PRIMARY KEY, value int)`,
];

const sql = {
  write: 'INSERT INTO events (value) VALUES (1)',
  ruin: ['UPDATE invoices SET total = 0 WHERE id < 500'],
  mend: ['UPDATE invoices SET total = 1 WHERE id < 500'],
  remove: (table: string | undefined) => [table ? `DROP TABLE ${table}` : 'DROP DATABASE shop_earlier'],
};

const commands = (...all: object[]): string[] => all.map((each) => JSON.stringify(each));

const settingTotals = (total: number): string[] =>
  commands({
    update: 'invoices',
    updates: [{ q: { _id: { $lt: 500 } }, u: { $set: { total } }, multi: true }],
  });

export const teamWorkloads: Record<string, TeamWorkload> = {
  postgres: {
    ...sql,
    schema: sqlSchema('serial', 'text'),
    fill: (
      batch,
    ) => `INSERT INTO invoices SELECT n, 1, n % 97, (SELECT string_agg(md5(n || '-' || part), '') FROM generate_series(1, 31) AS part)
      FROM generate_series(${batch * 1000}, ${batch * 1000 + 999}) AS n`,
    drop: ['DROP TABLE invoices CASCADE'],
    dump: (_binding, database, table) =>
      `PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"; ${summed(`pg_dump --data-only --table=${table} ${database}`, "grep -E '^([0-9]|INSERT)' | sort")}`,
  },
  mysql: {
    ...sql,
    schema: sqlSchema('int AUTO_INCREMENT', 'varchar(1000)'),
    fill: (
      batch,
    ) => `INSERT INTO invoices WITH RECURSIVE numbers (n) AS (SELECT ${batch * 1000} UNION ALL SELECT n + 1 FROM numbers WHERE n < ${batch * 1000 + 999})
      SELECT n, 1, n % 97, HEX(RANDOM_BYTES(496)) FROM numbers`,
    drop: ['DROP TABLE invoices'],
    dump: (_binding, database, table) =>
      summed(
        `mysqldump --defaults-file=/data/client.cnf --single-transaction --set-gtid-purged=OFF --no-create-info --skip-extended-insert --column-statistics=0 ${database} ${table}`,
        "sed -n 's/^INSERT INTO [^ ]* //p; /^INSERT failed/p' | sort",
      ),
  },
  mongodb: {
    schema: commands(
      { createIndexes: 'invoices', indexes: [{ key: { total: 1 }, name: 'by_total' }] },
      { create: 'totals', viewOn: 'invoices', pipeline: [{ $project: { total: 1 } }] },
      { create: 'events' },
    ),
    fill: (batch) =>
      JSON.stringify({
        insert: 'invoices',
        documents: Array.from({ length: 1000 }, (_, index) => ({
          _id: batch * 1000 + index,
          total: index % 97,
          note: crypto.getRandomValues(Buffer.alloc(496)).toString('hex'),
        })),
      }),
    write: JSON.stringify({ insert: 'events', documents: [{ value: 1 }] }),
    drop: commands({ drop: 'invoices' }),
    ruin: settingTotals(0),
    mend: settingTotals(1),
    remove: (table) => commands(table ? { drop: table } : { dropDatabase: 1 }),
    dump: ({ host, username, password = '', 'ca.crt': ca }, database, table) =>
      summed(
        `mongodump --quiet --host=${host} ${ca ? '--ssl --tlsInsecure' : ''} --username=${username} --password='${password}' --authenticationDatabase=app --db=${database} --collection=${table} --query='{"_id":{"$gte":0}}' --out=-`,
        // The query reads the documents in the order of the index on _id.
        'cat',
      ),
  },
};
