import { hasPrefix, type Part, refusal, stagingName } from '../../../sdk/internal/engine.ts';
import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { textsOf } from '../source/catalog.ts';
import { codeOf, type Database } from '../source/connections.ts';
import type { Side } from './side.ts';
import {
  allViews,
  type Dependent,
  family,
  foreignKeys,
  type Link,
  type Needed,
  neededObjects,
  otherDependents,
} from './table-links.ts';

/**
 * Prepares a table in the scratch cluster. It moves into a schema with the staging name, together with the types, functions and
 * sequences that it needs and the running database lacks. A dump of that schema then collides with nothing.
 */

export interface TableName {
  schema: string;
  name: string;
}

export function parseTable(text: string, schema = 'public'): TableName {
  const dot = text.indexOf('.');
  return dot < 0 ? { schema, name: text } : { schema: text.slice(0, dot), name: text.slice(dot + 1) };
}

export const qualified = ({ schema, name }: TableName): string =>
  `${escapeIdentifier(schema)}.${escapeIdentifier(name)}`;

export interface Relative extends TableName {
  owner: string;
  kind: string;
  /** Its parent, if that is not one of the family. */
  parent: string | null;
  isRoot: boolean;
}

export const relativesQuery = `${family} SELECT nspname AS schema, relname AS name, pg_get_userbyid(relowner) AS owner, relkind AS kind,
    (SELECT min(inhparent::regclass::text) FROM pg_inherits WHERE inhrelid = id AND inhparent NOT IN (TABLE family)) AS parent,
    id = to_regclass($1) AS "isRoot"
  FROM family JOIN pg_class ON pg_class.oid = id JOIN pg_namespace ON pg_namespace.oid = relnamespace ORDER BY "isRoot" DESC, name`;

/** Returns the owner. The table comes first in the list. */
export function assertMovable([table, ...others]: [Relative, ...Relative[]]): string {
  const title = `${table.schema}.${table.name}`;
  if (!['r', 'p'].includes(table.kind)) throw refusal(`${title} is not a table`);
  const child = [table, ...others].find(({ parent }) => parent !== null);
  if (child)
    throw refusal(
      `${child.schema}.${child.name} is a part of ${child.parent}: restore that table, or the database`,
    );
  const apart = others.find(({ schema, owner }) => schema !== table.schema || owner !== table.owner);
  if (apart)
    throw refusal(
      `${apart.schema}.${apart.name} is a part of ${title}, with another schema or owner: restore the database`,
    );
  return table.owner;
}

export interface Prepared {
  owner: string;
  /** As they were in the backup. */
  links: Link[];
  /** What depended on the table, and is not restored. */
  dependents: string[];
}

/** The preparation commits with this setting, which a later attempt reads. */
const preparedSetting = 'quorate.prepared';

export async function prepareTable(scratch: Side, part: Part, table: TableName): Promise<Prepared> {
  const [database, staging] = [scratch.server(part.database), stagingName(part)];
  const [stored] = await textsOf(
    database,
    `SELECT substr(line, ${preparedSetting.length + 2}) FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
      WHERE datname = current_database() AND starts_with(line, '${preparedSetting}=')`,
  );
  if (stored !== undefined) return JSON.parse(stored);
  const name = [qualified(table)];
  const [first, ...others] = await database.run<Relative>(relativesQuery, name);
  if (!first) throw refusal(await missingIn(database, part, table));
  const owner = assertMovable([first, ...others]);
  if (part.tenant && !hasPrefix(part.tenant.prefix, owner))
    throw refusal(`the table belongs to ${owner}, so only the cluster's owner can restore it`);
  const keys = await database.run<Link>(foreignKeys, name);
  const prepared: Prepared = {
    owner,
    links: [...keys, ...(await database.run<Link>(allViews, name))],
    dependents: (await database.run<Dependent>(otherDependents, name)).map(
      ({ view, title }) => view ?? title,
    ),
  };
  await database.run(
    [
      `CREATE SCHEMA ${staging} AUTHORIZATION ${escapeIdentifier(owner)}`,
      ...keys.flatMap(({ drop }) => drop ?? []),
      ...[first, ...others].map((each) => `ALTER TABLE ${qualified(each)} SET SCHEMA ${staging}`),
      `ALTER DATABASE ${escapeIdentifier(part.database)} SET ${preparedSetting} = ${escapeLiteral(JSON.stringify(prepared))}`,
    ].join('; '),
  );
  return prepared;
}

async function missingIn(database: Database, part: Part, { schema, name }: TableName): Promise<string> {
  const similar = await textsOf(
    database,
    `SELECT oid::regclass::text FROM pg_class WHERE lower(relname) = lower($1) AND relkind IN ('r', 'p') ORDER BY 1 LIMIT 5`,
    [name],
  );
  const hint = similar.length > 0 ? `. It had ${similar.join(', ')}` : '';
  return `database ${part.database} had no table ${schema}.${name} at that time${hint}`;
}

/** Undefined object, function, table or schema. */
const undefinedCodes = ['42704', '42883', '42P01', '3F000'];

/** Moves what the running database lacks into the staging schema too. */
export async function addMissingObjects(
  [scratch, live]: [Database, Database],
  part: Part,
  { schema, owner }: { schema: string; owner: string },
): Promise<void> {
  const staging = stagingName(part);
  const isMissing = ({ type, names, args }: Needed): Promise<boolean> =>
    live.ask('SELECT pg_get_object_address($1, $2, $3)', [type, names, args]).then(
      () => false,
      (error: unknown) => undefinedCodes.includes(codeOf(error)) || Promise.reject(error),
    );
  // Each move can change the names of the others.
  for (let isComplete = false; !isComplete;) {
    isComplete = true;
    for (const needed of await scratch.run<Needed>(neededObjects, [staging])) {
      if (!(await isMissing(needed))) continue;
      const isBeside = [schema, escapeIdentifier(schema)].includes(needed.schema ?? '');
      if (needed.target === null || !isBeside || needed.owner !== owner)
        throw refusal(
          `the table needs the ${needed.title}, which no longer exists: create it, or restore the database`,
        );
      await scratch.run(`ALTER ${needed.target} SET SCHEMA ${staging}`);
      isComplete = false;
      break;
    }
  }
}
