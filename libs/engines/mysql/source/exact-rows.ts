import { jsonLiteral } from './json-literal.ts';
import { quoted, type Session, systemDatabases } from './sessions.ts';
import type { Piece } from './statements.ts';

/**
 * mysqldump prints six digits of a FLOAT, and has no option for more. Its JSON is parsed inexactly. So the rows of a table with such a
 * column are read again, by a session that has the same snapshot, and replace those of the dump.
 */

interface Column {
  name: string;
  type: string;
}

interface RoundedTable {
  /** Quoted, with and without the database. */
  table: string;
  name: string;
  columns: Column[];
}

/** By quoted name, in the dump's bytes. */
export type RoundedTables = Map<string, RoundedTable>;

const asBytes = (text: string): string => Buffer.from(text).toString('latin1');

/** FLOAT(M,D) is printed with all its decimals. */
const isRounded = "(data_type = 'float' AND numeric_scale IS NULL OR data_type = 'json')";

const storedColumns = `information_schema.columns WHERE table_schema NOT IN ${systemDatabases} AND generation_expression = ''`;

export async function roundedTablesAt(session: Session): Promise<RoundedTables> {
  const found = await session.ask<{ db: string; tab: string }>(
    `SELECT DISTINCT CAST(table_schema AS BINARY) AS db, CAST(table_name AS BINARY) AS tab FROM ${storedColumns} AND ${isRounded}`,
  );
  const tables: RoundedTables = new Map();
  for (const [db, tab] of found.map((row) => [String(row.db), String(row.tab)] as const))
    tables.set(asBytes(quoted(db, tab)), await exactTable(session, db, tab));
  return tables;
}

export async function exactTable({ ask }: Session, database: string, table: string): Promise<RoundedTable> {
  const columns = await ask<Column>(
    `SELECT column_name AS name, data_type AS type FROM ${storedColumns} AND table_schema = ? AND table_name = ? ORDER BY ordinal_position`,
    [database, table],
  );
  return {
    ...{ table: quoted(database, table), name: quoted(table) },
    columns: columns.map(({ name, type }) => ({ name, type: String(type) })),
  };
}

/** Without such a column, a dump is exact as it is. */
export const hasInexactColumns = async ({ ask }: Session): Promise<boolean> =>
  (await ask(`SELECT 1 FROM ${storedColumns} AND data_type IN ('float', 'double', 'json') LIMIT 1`)).length >
  0;

/** Call it while writes are blocked, and until mysqldump has begun its own transaction. */
export async function beginReading({ ask }: Session): Promise<void> {
  // It idles while the other tables are dumped, and its reader may be slow.
  await ask('SET SESSION wait_timeout = 31536000, net_write_timeout = 86400, max_execution_time = 0');
  await ask('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ');
  await ask('START TRANSACTION WITH CONSISTENT SNAPSHOT');
}

const isReal = (type: string): boolean => type === 'float' || type === 'double';
const isNumbered = (type: string): boolean => ['enum', 'set', 'bit'].includes(type);

/** A DOUBLE is printed with as many digits as it takes to read it back. */
function selected({ name, type }: Column): string {
  if (isReal(type)) return `${quoted(name)} * 1e0`;
  if (isNumbered(type)) return `CAST(${quoted(name)} AS UNSIGNED)`;
  // The server would convert text to the session's character set, which may lose bytes.
  return /char|text/.test(type) ? `CAST(${quoted(name)} AS BINARY)` : quoted(name);
}

function literalOf({ type }: Column): (value: Buffer) => string {
  if (isReal(type)) return (value) => (value.includes('e') ? String(value) : `${value}e0`);
  if (isNumbered(type) || /^((tiny|small|medium|big)?int|decimal|year)$/.test(type)) return String;
  if (/^(date|time)/.test(type)) return (value) => `'${value}'`;
  return type === 'json' ? jsonLiteral : (value) => `X'${value.toString('hex')}'`;
}

/** mysqldump's own size of a statement. */
const batchBytes = 1 << 20;

export async function* insertsOf(
  reader: Session,
  verb: string,
  { table, name, columns }: RoundedTable,
): AsyncGenerator<Piece> {
  const head = asBytes(`${verb} INTO ${name} (${columns.map((each) => quoted(each.name))}) VALUES `);
  const literals = columns.map(literalOf);
  let rows = '';
  const piece = (): Piece => ({ text: `${head}${rows};\n`, statement: head + rows });
  for await (const row of reader.rawRows(`SELECT ${columns.map(selected)} FROM ${table}`)) {
    if (rows.length > batchBytes) {
      yield piece();
      rows = '';
    }
    rows += `${rows && ','}(${row.map((value, index) => (value === null ? 'NULL' : literals[index]?.(value)))})`;
  }
  if (rows !== '') yield piece();
}

const name = '`(?:[^`]|``)+`';
const use = RegExp(`^USE (${name})$`);
const insert = RegExp(`^(INSERT|REPLACE) +INTO (${name}) (?:\\((?:${name}|, )+\\) )?VALUES`);

/** mysqldump prints the negative zero of a DOUBLE as an integer, which has no sign. */
function withSignedZeros(values: string): string {
  if (!/[(,]-0[,)]/.test(values)) return values;
  let isInString = false;
  return values.replaceAll(/\\.|'|(?<=[(,])-0(?=[,)])/gs, (found) => {
    if (found === "'") isInString = !isInString;
    return found === '-0' && !isInString ? '-0e0' : found;
  });
}

export async function* withExactRows(
  pieces: AsyncIterable<Piece>,
  reader: Session,
  tables: RoundedTables,
): AsyncGenerator<Piece> {
  let [database, replaced] = ['', ''];
  for await (const piece of pieces) {
    const { statement = '' } = piece;
    database = use.exec(statement)?.[1] ?? database;
    const [head, verb = '', table] = insert.exec(statement) ?? [];
    const key = `${database}.${table}`;
    const exact = tables.get(key);
    if (head === undefined) yield piece;
    else if (!exact) {
      const signed = head + withSignedZeros(statement.slice(head.length));
      yield { text: `${signed};\n`, statement: signed };
    } else if (key !== replaced) {
      replaced = key;
      yield* insertsOf(reader, verb, exact);
    }
  }
}
