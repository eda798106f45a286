import type { Inventory } from '../../../sdk/internal/plan.ts';
import { driver } from '../client/driver.ts';
import { isLegacy, type Session, systemDatabases } from '../source/sessions.ts';

/**
 * The schema, without what differs on an equal copy: statistics, the state of events, and AUTO_INCREMENT counters, which a
 * rollback raises on one server only.
 */

/** `quorate.log` is the archiver's. */
export const isUsers = (database: string, table = "'log'"): string =>
  `${database} NOT IN ${systemDatabases} AND NOT (${database} = 'quorate' AND ${table} = 'log')`;

export const isIn = (column: string, database: string | undefined): string =>
  database === undefined ? 'TRUE' : `${column} = ${driver().escape(database)}`;

interface Kind {
  kind: string;
  /** A view of information_schema. Several rows may describe one object. */
  from: string;
  name: [database: string, ...others: string[]];
  where?: string;
  facts: string;
  /** What versions print differently. */
  texts?: string;
  /** For MySQL 5.7: facts that equal those of its copy, or `null` if it has no such objects. */
  legacy?: string | null;
}

const table = ['table_schema', 'table_name'] as const;

/** A migration has only one root. */
const definer = "IF(definer LIKE 'root@%', 'root', definer)";

/** InnoDB treats both alike, and a dump may turn one into the other. */
const rule = (name: string): string => `REPLACE(${name}, 'NO ACTION', 'RESTRICT')`;

/** Its rows are on another server. Even its size or comment is read from there. */
export const isRemote = "engine = 'FEDERATED'";

const ofIndex = 'seq_in_index, column_name, non_unique, collation, sub_part, index_type';

const kinds: Kind[] = [
  { kind: 'database', from: 'schemata', name: ['schema_name'], facts: 'default_collation_name' },
  {
    kind: 'table',
    from: 'tables',
    name: [...table],
    where: "table_type = 'BASE TABLE'",
    facts: 'engine, table_collation',
    texts: `IF(${isRemote}, '', table_comment)`,
  },
  {
    kind: 'partition',
    from: 'partitions',
    name: [...table, 'partition_name'],
    where: 'partition_name IS NOT NULL',
    facts: 'partition_method, partition_ordinal_position, subpartition_name',
    texts: 'partition_expression, partition_description, subpartition_expression',
  },
  {
    kind: 'column',
    from: 'columns',
    name: [...table, 'column_name'],
    where: `(${table}) NOT IN (SELECT ${table} FROM information_schema.views)`,
    facts: `RANK() OVER (PARTITION BY ${table} ORDER BY ordinal_position), data_type, column_type LIKE '%unsigned%', is_nullable,
      character_maximum_length, numeric_scale, datetime_precision, collation_name, srs_id, extra LIKE '%auto_increment%'`,
    // Beside a window function, a condition is a number.
    legacy: `ordinal_position, REPLACE(data_type, 'geometrycollection', 'geomcollection'), (column_type LIKE '%unsigned%') + 0,
      is_nullable, character_maximum_length, numeric_scale, datetime_precision, collation_name, NULL, (extra LIKE '%auto_increment%') + 0`,
    // A table from before 8.0.19 keeps the display width of its integers.
    texts:
      "IF(data_type LIKE '%int', '', CAST(column_type AS CHAR)), column_default, extra, generation_expression, column_comment",
  },
  {
    kind: 'index',
    from: 'statistics',
    name: [...table, 'index_name'],
    facts: `${ofIndex}, is_visible`,
    legacy: `${ofIndex}, 'YES'`,
    texts: 'expression',
  },
  {
    kind: 'constraint',
    from: 'key_column_usage',
    name: [...table, 'constraint_name'],
    where: 'referenced_table_name IS NOT NULL',
    facts:
      'ordinal_position, LOWER(column_name), referenced_table_schema, referenced_table_name, LOWER(referenced_column_name)',
  },
  {
    kind: 'constraint',
    from: 'referential_constraints',
    name: ['constraint_schema', 'table_name', 'constraint_name'],
    facts: `${rule('update_rule')}, ${rule('delete_rule')}`,
  },
  {
    kind: 'check',
    from: 'table_constraints',
    name: ['table_schema', 'constraint_name'],
    where: "constraint_type = 'CHECK'",
    facts: 'table_name, enforced',
    legacy: null,
  },
  {
    kind: 'check',
    from: 'check_constraints',
    name: ['constraint_schema', 'constraint_name'],
    facts: '1',
    legacy: null,
    texts: 'check_clause',
  },
  {
    kind: 'view',
    from: 'views',
    name: [...table],
    facts: `${definer}, security_type, check_option`,
    texts: 'view_definition',
  },
  {
    kind: 'routine',
    from: 'routines',
    name: ['routine_schema', 'routine_name'],
    facts: `routine_type, ${definer}, security_type, is_deterministic, sql_data_access`,
    texts: 'routine_definition, sql_mode',
  },
  {
    kind: 'routine',
    from: 'parameters',
    name: ['specific_schema', 'specific_name'],
    facts: 'routine_type, ordinal_position, parameter_mode, parameter_name, data_type',
  },
  {
    kind: 'trigger',
    from: 'triggers',
    name: ['trigger_schema', 'trigger_name'],
    facts: `${definer}, event_object_table, event_manipulation, action_timing, action_order`,
    texts: 'action_statement, sql_mode',
  },
  {
    kind: 'event',
    from: 'events',
    name: ['event_schema', 'event_name'],
    facts: `${definer}, CAST(interval_value AS CHAR), interval_field, on_completion, time_zone`,
    texts: 'event_definition, sql_mode',
  },
];

