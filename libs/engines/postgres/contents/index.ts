import {
  type BackupAccess,
  type Bounds,
  type Checksum,
  type Contents,
  type ContentsDriver,
  oneReplicaSet,
  primaryAmong,
  type Range,
  routeTo,
  splitByKey,
} from '../../../sdk/internal/engine.ts';
import { escapeLiteral } from '../client/driver.ts';
import { isDesignated } from '../client/query.ts';
import { clientPort } from '../pod/files.ts';
import { databasesOf, isReplicated, isUsers, relationName, relations } from '../source/catalog.ts';
import { memberConfig, openPool, rowOf, type Server, systemOf } from '../source/connections.ts';
import { firstRowOf, type Reader, type Reading, whyUnreadable } from '../user-code/as-owner.ts';
import { firstRowAsStandIn } from '../user-code/stand-in.ts';
import { inventoryOf } from './inventory.ts';

/** The server computes the checksums. No statement reads more than one range, so no lock or snapshot is held for long. */

/** The names are quoted. */
interface Rows extends Range, Bounds<string[]> {
  database: string;
  table: string;
  /** Sorted by name, because their order can differ. */
  columns: string | null;
  /** The primary key, if its types are built in, so that its index is used whatever the search path. */
  key: string[] | null;
  /** ALTER COLUMN ... USING rewrites rows, which is neither replicated nor seen in a dump. */
  file: string;
  /** All digits of a float count. Before 12, a server prints those in another way. The stored checksums of earlier releases lack it too. */
  isExact?: boolean;
}

const hasRows = `relkind IN ('r', 'm') AND relispopulated AND relpersistence <> 't' AND pg_class.oid >= 16384`;

const tablesWhere = (
  condition: string,
  reading: Reading,
): string => `SELECT ${relationName} AS table, pg_table_size(pg_class.oid)::float8 AS bytes,
  current_setting('server_version_num')::int >= 120000 AS "isExact",
  relfilenode::text AS file, CASE relpersistence WHEN 'u' THEN 'it is unlogged' ELSE ${whyUnreadable(reading)} END AS skipped, key.*,
  (SELECT string_agg(quote_ident(attname), ', ' ORDER BY attname) FROM pg_attribute
    WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped) AS columns
  FROM ${relations} LEFT JOIN LATERAL (
    SELECT json_agg(quote_ident(attname) ORDER BY place) AS key, bool_or(attcollation <> 0) AS "isCollated"
    FROM pg_constraint, unnest(conkey) WITH ORDINALITY AS part (number, place), pg_attribute, pg_type
    WHERE conrelid = pg_class.oid AND contype = 'p' AND attrelid = conrelid AND attnum = number AND pg_type.oid = atttypid
    HAVING bool_and(typnamespace = 'pg_catalog'::regnamespace)) AS key ON true WHERE ${condition}`;

const largeObjects = `SELECT 'pg_catalog.pg_largeobject' AS table, pg_table_size('pg_largeobject')::float8 AS bytes,
  'loid, pageno, data' AS columns, '["loid", "pageno"]'::json AS key WHERE EXISTS (SELECT FROM pg_largeobject_metadata)`;

/** A restore fills the holes of a large object, so its pages differ. */
const wholeLargeObjects = `SELECT 'pg_catalog.pg_largeobject_metadata' AS table, pg_table_size('pg_largeobject')::float8 AS bytes,
  'oid, md5(lo_get(oid))' AS columns, '["oid"]'::json AS key WHERE EXISTS (SELECT FROM pg_largeobject_metadata)`;

function rowsIn({ table, key, from, to }: Rows): string {
  const bound = (sign: string, values: string[] | undefined): string =>
    values ? `(${key?.join()}) ${sign} (${values.map(escapeLiteral).join()})` : 'true';
  return `FROM ONLY ${table} AS each WHERE ${bound('>=', from)} AND ${bound('<', to)}`;
}

/** The server evaluates this before the first row. It lasts until the end of the statement's transaction. */
const withAllDigits = "AND (SELECT set_config('extra_float_digits', '1', true)) IS NOT NULL";

export interface Scope {
  /** By default all. */
  databases?: string[];
  /** Leaves out the rows that logical replication does not carry. */
  isLogical?: boolean;
  /** With `isLogical`: pg_dump has also carried the large objects, and the rows of unlogged tables. */
  isDumped?: boolean;
  hasCounters?: boolean;
}

