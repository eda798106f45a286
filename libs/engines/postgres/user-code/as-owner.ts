import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { escapeLiteral } from '../client/driver.ts';
import { codeOf, type Database, onSource, rowOf } from '../source/connections.ts';
import { hasPlannerCode, isUser } from './catalog.ts';

/**
 * Reads a user's table without lending the session's rights to that user.
 *
 * 1. A check and the query go to the server in one message. The check fails if planning could call a user's function.
 * 2. Only then the query runs again inside a temporary SECURITY DEFINER function of the table's owner. Unlike SET ROLE, the code
 *    cannot undo that.
 * 3. A replica cannot create a function. It calls the one in the primary's session, once it has replayed that.
 */

/**
 * The body of a function that returns the first row of the query `$1` as JSON. It then rolls back, so that the code leaves no
 * setting, cursor or deferred trigger for the caller's session.
 */
export const firstRowBody = `DECLARE first_row record; BEGIN
  BEGIN
    SET LOCAL transaction_read_only = on;
    EXECUTE $1 INTO first_row;
    RAISE SQLSTATE 'QR000';
  EXCEPTION WHEN SQLSTATE 'QR000' THEN NULL; END;
  RETURN pg_catalog.row_to_json(first_row);
END`;

/** For a row of pg_class. Row security would hide rows from the owner. */
export const isReadableByOwner = `has_table_privilege(relowner, pg_class.oid, 'SELECT') AND has_schema_privilege(relowner, relnamespace, 'USAGE')
  AND (NOT (relrowsecurity AND relforcerowsecurity) OR EXISTS (SELECT FROM pg_roles WHERE pg_roles.oid = relowner AND rolbypassrls))`;

export interface Reader {
  session: Database;
  /** The same database where a function can be created. `undefined` for a replica whose primary is not known. */
  writable: Database | undefined;
  /** `writable` is on another server. */
  isReplica: boolean;
  /** The tables that have failed the check. A failure costs the connection, so it is not repeated. */
  tablesWithCode: Set<string>;
}

/** The SQLSTATE of the check. */
const hasUsersCode = 'QR001';

/** invalid_schema_name and undefined_function. */
const notReplayed = ['3F000', '42883'];

const [replayAttempts, replayPollMs] = [600, 100];

const isTable = (table: string): string => `pg_class.oid = ${escapeLiteral(table)}::regclass`;

/** The owner may also have put a view in the table's place. */
const checkOf = (table: string): string =>
  `DO ${escapeLiteral(`BEGIN
    IF EXISTS (SELECT FROM pg_class WHERE ${isTable(table)} AND (${hasPlannerCode} OR relkind NOT IN ('r', 'm') AND ${isUser('relowner')}))
    THEN RAISE SQLSTATE '${hasUsersCode}'; END IF; END`)}`;

/** Returns its qualified name. The session keeps it, because each creation looks like a client's write to a cutover. */
async function ownersFunction(writable: Database, table: string): Promise<string> {
  const { owner, name } = await rowOf<{ owner: string; name: string | null }>(
    writable,
    `SELECT relowner::regrole::text AS owner, (SELECT min(format('%s.%I', pronamespace::regnamespace, proname)) FROM pg_proc
        WHERE proname LIKE 'quorate%' AND pronamespace = pg_my_temp_schema() AND proowner = relowner) AS name
      FROM pg_class WHERE ${isTable(table)}`,
  );
  if (name !== null) return name;
  // A later session of a user gets the same schema, and must not be able to foresee the name.
  const created = `pg_temp.quorate_read_${randomBytes(8).toString('hex')}(pg_catalog.text)`;
  // A fence would hold the commit, also that which drops the function at the end of the session.
  await writable.ask(
    `SET synchronous_commit = local; ${onSource(
      `CREATE FUNCTION ${created} RETURNS pg_catalog.json LANGUAGE plpgsql SECURITY DEFINER AS ${escapeLiteral(firstRowBody)};
      ALTER FUNCTION ${created} OWNER TO ${owner}`,
    )}`,
  );
  return ownersFunction(writable, table);
}

async function readAsOwner(reader: Reader, table: string, query: string): Promise<unknown> {
  const { session, writable, isReplica } = reader;
  if (!writable)
    throw new Error(`${table} has a user's function in an index, and is read only together with its primary`);
  for (let attempt = 1; ; attempt++) {
    const call = `SELECT ${await ownersFunction(writable, table)}(${escapeLiteral(query)}) AS found`;
    try {
      const [row] = await (isReplica ? session : writable).run<{ found: unknown }>(call);
      return row?.found;
    } catch (error) {
      if (!isReplica || !notReplayed.includes(codeOf(error)) || attempt === replayAttempts) throw error;
      await sleep(replayPollMs);
    }
  }
}

/**
 * The first row of a query on one table. If there is none, the result is `undefined`, or its columns are null. They must be text,
 * or have the same form in JSON.
 */
export async function firstRowOf<Row extends object>(
  reader: Reader,
  table: string,
  query: string,
): Promise<Row | undefined> {
  if (!reader.tablesWithCode.has(table))
    try {
      return (await reader.session.run<Row>(`${checkOf(table)}; ${query}`))[0];
    } catch (error) {
      if (codeOf(error) !== hasUsersCode) throw error;
      reader.tablesWithCode.add(table);
    }
  return (await readAsOwner(reader, table, query)) as Row | undefined;
}
