import type { Random } from '../../support/random.ts';

/** Random DDL, DML and grants for the session's current database. The caller skips what the server refuses. */

const texts = ["''", "'a'", "'A '", "'it''s'", "'é\\\\\\n\\0'", "'数据😀'", "'NULL'", "'; */;;'"];
const bytes = ["X''", "X'00'", "X'ff27005c'", "X'0a1a'"];
const moments = ["'1970-01-02 00:00:01'", "'2024-10-27 02:30:00.123456'", 'NOW(6)'];
const shape = (text: string): string[] => [`ST_GeomFromText('${text}')`];

/** Each type has one column, so that a statement knows which values fit. */
const types: Record<string, string[]> = {
  TINYINT: ['-128', '127'],
  'SMALLINT UNSIGNED': ['0', '65535'],
  MEDIUMINT: ['-8388608', '1'],
  'BIGINT UNSIGNED': ['18446744073709551615', '9007199254740993'],
  BOOLEAN: ['TRUE', 'FALSE'],
  'DECIMAL(65,30)': ['-0.000000000000000000000000000001', '12345678901234567890.10'],
  FLOAT: ['1.2345678', '-3e38', '1e-30'],
  DOUBLE: ['0.30000000000000004e0', '1.7976931348623157e308', '5e-324'],
  'BIT(64)': ["b'0'", "X'ffffffffffffff27'"],
  DATE: ["'1000-01-01'", "'9999-12-31'"],
  'TIME(6)': ["'-838:59:59'", "'00:00:00.000001'"],
  'DATETIME(6)': moments,
  'TIMESTAMP(3)': moments,
  YEAR: ['0', '2155'],
  'CHAR(9) CHARACTER SET latin1': texts,
  'VARCHAR(40)': texts,
  'BINARY(4)': bytes,
  'VARBINARY(9)': bytes,
  'TINYTEXT CHARACTER SET utf16': texts,
  TEXT: texts,
  'MEDIUMTEXT COLLATE utf8mb4_bin': texts,
  LONGTEXT: [...texts, "REPEAT('long ', 9000)"],
  TINYBLOB: bytes,
  BLOB: bytes,
  MEDIUMBLOB: bytes,
  LONGBLOB: [...bytes, "REPEAT(X'00ff', 40000)"],
  "ENUM('','1','é''s')": ["''", "'1'", "'é''s'"],
  "SET('a','b')": ["''", "'b,a'"],
  JSON: ["'null'", `'{"b":[1,0.5,"é"],"a":{}}'`, "'18446744073709551615'"],
  GEOMETRY: ["ST_GeomFromText('POINT(1 2)', 4326)"],
  POINT: shape('POINT(0.1 -2)'),
  LINESTRING: shape('LINESTRING(0 0,1 1)'),
  POLYGON: shape('POLYGON((0 0,0 1,1 1,0 0))'),
  MULTIPOINT: shape('MULTIPOINT(0 0,1 1)'),
  MULTILINESTRING: shape('MULTILINESTRING((0 0,1 1))'),
  MULTIPOLYGON: shape('MULTIPOLYGON(((0 0,0 1,1 1,0 0)))'),
  GEOMETRYCOLLECTION: shape('GEOMETRYCOLLECTION EMPTY'),
};

const columns = Object.entries(types).map(([type, values]) => ({
  name: `c_${/\w+/.exec(type)?.[0].toLowerCase()}`,
  type,
  values,
}));

/** Views read only these, which are never dropped, because mysqldump refuses a broken view. */
const lasting = ['t0', '`t``1 é`'];
const passing = ['t2', 't3', '`order`'];

function drawNames({ pick, below }: Random) {
  const column = pick(columns);
  return {
    pick,
    below,
    column,
    table: pick([...lasting, ...passing]),
    other: pick([...lasting, ...passing]),
    value: pick([...column.values, ...column.values, 'NULL']),
    id: 1 + below(30),
    /** Ends the name of an index, a view and so on. */
    n: below(3),
    user: pick(['workload_a', "'workload_é''s'@'10.%'", 'workload_role']),
  };
}

type Statements = (names: ReturnType<typeof drawNames>) => string[];