/** Before 8.0.30, utf8mb3 was printed as utf8. */
export const factOf = (value: unknown): string => String(value).replace(/^utf8_/, 'utf8mb3_');

/** A literal gets the character set of the session that loads it, and a dump drops a body's last semicolon. */
const textOf = (value: unknown): string =>
  String(value)
    .replaceAll(/\b_[a-z0-9]+(?=\\?')/g, '')
    .trim()
    .replace(/\s*;$/, '');

/** Texts are compared only within a release series, and no member runs 5.7. */
const legacyKinds: Kind[] = kinds.flatMap(({ legacy, texts: _texts, ...kind }) =>
  legacy === null ? [] : { ...kind, facts: legacy ?? kind.facts },
);

/** `database`: only that one. */
export async function schemaAt(session: Session, database?: string): Promise<Inventory> {
  const { ask, one } = session;
  const known = (await isLegacy(session)) ? legacyKinds : kinds;
  const [objects, texts]: [Record<string, string[]>, Record<string, string[]>] = [{}, {}];
  for (const { kind, from, name, where = 'TRUE', facts, texts: printed = "''" } of known) {
    const rows = await ask<{ name: string; facts: string; texts: string }>(
      `SELECT CONCAT_WS('.', ${name.map((part) => `CONVERT(${part} USING utf8mb4)`)}) AS name,
        CAST(JSON_ARRAY(${facts}) AS CHAR) AS facts, CAST(JSON_ARRAY(${printed}) AS CHAR) AS texts
        FROM information_schema.${from} WHERE ${isUsers(name[0], name[1])} AND ${isIn(name[0], database)} AND ${where}`,
    );
    for (const row of rows) {
      const key = `${kind} ${row.name}`;
      objects[key] = [...(objects[key] ?? []), JSON.parse(row.facts).map(factOf).join()];
      texts[key] = [...(texts[key] ?? []), JSON.parse(row.texts).map(textOf).join()];
    }
  }
  const { dialect } = await one<{ dialect: string }>("SELECT SUBSTRING_INDEX(@@version, '.', 2) AS dialect");
  return { objects: joined(objects), definitions: { dialect, texts: joined(texts) } };
}

const joined = (lists: Record<string, string[]>): Record<string, string> =>
  Object.fromEntries(Object.entries(lists).map(([name, list]) => [name, list.sort().join('\n')]));
