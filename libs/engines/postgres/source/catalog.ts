import { listed } from '../../../sdk/internal/plan.ts';
import { hasCode, hasPlannerCode, isUser } from '../user-code/catalog.ts';
import type { Database } from './connections.ts';

/** What a logical copy reads from the source's catalogs. The queries run on PostgreSQL 10 and later. */

export const relations = 'pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace';

/** Neither PostgreSQL's nor an extension's. */
export const isUsers = `nspname !~ '^pg_' AND nspname <> 'information_schema'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')`;

/** The tables whose rows are replicated. Those of a partitioned table are in its partitions. */
export const isReplicated = `relkind = 'r' AND relpersistence = 'p' AND ${isUsers}`;

/** Quoted, so that it can be used in SQL. */
export const relationName = `format('%I.%I', nspname, relname)`;

export interface SourceDatabase {
  name: string;
  /** The source's user may connect to it. */
  isReadable: boolean;
  owner: string;
  encoding: string;
  collate: string;
  ctype: string;
  /** From PostgreSQL 15: `c` for libc, `i` for ICU, `b` for builtin, and the locale of the last two. */
  provider: string | null;
  locale: string | null;
  tablespace: string;
}

/** Managed services keep these for themselves. */
const ofProviders = ['rdsadmin', 'cloudsqladmin', 'alloydbadmin', 'azure_maintenance', 'azure_sys'];

export const databasesOf = (server: Database): Promise<SourceDatabase[]> =>
  server.ask(
    `SELECT datname AS name, datallowconn AND has_database_privilege(oid, 'CONNECT') AS "isReadable", pg_get_userbyid(datdba) AS owner,
      pg_encoding_to_char(encoding) AS encoding, datcollate AS collate, datctype AS ctype,
      to_jsonb(each) ->> 'datlocprovider' AS provider,
      coalesce(to_jsonb(each) ->> 'datlocale', to_jsonb(each) ->> 'daticulocale') AS locale,
      (SELECT spcname FROM pg_tablespace WHERE oid = dattablespace) AS tablespace
      FROM pg_database AS each WHERE datname NOT IN ('template0', 'template1') AND datname <> ALL ($1) ORDER BY datname`,
    [ofProviders],
  );

export const textsOf = async (
  database: Pick<Database, 'run'>,
  query: string,
  values?: unknown[],
): Promise<string[]> =>
  (await database.run<Record<string, string>>(query, values)).flatMap((row) => Object.values(row));

/** The replicated tables that are not in this publication. */
export const unpublishedIn = (database: Database, publication: string): Promise<string[]> =>
  textsOf(
    database,
    `SELECT ${relationName} FROM ${relations} WHERE ${isReplicated} AND pg_class.oid NOT IN (
      SELECT prrelid FROM pg_publication_rel JOIN pg_publication ON pg_publication.oid = prpubid WHERE pubname = $1)
      ORDER BY 1`,
    [publication],
  );

export const hasTables = async (database: Pick<Database, 'run'>): Promise<boolean> =>
  (await database.run(`SELECT FROM ${relations} WHERE ${isReplicated} LIMIT 1`)).length > 0;

const about = (text: string, condition: string): string =>
  `SELECT format('${text}', ${relationName}, current_user) FROM ${relations} WHERE ${condition}`;

const identityIndex = `FROM pg_index WHERE indrelid = pg_class.oid AND indimmediate AND indisvalid
  AND (relreplident = 'd' AND indisprimary OR relreplident = 'i' AND indisreplident)`;

const lacksIdentity = `relreplident <> 'f' AND NOT EXISTS (SELECT ${identityIndex})`;

const hasGeneratedIdentity = `current_setting('server_version_num')::int >= 180000 AND EXISTS (
  SELECT FROM pg_attribute WHERE attrelid = pg_class.oid AND atthasdef AND to_jsonb(pg_attribute) ->> 'attgenerated' <> ''
    AND (relreplident = 'f' OR EXISTS (SELECT ${identityIndex} AND attnum = ANY (indkey))))`;

/** While such a table is published, its UPDATEs and DELETEs fail on the source. */
export const isUnpublishable = `(${lacksIdentity} OR ${hasGeneratedIdentity})`;

const reachesOut = `EXISTS (SELECT FROM pg_foreign_server UNION ALL SELECT FROM pg_extension WHERE extname IN ('dblink', 'http', 'pg_net'))`;

/** What prevents the logical copy of a database, each with its remedy. */
export const obstaclesIn = async (database: Pick<Database, 'run'>): Promise<string[]> => [
  ...(await obstaclesInCatalog(database)),
  ...(await violatedChecks(database)),
];

/**
 * The copy has each constraint before it gets the rows, so it refuses those from before a NOT VALID. Where the search would run a
 * user's code, that is left to the replication, whose error names the constraint.
 */
