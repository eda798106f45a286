import { isReplicated, relationName, relations } from './catalog.ts';
import { codeOf, type Database } from './connections.ts';

/**
 * Compares the rows of a database while writes are paused, so the work must not grow with the data. Small tables are
 * read in full. Of the others, the rows with the highest primary keys are, which are usually the newest.
 */

const maxTableBytes = 8 << 20;
const maxTotalBytes = 64 << 20;
const sampledRows = 1000;

interface Table {
  name: string;
  bytes: string;
  /** Quoted and sorted by name, because their order can differ. */
  columns: string | null;
  /** The primary key, if its types are built in, so that its index is used whatever the search path. */
  key: { name: string; type: string }[] | null;
}

const tablesQuery = `SELECT ${relationName} AS name, pg_table_size(pg_class.oid) AS bytes,
  (SELECT string_agg(quote_ident(attname), ', ' ORDER BY attname) FROM pg_attribute
    WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped) AS columns,
  (SELECT json_agg(json_build_object('name', quote_ident(attname), 'type', format_type(atttypid, atttypmod)) ORDER BY place)
    FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS part (number, place), pg_attribute, pg_type
    WHERE conrelid = pg_class.oid AND contype = 'p' AND attrelid = conrelid AND attnum = number AND pg_type.oid = atttypid
    HAVING bool_and(typnamespace = 'pg_catalog'::regnamespace)) AS key
  FROM ${relations} WHERE ${isReplicated} ORDER BY 2, 1`;

interface Summary {
  rows: string;
  checksum: string | null;
}

const summaryOf = ({ name, columns }: Table, filter = ''): string =>
  `SELECT count(*) AS rows, sum(('x' || left(md5(ROW(${columns ?? ''})::text), 15))::bit(60)::bigint) AS checksum
    FROM ONLY ${name} ${filter}`;

/** The source chooses the keys, because the two sides may sort text differently. */
async function sampleOf(
  source: Database,
  table: Table,
  key: NonNullable<Table['key']>,
): Promise<[string, string[]]> {
  const list = (textOf: (column: { name: string; type: string }) => string): string =>
    key.map(textOf).join(', ');
  const keys = await source.run(
    `SELECT ${list(({ name }) => `${name}::text`)} FROM ONLY ${table.name} AS sampled
      ORDER BY ${list(({ name }) => `sampled.${name} DESC`)} LIMIT ${sampledRows}`,
  );
  const filter = `WHERE (${list(({ name }) => name)}) IN (SELECT ${list(({ name, type }) => `${name}::${type}`)}
    FROM json_to_recordset($1) AS sampled (${list(({ name }) => `${name} text`)}))`;
  return [summaryOf(table, filter), [JSON.stringify(keys)]];
}

export async function compareRows(source: Database, target: Database): Promise<string[]> {
  const differences: string[] = [];
  let readBytes = 0;
  for (const table of await source.run<Table>(tablesQuery)) {
    readBytes += Number(table.bytes);
    const isWhole = Number(table.bytes) <= maxTableBytes && readBytes <= maxTotalBytes;
    if (!isWhole && !table.key) continue;
    const [text, values] =
      isWhole || !table.key ? [summaryOf(table), []] : await sampleOf(source, table, table.key);
    try {
      const [[there], [here]] = await Promise.all([
        source.run<Summary>(text, values),
        target.run<Summary>(text, values),
      ]);
      const which = isWhole ? 'rows' : 'sampled rows';
      if (there?.rows !== here?.rows)
        differences.push(`${table.name} has ${here?.rows} ${which} here, and ${there?.rows} on the source`);
      else if (there?.checksum !== here?.checksum)
        differences.push(`${table.name} has ${which} that differ from the source's`);
    } catch (error) {
      // undefined_table and undefined_column.
      if (!['42P01', '42703'].includes(codeOf(error))) throw error;
      differences.push(`${table.name} is missing here, or has other columns`);
    }
  }
  return differences;
}
