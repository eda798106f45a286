import { ownKeyspace } from '../client/client.ts';
import { quoted, textIn } from '../client/cql.ts';
import { type Session, textOf, textsOf, uuidOf } from '../client/session.ts';
import { cassandraError } from '../errors.ts';

/** What a backup has beside the files of its tables, as a member says it; and how that is made again. */

export interface Schema {
  /** Each keyspace, type, function, table, index and view as Cassandra describes it, in the order in which they can be made. */
  described: string[];
  /** By each table of users, as `KEYSPACE.TABLE`: its `gc_grace_seconds`. */
  graceSeconds: Record<string, number>;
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

/** Throws CASSANDRA_NOT_COPIED for a table that could not be made again. */
export async function schemaOf({ query }: Session): Promise<Schema> {
  const [[trigger] = []] = await query('SELECT table_name FROM system_schema.triggers');
  if (trigger) refuse(`table ${textOf(trigger)} has a trigger, which is not copied: drop it`);
  const tables = await query(
    'SELECT keyspace_name, table_name, flags, gc_grace_seconds FROM system_schema.tables',
  );
  const graces = tables
    .filter(([keyspace]) => !ownKeyspace.test(textOf(keyspace)))
    .map(([keyspace, name, flags, grace]) => {
      const table = `${textOf(keyspace)}.${textOf(name)}`;
      // Cassandra does not describe it so that it can be made again.
      if (textsOf(flags).includes('dense') || !textsOf(flags).includes('compound'))
        refuse(`${table} has compact storage: ALTER TABLE … DROP COMPACT STORAGE`);
      return [table, grace?.readInt32BE() ?? 0];
    });
  const granted = await query('SELECT role, resource, permissions FROM system_auth.role_permissions');
  return {
    // With the columns that were dropped: files may still have their values.
    described: (await query('DESCRIBE SCHEMA WITH INTERNALS')).map(([, , , text]) => textOf(text)),
    graceSeconds: Object.fromEntries(graces),
    grants: granted.map(([role, resource, permissions]) => ({
      role: textOf(role),
      resource: textOf(resource),
      permissions: textsOf(permissions),
    })),
  };
}

function refuse(why: string): never {
  throw cassandraError('CASSANDRA_NOT_COPIED', why);
}

/** A statement ends with a semicolon that is in no text, name or body of a function. */
const statement = /(?:'[^']*'|"[^"]*"|\$\$[\s\S]*?\$\$|[^;])+/g;
const making = /^CREATE (KEYSPACE|TYPE|FUNCTION|AGGREGATE|TABLE|(CUSTOM )?INDEX|MATERIALIZED VIEW) /;
const altering = /^ALTER TABLE \S+ (DROP|ADD) /;
const derived = /^CREATE ((CUSTOM )?INDEX|MATERIALIZED VIEW) /;

/** Twenty years. */
const longGraceSeconds = 630_720_000;

/**
 * What makes a schema: the statements for `before` the files are loaded, and for `after`. Each may be run again. Pure.
 *
 * Indexes and views come after: 5.0 refuses a whole file that comes without its index. And until all copies of a row are there, no mark of
 * a deletion may expire: the copy of a member that has missed it would bring the row back.
 */
export function statementsFor({
  described,
  graceSeconds,
  grants,
}: Schema): Record<'before' | 'after', string[]> {
  const made = described
    .flatMap((text) => text.match(statement) ?? [])
    .map((each) => each.trim().replace(making, '$&IF NOT EXISTS '))
    .map((each) => each.replace(altering, (begin, how) => `${begin}IF ${how === 'ADD' ? 'NOT ' : ''}EXISTS `))
    .filter(Boolean);
  const graces = (seconds?: number) =>
    Object.entries(graceSeconds).map(
      ([table, own]) =>
        `ALTER TABLE ${table.split('.').map(quoted).join('.')} WITH gc_grace_seconds = ${seconds ?? own}`,
    );
  // `GRANT` is refused for a role that is not there. Quorate makes users by the spec of the new cluster, with its passwords.
  const granted = grants.flatMap(({ role, resource, permissions }) => {
    const [who, what, all] = [textIn(role), textIn(resource), permissions.map(textIn).join(', ')];
    return [
      `INSERT INTO system_auth.role_permissions (role, resource, permissions) VALUES (${who}, ${what}, {${all}})`,
      `INSERT INTO system_auth.resource_role_permissons_index (resource, role) VALUES (${what}, ${who})`,
    ];
  });
  return {
    before: [...made.filter((each) => !derived.test(each)), ...graces(longGraceSeconds)],
    after: [...graces(), ...made.filter((each) => derived.test(each)), ...granted],
  };
}

/** What is made of the rows of a table. */
export interface Derived {
  kind: keyof typeof lists;
  /** As CQL writes it, with its keyspace. */
  name: string;
  /** The member that was asked has made it of all that it has. */
  isBuilt: boolean;
}

/** Where a member lists all of a kind, and those that it has built. `table_name` has the keyspace there. */
const lists = {
  INDEX: [
    'keyspace_name, index_name FROM system_schema.indexes',
    'table_name, index_name FROM system."IndexInfo"',
  ],
  'MATERIALIZED VIEW': [
    'keyspace_name, view_name FROM system_schema.views',
    'keyspace_name, view_name FROM system.built_views',
  ],
} as const;

export async function derivedIn({ query }: Session): Promise<Derived[]> {
  const namesIn = async (list: string) =>
    (await query(`SELECT ${list}`))
      .filter(([keyspace]) => !ownKeyspace.test(textOf(keyspace)))
      .map((row) => row.map(textOf).map(quoted).join('.'));
  const found: Derived[] = [];
  for (const kind of ['INDEX', 'MATERIALIZED VIEW'] as const) {
    const [all, built] = [await namesIn(lists[kind][0]), await namesIn(lists[kind][1])];
    found.push(...all.map((name) => ({ kind, name, isBuilt: built.includes(name) })));
  }
  return found;
}
