import { isDeepStrictEqual } from 'node:util';
import { compareVersions } from '../../members/versions.ts';
import { copiesOf, ownKeyspace } from './client.ts';
import { textIn } from './cql.ts';
import { cassandraError } from './errors.ts';
import type { Table } from './rows.ts';
import { type Consistency, mapOf, type Session, textOf, textsOf } from './session.ts';
import type { Column } from './written.ts';

/** What there is to copy, as a member says it. */

export interface Schema {
  version: string;
  members: number;
  /** What makes all of it again, in order. */
  statements: string[];
  tables: CopiedTable[];
}

/** With the level at which all of its copies are read: a confirmed write may be in one of them alone. */
export interface CopiedTable extends Table {
  consistency: Consistency;
}

/** The first version that says how old the parts of a collection are, and when they end. */
const sayingAges = '5.0';

export async function schemaOf(session: Session): Promise<Schema> {
  const { query } = session;
  const versions = async () => (await query('SELECT release_version, schema_version FROM system.local'))[0];
  const [release, own] = (await versions()) ?? [];
  const peers = await query('SELECT schema_version FROM system.peers_v2');
  if (peers.some(([its]) => !its || !own?.equals(its))) throw new Error('members have different schemas yet');
  const [version, members] = [textOf(release), peers.length + 1];
  const [[trigger] = []] = await query('SELECT table_name FROM system_schema.triggers');
  if (trigger) refuse(`table ${textOf(trigger)} has a trigger, which is not copied: drop it`);
  await refuseCompact(session);
  const tables = await tablesIn(session, members);
  if (compareVersions(version, sayingAges) < 0) refuseParts(tables);
  const made = await query('DESCRIBE SCHEMA');
  // Rows that do not fit these statements could not be restored.
  if (!isDeepStrictEqual((await versions())?.[1], own)) throw new Error('the schema has changed meanwhile');
  const granted = await query('SELECT role, resource, permissions FROM system_auth.role_permissions');
  const statements = [
    ...made.map(([, , , statement]) => textOf(statement)),
    ...granted.flatMap(([role, resource, permissions]) =>
      grantsOf(textOf(role), textOf(resource), textsOf(permissions)),
    ),
  ];
  return { version, members, statements, tables };
}

async function tablesIn({ query }: Session, members: number): Promise<CopiedTable[]> {
  const keyspaces = await query('SELECT keyspace_name, replication FROM system_schema.keyspaces');
  const types = await query('SELECT keyspace_name, type_name, field_names FROM system_schema.types');
  const columns = await query(
    'SELECT keyspace_name, table_name, column_name, kind, type, position FROM system_schema.columns',
  );
  const tables = await query(
    'SELECT keyspace_name, table_name, default_time_to_live FROM system_schema.tables',
  );
  return keyspaces
    .map(([name, replication = null]) => ({ keyspace: textOf(name), replication }))
    .filter(({ keyspace }) => !ownKeyspace.test(keyspace))
    .flatMap(({ keyspace, replication }) => {
      const within = ([where]: (typeof tables)[number]) => textOf(where) === keyspace;
      const fields = Object.fromEntries(
        types.filter(within).map(([, type, names]) => [textOf(type), textsOf(names)]),
      );
      const consistency = allOf(keyspace, copiesOf(mapOf(replication)), members);
      return tables.filter(within).map(([, table, life]) => ({
        ...{ keyspace, name: textOf(table), lifeSeconds: life?.readInt32BE() ?? 0, consistency },
        columns: columns
          .filter((column) => within(column) && textOf(column[1]) === textOf(table))
          .sort(([, , , , , a], [, , , , , b]) => (a?.readInt32BE() ?? 0) - (b?.readInt32BE() ?? 0))
          .map(([, , name, kind, type]) => ({
            ...{ name: textOf(name), kind: textOf(kind) as Column['kind'] },
            shape: shapeOf(textOf(type), fields),
          })),
      }));
    });
}

/** A keyspace may want more copies than there are members. */
function allOf(keyspace: string, copies: number, members: number): Consistency {
  if (copies <= members) return 'all';
  const level = (['one', 'two', 'three'] as const)[members - 1];
  const evidence = `keyspace ${keyspace} has ${copies} copies, and there are ${members} members`;
  return level ?? refuse(`${evidence}: raise spec.members, or lower the replication factor`);
}

/** `type`: as CQL writes it. */
function shapeOf(type: string, types: Record<string, string[]>): Column['shape'] {
  const [, collection] = /^(list|set|map)</.exec(type) ?? [];
  if (collection) return collection as 'list' | 'set' | 'map';
  if (type === 'counter') return type;
  return types[type.replace(/^"(.*)"$/, '$1').replaceAll('""', '"')] ?? 'whole';
}

/** Such a table has no row without a value, and a restore writes the key of each row first. */
async function refuseCompact({ query }: Session): Promise<void> {
  const tables = await query('SELECT keyspace_name, table_name, flags FROM system_schema.tables');
  for (const [keyspace, name, flags] of tables) {
    const isCompact = textsOf(flags).includes('dense') || !textsOf(flags).includes('compound');
    if (isCompact && !ownKeyspace.test(textOf(keyspace)))
      refuse(`${textOf(keyspace)}.${textOf(name)} has compact storage: ALTER TABLE … DROP COMPACT STORAGE`);
  }
}

function refuseParts(tables: Table[]): void {
  for (const { keyspace, name, columns } of tables) {
    const found = columns.find(({ shape }) => shape !== 'whole' && shape !== 'counter');
    const evidence = `${keyspace}.${name}: ${found?.name} is a collection or a type that is not frozen`;
    if (found)
      refuse(`${evidence}, and Cassandra says from ${sayingAges} on when its parts end: upgrade first`);
  }
}

function refuse(why: string): never {
  throw cassandraError('CASSANDRA_NOT_COPIED', why);
}

/**
 * What users may do. Where nobody has to say who he is, `GRANT` is refused. Users themselves are not copied: Quorate makes them, with the
 * passwords of the new cluster.
 */
function grantsOf(role: string, resource: string, permissions: string[]): string[] {
  const [who, what, all] = [textIn(role), textIn(resource), permissions.map(textIn).join(', ')];
  return [
    `INSERT INTO system_auth.role_permissions (role, resource, permissions) VALUES (${who}, ${what}, {${all}})`,
    `INSERT INTO system_auth.resource_role_permissons_index (resource, role) VALUES (${what}, ${who})`,
  ];
}