async function violatedChecks(database: Pick<Database, 'run'>): Promise<string[]> {
  const searches = await database.run<{ query: string; problem: string }>(
    `SELECT format('SELECT FROM ONLY %s WHERE NOT (%s) LIMIT 1', ${relationName}, pg_get_expr(conbin, conrelid)) AS query,
        format('%s has rows that break its NOT VALID constraint %I: correct them, or run ALTER TABLE %1$s DROP CONSTRAINT %2$I and add it again after the copy', ${relationName}, conname) AS problem
      FROM ${relations} JOIN pg_constraint ON conrelid = pg_class.oid
      WHERE contype = 'c' AND NOT convalidated AND to_jsonb(pg_constraint) ->> 'conenforced' IS DISTINCT FROM 'false'
        AND ${isReplicated} AND has_table_privilege(pg_class.oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')
        AND NOT row_security_active(pg_class.oid)
        AND NOT (${hasPlannerCode} OR ${isUser('relowner')} AND ${hasCode('conbin', 'relowner')})`,
  );
  const problems: string[] = [];
  for (const { query, problem } of searches)
    if ((await database.run(query)).length > 0) problems.push(problem);
  return problems;
}

const obstaclesInCatalog = (database: Pick<Database, 'run'>): Promise<string[]> =>
  textsOf(
    database,
    [
      about(
        '%s has no replica identity: add a primary key that is not deferrable, or run ALTER TABLE %1$s REPLICA IDENTITY FULL',
        `${isReplicated} AND ${lacksIdentity}`,
      ),
      about(
        '%s has a generated column in its replica identity: use a key without one',
        `${isReplicated} AND ${hasGeneratedIdentity}`,
      ),
      `SELECT format('trigger %I would fire in the copy too, and could reach another server: ALTER TABLE %s %s TRIGGER %1$I',
          tgname, ${relationName}, CASE tgenabled WHEN 'A' THEN 'ENABLE' ELSE 'DISABLE' END)
        FROM ${relations} JOIN pg_trigger ON tgrelid = pg_class.oid WHERE tgenabled IN ('A', 'R') AND NOT tgisinternal AND ${isReplicated} AND ${reachesOut}`,
      `SELECT DISTINCT format('only the owner of a table can publish it: GRANT %I TO %I', pg_get_userbyid(relowner), current_user)
        FROM ${relations} WHERE ${isReplicated} AND NOT pg_has_role(relowner, 'USAGE')`,
      about(
        '%s hides rows: ALTER ROLE %I BYPASSRLS',
        `CASE WHEN ${isReplicated} THEN row_security_active(pg_class.oid) END`,
      ),
      about(
        '%s cannot be read: GRANT SELECT ON %1$s TO %I, and USAGE on its schema',
        `relkind IN ('r', 'p', 'S') AND ${isUsers}
          AND NOT (has_table_privilege(pg_class.oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE'))`,
      ),
      `SELECT format('a publication cannot be created: GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user)
        WHERE NOT has_database_privilege(current_database(), 'CREATE') AND EXISTS (SELECT FROM ${relations} WHERE ${isReplicated})`,
    ].join(' UNION ALL '),
  );

export interface Skipped {
  what: string;
  name: string;
}

export const largeObjects = 'the large objects of databases';
export const extensionRows = 'the rows that extensions keep in their own tables';
export const unloggedRows = 'the rows of unlogged tables';

const relationsAs = (what: string, condition: string): string =>
  `SELECT '${what}', current_database() || '.' || ${relationName} FROM ${relations} WHERE ${condition} AND ${isUsers}`;

/** The data of a database that logical replication leaves out. */
export const unreplicatedIn = (database: Pick<Database, 'run'>): Promise<Skipped[]> =>
  database.run(
    [
      `SELECT '${largeObjects}' AS what, current_database()::text AS name WHERE EXISTS (SELECT FROM pg_largeobject_metadata)`,
      `SELECT '${extensionRows}', current_database() || '.' || extname FROM pg_extension WHERE extconfig IS NOT NULL`,
      relationsAs(
        unloggedRows,
        `CASE WHEN relkind = 'r' AND relpersistence = 'u' THEN pg_relation_size(pg_class.oid) > 0 END`,
      ),
      relationsAs(
        'the rows of materialized views, until REFRESH MATERIALIZED VIEW',
        `relkind = 'm' AND relispopulated`,
      ),
    ].join(' UNION ALL '),
  );

/** One line for each kind, so that many of one kind hide no other. */
export const byKind = (skipped: Skipped[]): string[] =>
  [...Map.groupBy(skipped, ({ what }) => what)].map(
    ([what, some]) => `${what}: ${listed(some.map(({ name }) => name).sort(), 330)}`,
  );