const tables: Statements = ({ table, pick, below }) => {
  const key = pick(['id', 'id', 'id DESC', 'id, k', 'k, id']);
  const create = (some: typeof columns, options: string): string =>
    `CREATE TABLE ${table} (id INT AUTO_INCREMENT, k VARCHAR(9) NOT NULL DEFAULT 'k', n INT,
      ${some.map(({ name, type }) => `${name} ${type}`).join(', ')}, PRIMARY KEY (${key}), KEY (id)) ${options}`;
  // A partitioned table has no spatial column.
  const plain = columns.filter(({ values }) => !values[0]?.startsWith('ST_'));
  const most = columns.filter(() => below(10) > 0);
  return [
    create(most, ''),
    create(most, 'CHARACTER SET utf8mb4'),
    create(
      plain,
      pick([
        'PARTITION BY HASH (id) PARTITIONS 2',
        'PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (9), PARTITION p1 VALUES LESS THAN (999))',
      ]),
    ),
  ];
};

const rows: Statements = ({ table, other, column: { name }, value, id, n, pick }) => {
  const some = [...new Set([pick(columns), pick(columns), pick(columns), pick(columns)])];
  const set = some.map((each) => `${each.name} = ${pick(each.values)}`).join(', ');
  return [
    `INSERT INTO ${table} SET ${set}`,
    `INSERT INTO ${table} SET n = ${id}, k = ${pick(texts)}, ${set}`,
    `INSERT INTO ${table} (${name}) VALUES (${value}), (DEFAULT), (${value})`,
    `INSERT INTO ${table} SET id = ${id} ON DUPLICATE KEY UPDATE ${set}`,
    `INSERT INTO ${table} (n, ${name}) SELECT id, ${name} FROM ${other} ORDER BY id LIMIT 5`,
    `REPLACE INTO ${table} SET id = ${id}, ${set}`,
    `UPDATE ${table} SET ${set} WHERE id % 3 = ${n}`,
    pick([
      `UPDATE ${table} SET id = ${n} WHERE id = ${id}`,
      `UPDATE ${table} AS a JOIN ${other} AS b USING (id) SET a.n = b.id`,
      `UPDATE ${table} SET c_json = JSON_SET(c_json, '$.a', ${id})`,
      `CALL p${n}(${id})`,
    ]),
    `DELETE FROM ${table} WHERE id = ${id}`,
  ];
};

const alterations: Statements = ({ table, other, column: { name, type }, value, id, n, pick }) =>
  [
    `ADD ${name} ${type} ${pick(['', 'FIRST', 'INVISIBLE'])}`,
    `ADD x${n} ${pick(['INT DEFAULT 7', 'BIGINT AS (n * 2) STORED', "CHAR(20) AS (CONCAT(k, 'x'))", 'VECTOR(2)', 'DATETIME ON UPDATE NOW()'])}`,
    `DROP ${pick([name, `x${n}`])}`,
    `RENAME COLUMN ${name} TO x${n}`,
    `MODIFY ${name} ${type} COMMENT 'it''s ${id}' AFTER id`,
    `MODIFY n ${pick(['INT', 'BIGINT', 'DECIMAL(12,2)'])}`,
    `ALTER ${name} SET ${pick(['VISIBLE', 'INVISIBLE', `DEFAULT ${value}`])}`,
    `ADD ${pick(['', 'UNIQUE'])} INDEX i${n} (${pick([name, 'n DESC, id', '(n + 1)', 'c_text(5)'])})`,
    `ADD FULLTEXT i${n} (c_text)`,
    pick([`DROP INDEX i${n}`, `RENAME INDEX i${n} TO i${id % 3}`, `ALTER INDEX i${n} INVISIBLE`]),
    `ADD CONSTRAINT k${n} CHECK (n <> ${id} OR k <> 'x') ${pick(['', 'NOT ENFORCED'])}`,
    // MySQL silently replaces an implicit index, but not its copy from a dump. A promotion rightly refuses that difference.
    `ADD INDEX (n), ADD CONSTRAINT f${n} FOREIGN KEY (n) REFERENCES ${other} (id) ON DELETE ${pick(['CASCADE', 'SET NULL', 'RESTRICT'])}`,
    `DROP CONSTRAINT ${pick(['k', 'f'])}${n}`,
    `DROP PRIMARY KEY, ADD PRIMARY KEY (${pick(['id', 'k, id'])})`,
    pick([
      'FORCE',
      `AUTO_INCREMENT = ${id * 9}`,
      `COMMENT 'é ${id}'`,
      'ROW_FORMAT = COMPRESSED',
      'CONVERT TO CHARACTER SET utf8mb4',
    ]),
    pick(['TRUNCATE PARTITION p0', 'DROP PARTITION p0', 'ADD PARTITION PARTITIONS 1', 'REMOVE PARTITIONING']),
  ].map((change) => `ALTER TABLE ${table} ${change}`);

