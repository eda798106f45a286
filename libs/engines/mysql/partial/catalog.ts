import { errnoOf, quoted, type Session } from '../source/sessions.ts';

/** Reads a database's tables, and what must be created again when they move to another. */

export const hasDatabase = async ({ ask }: Session, name: string): Promise<boolean> =>
  (await ask('SELECT 1 FROM information_schema.schemata WHERE schema_name = ?', [name])).length > 0;

/** Also a view. */
export const hasTable = async ({ ask }: Session, database: string, name: string): Promise<boolean> =>
  (
    await ask('SELECT 1 FROM information_schema.tables WHERE table_schema = ? AND table_name = ?', [
      database,
      name,
    ])
  ).length > 0;

export interface Table {
  name: string;
  bytes: number;
  engine: string;
}

/** `only`: that table, if it exists. */
export async function tablesIn({ ask }: Session, database: string, only?: string): Promise<Table[]> {
  // Cached sizes can be a day old.
  await ask('SET SESSION information_schema_stats_expiry = 0');
  const tables = await ask<Table>(
    `SELECT table_name AS name, IFNULL(data_length + index_length, 0) AS bytes, engine AS engine FROM information_schema.tables
      WHERE table_schema = ? AND table_type = 'BASE TABLE' ORDER BY 1`,
    [database],
  );
  return tables
    .filter(({ name }) => (only ?? name) === name)
    .map((table) => ({ ...table, bytes: Number(table.bytes) }));
}

const programKinds = ['FUNCTION', 'PROCEDURE', 'VIEW', 'TRIGGER', 'EVENT'] as const;

/** A stored program, or a foreign key. Its statements are for a session that uses its database. */
export interface Link {
  kind: (typeof programKinds)[number] | 'FOREIGN KEY';
  /** For people, and unique in its database. */
  title: string;
  create: string;
  drop: string;
  /** The session variables that it was created with. */
  settings?: Record<string, string>;
  /** The account that it runs as, without the host. Absent if that is its caller. */
  definer?: string | undefined;
  key?: ForeignKey;
}

export interface ForeignKey {
  child: [database: string, table: string];
  parent: [database: string, table: string];
  /** Finds a row that refers to none. */
  orphans: string;
}

const listings: Record<(typeof programKinds)[number], string> = {
  FUNCTION: `routine_name AS name, IF(security_type = 'DEFINER', definer, NULL) AS definer FROM information_schema.routines WHERE routine_schema = ? AND routine_type = 'FUNCTION'`,
  PROCEDURE: `routine_name AS name, IF(security_type = 'DEFINER', definer, NULL) AS definer FROM information_schema.routines WHERE routine_schema = ? AND routine_type = 'PROCEDURE'`,
  VIEW: `table_name AS name, IF(security_type = 'DEFINER', definer, NULL) AS definer FROM information_schema.views WHERE table_schema = ?`,
  TRIGGER: `trigger_name AS name, definer AS definer, event_object_table AS tab FROM information_schema.triggers WHERE trigger_schema = ? ORDER BY action_order`,
  EVENT: 'event_name AS name, definer AS definer FROM information_schema.events WHERE event_schema = ?',
};

/** `table`: only its triggers. */
export async function programsIn({ ask }: Session, database: string, table?: string): Promise<Link[]> {
  // A view then names its own database only if it also reads another.
  await ask(`USE ${quoted(database)}`);
  const links: Link[] = [];
  for (const kind of table === undefined ? programKinds : (['TRIGGER'] as const))
    for (const { name, definer, tab } of await ask<{ name: string; definer: string | null; tab?: string }>(
      `SELECT ${listings[kind]}`,
      [database],
    )) {
      if (table !== undefined && tab !== table) continue;
      const [shown = {}] = await ask<Record<string, string>>(`SHOW CREATE ${kind} ${quoted(name)}`);
      const [, create = ''] =
        Object.entries(shown).find(([column]) => /^(Create |SQL Original)/.test(column)) ?? [];
      const settings = Object.entries(shown).filter(([column]) =>
        ['sql_mode', 'time_zone', 'collation_connection'].includes(column),
      );
      links.push({
        ...{
          kind,
          create,
          title: `the ${kind.toLowerCase()} ${name}`,
          drop: `DROP ${kind} IF EXISTS ${quoted(name)}`,
        },
        settings: Object.fromEntries(settings),
        definer: definer?.replace(/@[^@]*$/, ''),
      });
    }
  return links;
}

