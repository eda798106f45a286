import type { Bounds, Checksum, Range } from '../../../sdk/internal/engine.ts';
import { isLegacy, quoted, type Session } from '../source/sessions.ts';
import { isIn, isRemote, isUsers } from './schema.ts';

/** The server computes the checksums. No statement reads more than one range, so no lock or snapshot is held for long. */

interface Column {
  name: string;
  type: string;
  collation: string | null;
}

/** A bound has the key's values as text, in hex. */
export interface Rows extends Range, Bounds<string[]> {
  /** Quoted. */
  table: string;
  /** Without generated ones. */
  columns: Column[];
  /** The first columns of the primary key, as far as its index finds ranges of them. */
  key: Column[];
  /** A rebuild changes it. */
  created: string;
  /** MySQL 5.7 must compute its checksums too. */
  isLegacy?: true;
  /** All digits of a number count, also in JSON. The checksums that earlier releases have stored with their backups lack it. */
  isExact?: true;
}

const numbers = /^((tiny|small|medium|big)?int|decimal|year)$/;
const sortsByValue = ({ type }: Column): boolean =>
  numbers.test(type) || /^((var)?(char|binary)|date|time|datetime|timestamp)$/.test(type);

/** What a dump does not keep exactly. Any copy may stem from one. */
const inexact: Record<string, string> = {
  json: 'the SQL types of its values, which count by their text',
};

const inexactInLegacy = {
  ...inexact,
  json: 'SQL types, and the digits in a document that has a fraction or is above 32 KiB',
};

/** A rollback raises a counter on one server only. InnoDB keeps each above its table's rows, and those are compared. */
const counters: Rows = {
  name: 'AUTO_INCREMENT counters',
  skipped: "each is above its table's rows, but may be below the source's",
  ...{ table: '', created: '', columns: [], key: [] },
};

/** `database`: only that one. */
export async function tablesAt(session: Session, database?: string): Promise<Rows[]> {
  const { ask } = session;
  const legacy = (await isLegacy(session)) && ({ isLegacy: true } as const);
  const byTable = async <Row extends object>(fields: string, view: string, rest: string) =>
    Map.groupBy(
      await ask<Row & { db: string; tab: string }>(
        `SELECT table_schema AS db, table_name AS tab, ${fields} FROM information_schema.${view}
          WHERE ${isUsers('table_schema', 'table_name')} AND ${isIn('table_schema', database)} AND ${rest}`,
      ),
      ({ db, tab }) => quoted(db, tab),
    );
  // Cached sizes can be a day old.
  if (!legacy) await ask('SET SESSION information_schema_stats_expiry = 0');
  const tables = await byTable<{ bytes: number; created: string; counter: unknown }>(
    'data_length AS bytes, CAST(create_time AS CHAR) AS created, auto_increment AS counter',
    'tables',
    `table_type = 'BASE TABLE' AND NOT ${isRemote}`,
  );
  const remote = await byTable('engine', 'tables', isRemote);
  const stored = await byTable<Column>(
    'column_name AS name, data_type AS type, collation_name AS collation',
    'columns',
    "generation_expression = '' ORDER BY ordinal_position",
  );
  const keys = await byTable<KeyPart>(
    'column_name AS name, sub_part AS prefix, collation AS direction',
    'statistics',
    "index_name = 'PRIMARY' ORDER BY seq_in_index",
  );
  const all = [...tables.values()].flat();
  const ranges = all.flatMap(({ db, tab, bytes, created }): Rows[] => {
    const table = quoted(db, tab);
    const columns = (stored.get(table) ?? []).map(({ name, type, collation }) => ({
      name,
      type: String(type),
      collation,
    }));
    const key = keyOf(keys.get(table) ?? [], columns);
    const rests = Object.entries(legacy ? inexactInLegacy : inexact)
      .filter(([type]) => columns.some((column) => column.type === type))
      .map(([type, skipped]) => ({
        name: `${type.toUpperCase()} in ${db}.${tab}`,
        skipped,
        table,
        created,
        columns: [],
        key: [],
      }));
    return [
      {
        name: `table ${db}.${tab}`,
        bytes: Number(bytes),
        table,
        created,
        columns,
        key,
        isExact: true,
        ...legacy,
      },
      ...rests,
    ];
  });
  for (const { db, tab } of [...remote.values()].flat())
    ranges.push({ ...counters, name: `table ${db}.${tab}`, skipped: 'its rows are on another server' });
  return all.some(({ counter }) => counter !== null) ? [...ranges, counters] : ranges;
}