const objects: Statements = ({ table, other, id, n, pick }) => [
  `CREATE TABLE ${table} LIKE ${other}`,
  `CREATE TABLE ${pick(passing)} (PRIMARY KEY (id)) SELECT * FROM ${other}`,
  `DROP TABLE ${pick(passing)}`,
  `RENAME TABLE ${pick(passing)} TO ${pick(passing)}`,
  `RENAME TABLE ${table} TO swapped, ${other} TO ${table}, swapped TO ${other}`,
  `${pick(['TRUNCATE', 'OPTIMIZE', 'ANALYZE'])} TABLE ${table}`,
  `ALTER DATABASE COLLATE ${pick(['utf8mb4_bin', 'utf8mb4_0900_ai_ci'])}`,
  `CREATE OR REPLACE SQL SECURITY ${pick(['DEFINER', 'INVOKER'])} VIEW v${n} AS SELECT ${pick(['id, n', "COUNT(*), 'é'", 'RANK() OVER (ORDER BY n) AS place'])}
    FROM ${pick(lasting)} WHERE id > ${id}`,
  `CREATE PROCEDURE p${n}(given INT) BEGIN /* it's; */ INSERT INTO ${table} (n) VALUES (given); DO 'é;'; END`,
  `CREATE FUNCTION f${n}(given INT) RETURNS INT DETERMINISTIC RETURN given + ${id}`,
  `ALTER ${pick(['PROCEDURE p', 'FUNCTION f'])}${n} SQL SECURITY INVOKER COMMENT '${id}'`,
  `CREATE TRIGGER g${n} BEFORE ${pick(['INSERT', 'UPDATE'])} ON ${table} FOR EACH ROW SET NEW.n = NEW.n + 1`,
  `${pick(['CREATE', 'CREATE', 'ALTER'])} EVENT e${n} ON SCHEDULE EVERY ${id} DAY STARTS '2037-01-01' ${pick(['ENABLE', 'DISABLE'])} DO DELETE FROM ${table}`,
  `DROP ${pick(['VIEW v', 'PROCEDURE p', 'FUNCTION f', 'TRIGGER g', 'EVENT e'])}${n}`,
];

const rights: Statements = ({ table, column, user, id, n, pick }) => {
  const right = pick([
    `SELECT ON ${table}`,
    `UPDATE (${column.name}) ON ${table}`,
    'INSERT, DELETE ON *',
    `EXECUTE ON PROCEDURE p${n}`,
    'PROCESS, SHOW_ROUTINE ON *.*',
    'workload_role',
  ]);
  return [
    user === 'workload_role'
      ? `CREATE ROLE ${user}`
      : `CREATE USER ${user} IDENTIFIED BY 'known to the test'`,
    `GRANT ${right} TO ${user}`,
    `GRANT ${right} TO ${user} WITH GRANT OPTION`,
    `REVOKE ${right} FROM ${user}`,
    pick([
      `ALTER USER ${user} WITH MAX_USER_CONNECTIONS ${id}`,
      `ALTER USER ${user} ACCOUNT ${pick(['LOCK', 'UNLOCK'])}`,
      `SET DEFAULT ROLE ALL TO ${user}`,
      `DROP USER ${user}`,
    ]),
  ];
};

export function drawStatement(random: Random): string {
  const statements = random.pick([
    tables,
    rows,
    rows,
    rows,
    rows,
    alterations,
    alterations,
    objects,
    objects,
    rights,
  ]);
  return random.pick(statements(drawNames(random)));
}

/** What differs between equal copies. No row is changed. */
const noise = [
  // A rollback raises the counter on one server only.
  's/ AUTO_INCREMENT=[0-9]+//',
  // Only a primary runs events.
  's/ PRESERVE (ENABLE|DISABLE( ON [A-Z]+)?) / PRESERVE /',
  // Each change of that state stores the database's present collation in the event.
  '/^ALTER DATABASE .* ;;$/d',
  // Once loaded, a collation counts as explicit.
  's/ CHARACTER SET [a-z0-9]+ COLLATE / COLLATE /',
];

/** For a member's container. Equal contents give equal bytes. */
export const dumpScript = `dump=$(mysqldump --defaults-file=/data/client.cnf --single-transaction --set-gtid-purged=OFF --routines --events \
  --hex-blob --order-by-primary --skip-extended-insert --skip-comments --no-tablespaces --column-statistics=0 --databases workload) &&
printf '%s\\n' "$dump" | LC_ALL=C sed -E '/^INSERT /b; ${noise.join('; ')}'`;
