import { ownKeyspace } from '../client.ts';
import { textIn } from '../cql.ts';
import { cassandraError } from '../errors.ts';
import { type Session, textOf, textsOf, uuidOf } from '../session.ts';

/** What a backup has beside the files of its tables, as a member says it; and how that is made again. */

export interface Schema {
  /** Each keyspace, type, function, table, index and view as Cassandra describes it, in the order in which they can be made. */
  described: string[];
  /** What users may do. */
  grants: { role: string; resource: string; permissions: string[] }[];
}

export interface Agreed {
  /** That of Cassandra. */
  version: string;
  /** How many have a place in the ring. */
  members: number;
  /** Another one when the schema has changed, or who is in the ring. */
  mark: string;
}

/** Throws while members have different schemas. */
export async function agreedIn({ query }: Session): Promise<Agreed> {
  const columns = 'host_id, schema_version, release_version';
  const local = await query(`SELECT ${columns} FROM system.local`);
  const all = [...local, ...(await query(`SELECT ${columns} FROM system.peers_v2`)).filter(([id]) => id)];
  const schemas = new Set(all.map(([, schema]) => uuidOf(schema)));
  if (schemas.size > 1) throw new Error('members have different schemas yet');
  const ids = all.map(([id]) => uuidOf(id)).sort();
  return { version: textOf(local[0]?.[2]), members: all.length, mark: [...schemas, ...ids].join() };
}

/** The tables of users, each as `KEYSPACE.TABLE`. Throws CASSANDRA_NOT_COPIED for one that could not be made again. */
export async function tablesIn({ query }: Session): Promise<string[]> {
  const [[trigger] = []] = await query('SELECT table_name FROM system_schema.triggers');
  if (trigger) refuse(`table ${textOf(trigger)} has a trigger, which is not copied: drop it`);
  const tables = await query('SELECT keyspace_name, table_name, flags FROM system_schema.tables');
  return tables
    .filter(([keyspace]) => !ownKeyspace.test(textOf(keyspace)))
    .map(([keyspace, name, flags]) => {
      const table = `${textOf(keyspace)}.${textOf(name)}`;
      // Cassandra does not describe it so that it can be made again.
      if (textsOf(flags).includes('dense') || !textsOf(flags).includes('compound'))
        refuse(`${table} has compact storage: ALTER TABLE … DROP COMPACT STORAGE`);
      return table;
    });
}

function refuse(why: string): never {
  throw cassandraError('CASSANDRA_NOT_COPIED', why);
}

/** With the columns that were dropped: files may still have their values. */
export const describedIn = async ({ query }: Session): Promise<string[]> =>
  (await query('DESCRIBE SCHEMA WITH INTERNALS')).map(([, , , text]) => textOf(text));

export async function schemaOf(session: Session): Promise<Schema> {
  const granted = await session.query('SELECT role, resource, permissions FROM system_auth.role_permissions');
  return {
    described: await describedIn(session),
    grants: granted.map(([role, resource, permissions]) => ({
      ...{ role: textOf(role), resource: textOf(resource) },
      permissions: textsOf(permissions),
    })),
  };
}

/** A statement ends with a semicolon that is in no text, name or body of a function. */
const statement = /(?:'[^']*'|"[^"]*"|\$\$[\s\S]*?\$\$|[^;])+/g;
const making = /^CREATE (KEYSPACE|TYPE|FUNCTION|AGGREGATE|TABLE|(CUSTOM )?INDEX|MATERIALIZED VIEW) /;
const altering = /^ALTER TABLE \S+ (DROP|ADD) /;

/** What makes all of a schema but for what is `there`. Each statement may be run again. Pure. */
export function statementsFor({ described, grants }: Schema, there: string[]): string[] {
  const made = described
    .filter((text) => !there.includes(text))
    .flatMap((text) => text.match(statement) ?? [])
    .map((each) => each.trim().replace(making, '$&IF NOT EXISTS '))
    .map((each) => each.replace(altering, (begin, how) => `${begin}IF ${how === 'ADD' ? 'NOT ' : ''}EXISTS `))
    .filter(Boolean);
  // `GRANT` is refused for a role that is not there. Quorate makes users by the spec of the new cluster, with its passwords.
  const granted = grants.flatMap(({ role, resource, permissions }) => {
    const [who, what, all] = [textIn(role), textIn(resource), permissions.map(textIn).join(', ')];
    return [
      `INSERT INTO system_auth.role_permissions (role, resource, permissions) VALUES (${who}, ${what}, {${all}})`,
      `INSERT INTO system_auth.resource_role_permissons_index (resource, role) VALUES (${what}, ${who})`,
    ];
  });
  return [...made, ...granted];
}