type KeyColumn = Record<
  'db' | 'tab' | 'name' | 'col' | 'parentDb' | 'parent' | 'parentCol' | 'onUpdate' | 'onDelete',
  string
>;

/** The foreign keys between these tables and others. RENAME TABLE would take them along. */
export async function crossingKeys({ ask }: Session, database: string, tables: string[]): Promise<Link[]> {
  const columns = await ask<KeyColumn>(
    `SELECT used.table_schema AS db, used.table_name AS tab, used.constraint_name AS name, column_name AS col,
        referenced_table_schema AS parentDb, used.referenced_table_name AS parent, referenced_column_name AS parentCol,
        update_rule AS onUpdate, delete_rule AS onDelete
      FROM information_schema.key_column_usage AS used JOIN information_schema.referential_constraints USING (constraint_schema, constraint_name)
      WHERE used.referenced_table_name IS NOT NULL AND ? IN (used.table_schema, referenced_table_schema) ORDER BY 1, 2, 3, ordinal_position`,
    [database],
  );
  const isInside = (db: string, table: string): boolean => db === database && tables.includes(table);
  const crossing = columns.filter(
    ({ db, tab, parentDb, parent }) => isInside(db, tab) !== isInside(parentDb, parent),
  );
  return [...Map.groupBy(crossing, ({ db, name }) => quoted(db, name)).values()].map((all): Link => {
    const { db, tab, name, parentDb, parent, onUpdate, onDelete } = all[0] as KeyColumn;
    const [child, referred] = [quoted(db, tab), quoted(parentDb, parent)];
    const [own, theirs] = [all.map(({ col }) => quoted(col)), all.map(({ parentCol }) => quoted(parentCol))];
    const matches = own.map((column, index) => `child.${column} = parent.${theirs[index]}`).join(' AND ');
    return {
      kind: 'FOREIGN KEY',
      title: `the foreign key ${name} of ${db}.${tab}`,
      create: `ALTER TABLE ${child} ADD CONSTRAINT ${quoted(name)} FOREIGN KEY (${own}) REFERENCES ${referred} (${theirs}) ON UPDATE ${onUpdate} ON DELETE ${onDelete}`,
      drop: `ALTER TABLE ${child} DROP FOREIGN KEY ${quoted(name)}`,
      key: {
        child: [db, tab],
        parent: [parentDb, parent],
        orphans: `SELECT 1 FROM ${child} AS child WHERE ${own.map((column) => `child.${column} IS NOT NULL`).join(' AND ')}
          AND NOT EXISTS (SELECT * FROM ${referred} AS parent WHERE ${matches}) LIMIT 1`,
      },
    };
  });
}

/** A lock that was not granted in time, or a deadlock. */
export const isLocked = (error: unknown): boolean => [1205, 1213].includes(errnoOf(error) ?? 0);

/** MySQL has refused a statement for what it says. The others are of a killed session, a demoted primary, or a rollback by the group. */
export const isRefusal = (error: unknown): boolean =>
  ![0, 1053, 1205, 1213, 1290, 1317, 1836, 1927, 3100, 3101, 3796, 3797, 3798, 4031].includes(
    errnoOf(error) ?? 0,
  );

/** Without the host that the session has put in front. */
export const reasonOf = (error: unknown): string =>
  (error as Error).message.replace(/^.*?\b[\w-]+(\.[\w-]+)+: /, '');
