import { quoted, type Session, systemDatabases } from './sessions.ts';

/**
 * Compares a source and a member that has all its GTIDs: the schema, and both ends of each table. The cost depends on the
 * number of tables, not on their size.
 */

/** From each end of the primary key. */
const sampledRows = 1000;

/** What is compared of each kind of object: its view, its name, and a property. */
const kinds = {
  database: ['schemata', ['schema_name'], 'default_character_set_name'],
  table: ['tables', ['table_schema', 'table_name'], 'table_type'],
  column: ['columns', ['table_schema', 'table_name', 'column_name'], 'data_type'],
  index: ['statistics', ['table_schema', 'table_name', 'index_name'], 'non_unique'],
  view: ['views', ['table_schema', 'table_name'], 'definer'],
  routine: ['routines', ['routine_schema', 'routine_name', 'routine_type'], 'definer'],
  trigger: ['triggers', ['trigger_schema', 'trigger_name'], 'definer'],
  event: ['events', ['event_schema', 'event_name'], 'definer'],
} as const;

async function schemaAt({ ask }: Session): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const [kind, [view, name, property]] of Object.entries(kinds)) {
    const rows = await ask(`SELECT DISTINCT ${property}, ${name.join(', ')} FROM information_schema.${view}
      WHERE ${name[0]} NOT IN ${systemDatabases}`);
    // Before 8.0.28, utf8mb3 was printed as utf8.
    for (const [value, ...parts] of rows.map((row) => Object.values(row).map(String)))
      found.set(`${kind} ${parts.join('.')}`, value === 'utf8' ? 'utf8mb3' : (value ?? ''));
  }
  return found;
}

export function schemaDifferences(source: Map<string, string>, own: Map<string, string>): string[] {
  return [...new Set([...source.keys(), ...own.keys()])].flatMap((name) => {
    const [there, here] = [source.get(name), own.get(name)];
    if (here === undefined) return `${name} is only on the source`;
    if (there === undefined) return `${name} is not on the source`;
    return there === here ? [] : `${name} has ${here}, and ${there} on the source`;
  });
}

/** Root exists here only as `root@%`, and an object with a missing definer cannot be used. */
const orphansIn = (own: Map<string, string>): string[] =>
  [...own]
    .filter(([, definer]) => /^root@(?!%$)/.test(definer))
    .map(
      ([name, definer]) =>
        `${name} has the definer ${definer}, which is not copied: recreate it with another`,
    );

interface Table {
  name: string;
  key: string[];
  columns: string[];
}

async function tablesAt({ ask }: Session): Promise<Table[]> {
  type Column = { db: string; name: string; part: string };
  const select = `SELECT table_schema AS db, table_name AS name, column_name AS part FROM information_schema`;
  const tables = new Map<string, Table>();
  const keys = await ask<Column>(`${select}.statistics
    WHERE index_name = 'PRIMARY' AND table_schema NOT IN ${systemDatabases} ORDER BY seq_in_index`);
  for (const { db, name, part } of keys) {
    const table = tables.get(quoted(db, name)) ?? { name: quoted(db, name), key: [], columns: [] };
    tables.set(table.name, { ...table, key: [...table.key, quoted(part)] });
  }
  // mysqldump rounds a FLOAT, and a generated column may depend on one.
  const columns = await ask<Column>(`${select}.columns
    WHERE data_type <> 'float' AND generation_expression = '' AND table_schema NOT IN ${systemDatabases}`);
  for (const { db, name, part } of columns) tables.get(quoted(db, name))?.columns.push(quoted(part));
  return [...tables.values()];
}

function checksumQuery({ name, key, columns }: Table): string {
  const values = columns.map((column) => `IFNULL(CRC32(CAST(${column} AS BINARY)), '')`);
  const end = (direction: string): string =>
    `SELECT COUNT(*) AS found, SUM(crc) AS crc FROM (SELECT CRC32(CONCAT_WS(',', ${["''", ...values].join(', ')})) AS crc
      FROM ${name} ORDER BY ${key.map((part) => `${name}.${part} ${direction}`).join(', ')} LIMIT ${sampledRows}) AS sample`;
  return `${end('ASC')} UNION ALL ${end('DESC')}`;
}

export async function differencesBetween(
  source: Session,
  member: Session,
  isStandby: boolean,
): Promise<string[]> {
  const [there, here] = await Promise.all([schemaAt(source), schemaAt(member)]);
  if (!isStandby) {
    const orphans = orphansIn(here);
    if (orphans.length > 0) return orphans;
    for (const [name, value] of there) if (value.startsWith('root@')) there.set(name, 'root@%');
  }
  const differences = schemaDifferences(there, here);
  if (differences.length > 0) return differences;
  for (const table of await tablesAt(member)) {
    const query = checksumQuery(table);
    const [one, other] = await Promise.all([source.ask(query), member.ask(query)]);
    if (JSON.stringify(one) !== JSON.stringify(other))
      differences.push(`the first or last ${sampledRows} rows of ${table.name} differ`);
  }
  return differences;
}