interface KeyPart {
  name: string;
  prefix: number | null;
  direction: string;
}

function keyOf(parts: KeyPart[], columns: Column[]): Column[] {
  const key: Column[] = [];
  for (const { name, prefix, direction } of parts) {
    const column = columns.find((each) => each.name === name);
    if (!column || !sortsByValue(column) || prefix !== null || direction !== parts[0]?.direction) break;
    key.push(column);
  }
  return key;
}

function literalOf({ type, collation }: Column, hex = ''): string {
  if (collation) return `_${collation.split('_')[0]} X'${hex}' COLLATE ${collation}`;
  if (type.endsWith('binary')) return `X'${hex}'`;
  const text = Buffer.from(hex, 'hex')
    .toString()
    .replaceAll(/[^\d :.-]/g, '');
  return numbers.test(type) ? text : `'${text}'`;
}

/** MySQL uses no index for an inequality of two rows. */
function bound([column, ...others]: Column[], sign: '>=' | '<', values: string[] | undefined): string {
  if (!column || !values) return 'TRUE';
  const [name, value] = [quoted(column.name), literalOf(column, values[0])];
  return others.length === 0
    ? `${name} ${sign} ${value}`
    : `(${name} ${sign[0]} ${value} OR ${name} = ${value} AND ${bound(others, sign, values.slice(1))})`;
}

const rowsIn = ({ table, key, from, to }: Rows): string =>
  `FROM ${table} WHERE ${bound(key, '>=', from)} AND ${bound(key, '<', to)}`;

/** A range may be the whole table. This allows for 1 MB/s. */
const limitMs = ({ bytes = 0 }: Rows): number => Math.min(60_000 + Math.round(bytes / 1000), 86_400_000);

export async function keyAfter(
  { askWithin }: Session,
  range: Rows,
  items: number,
): Promise<string[] | undefined> {
  const names = range.key.map(({ name }) => quoted(name));
  if (names.length === 0) return undefined;
  const [row] = await askWithin(limitMs(range))<Record<string, string>>(
    `SELECT ${names.map((name) => `HEX(CAST(${name} AS BINARY))`)} ${rowsIn(range)} ORDER BY ${names} LIMIT ${items}, 1`,
  );
  return row && Object.values(row);
}

/** 5.7 has no REGEXP_REPLACE. */
function legacyJson(column: string): string {
  const text = `CAST(${column} AS CHAR)`;
  const withoutNumbers = [...'0123456789.e+-'].reduce(
    (inner, sign) => `REPLACE(${inner}, '${sign}', '')`,
    text,
  );
  return `SHA2(IF(LENGTH(${text}) > 32768 OR ${text} REGEXP '[0-9][.e][-+0-9]', ${withoutNumbers}, ${text}), 256)`;
}

function fieldOf({ name, type }: Column, range: Rows): string {
  const column = quoted(name);
  // A concatenation above max_allowed_packet would be NULL.
  if (/text|blob/.test(type)) return `SHA2(${column}, 256)`;
  // A FLOAT is printed with six digits, and a DOUBLE with all.
  if (type === 'float' || type === 'double')
    return range.isExact ? `${column} * 1e0` : `IF(${column} = 0, '0', CAST(${column} AS BINARY))`;
  if (type !== 'json') return column;
  if (range.isLegacy) return legacyJson(column);
  if (range.isExact) return `SHA2(CAST(${column} AS CHAR), 256)`;
  // Each parse may move a number's last digit. A long text would exceed regexp_time_limit.
  const parsed = `CAST(CAST(${column} AS CHAR) AS JSON)`;
  const size = `JSON_STORAGE_SIZE(${parsed})`;
  return `IF(${size} > 32768, ${size}, REGEXP_REPLACE(CAST(${parsed} AS CHAR), '(?<![^ \\\\[])-?[0-9]++[.e][0-9e+-]++', '.'))`;
}

export async function checksumAt({ askWithin }: Session, range: Rows): Promise<Checksum> {
  const fields = range.columns.map((column) => `IFNULL(HEX(CAST(${fieldOf(column, range)} AS BINARY)), '-')`);
  const hash = `CAST(CONV(LEFT(SHA2(CONCAT_WS(',', ${["''", ...fields]}), 256), 15), 16, 10) AS UNSIGNED)`;
  const [row] = await askWithin(limitMs(range))<Checksum>(
    `SELECT COUNT(*) AS count, IFNULL(SUM(${hash}), 0) AS sum ${rowsIn(range)}`,
  );
  return { count: Number(row?.count), sum: String(row?.sum) };
}