/** Where the functions are created by which a table is read as its owner. See `Reader`. */
interface Owners {
  writable: Server | undefined;
  isReplica?: boolean;
  isFenced?: boolean;
}

export function contentsOf(
  server: Server,
  { databases, isLogical = false, isDumped = false, hasCounters = true }: Scope = {},
  { writable, isReplica = false, isFenced = false }: Owners = { writable: server },
): Contents<Rows> {
  const reading = { hasWritable: writable !== undefined, isFenced };
  const readers = new Map<string, Reader>();
  function readerOf(database: string): Reader {
    const reader = readers.get(database) ?? {
      session: server(database),
      writable: writable?.(database),
      isReplica,
      isFenced,
    };
    readers.set(database, reader);
    return reader;
  }
  const ofLogical = isDumped
    ? [tablesWhere(`relkind = 'r' AND ${isUsers}`, reading), wholeLargeObjects]
    : [tablesWhere(isReplicated, reading)];
  const names = async (): Promise<string[]> =>
    databases ?? (await databasesOf(server())).map(({ name }) => name);
  return {
    inventory: async () => inventoryOf(server, await names(), hasCounters),

    async tables() {
      const found: Rows[] = [];
      for (const database of await names())
        for (const query of isLogical ? ofLogical : [tablesWhere(hasRows, reading), largeObjects])
          for (const row of await server(database).run<Rows>(query))
            found.push({ ...row, database, name: `table ${database}.${row.table}` });
      return found;
    },

    split: (range, items) =>
      splitByKey(range, async (rest) => {
        const { key, database, table } = rest;
        if (!key) return undefined;
        const row = await firstRowOf<{ next: string[] | null }>(
          readerOf(database),
          table,
          `SELECT ARRAY[${key.map((name) => `${name}::text`).join()}] AS next
            FROM (SELECT ${key.join()} ${rowsIn(rest)} ORDER BY ${key.join()} OFFSET ${items} LIMIT 1) AS each`,
        );
        return row?.next ?? undefined;
      }),

    async checksum(range) {
      const row = await firstRowOf<Checksum>(
        readerOf(range.database),
        range.table,
        `SELECT count(*)::float8 AS count, sum(hashint4(xmin::text::oid::int))::text AS stamp,
          coalesce(sum(('x' || left(md5(ROW(${range.columns ?? ''})::text), 15))::bit(60)::bigint), 0)::text AS sum ${rowsIn(range)}
          ${range.isExact ? withAllDigits : ''}`,
      );
      return row as Checksum;
    },

    async holds(query, database = 'app') {
      const row = await firstRowAsStandIn(server(database), query);
      return Object.values(row)[0] === true;
    },
  };
}

async function serverAt(host: string, access: BackupAccess): Promise<Server> {
  const address = await routeTo(access, host, clientPort);
  return openPool(access.signal)(() => ({ ...memberConfig(host, access), ...address }));
}

export const primaryOf = (hosts: string[], access: BackupAccess): Promise<string> =>
  primaryAmong(
    hosts,
    async (host) =>
      (await (await serverAt(host, access))().ask(`SELECT WHERE NOT pg_is_in_recovery() OR ${isDesignated}`))
        .length > 0,
  );

/** The primaries that are open, by system identifier. A replica has that of its primary, also in a standby cluster. */
const primaries = new Map<string, Server>();

/** A comparison opens the primary first. */
async function ownersFor(server: Server, { signal }: BackupAccess): Promise<Owners> {
  const system = await systemOf(server());
  const { isReplica, isStreaming } = await rowOf<{ isReplica: boolean; isStreaming: boolean }>(
    server(),
    `SELECT pg_is_in_recovery() AS "isReplica", EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') AS "isStreaming"`,
  );
  if (isReplica) return { writable: isStreaming ? primaries.get(system) : undefined, isReplica };
  primaries.set(system, server);
  signal.addEventListener('abort', () => primaries.get(system) === server && primaries.delete(system));
  return { writable: server, isReplica };
}

export const contentsDriver: ContentsDriver = {
  async open(hosts, access) {
    const server = await serverAt(await primaryOf(hosts, access), access);
    return contentsOf(server, {}, await ownersFor(server, access));
  },
  replicaSets: async (hosts, access) => oneReplicaSet(await primaryOf(hosts, access), hosts),
};
