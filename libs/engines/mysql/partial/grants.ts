import { allOf, setAttributes } from '../client/accounts.ts';
import { membersUser } from '../pod/start.ts';
import { ignoring, quoted, type Session } from '../source/sessions.ts';

/** MySQL keeps privileges by name. So what gets another name needs a copy of them. */

interface Granted {
  /** Quoted, with the host. */
  grantee: string;
  privilege: string;
  tab?: string;
  col?: string | null;
}

/** A pattern with a wildcard is left alone. It matches the other name too, or is not meant to. */
const onDatabase = (ask: Session['ask'], database: string): Promise<Granted[]> =>
  ask(
    `SELECT grantee AS grantee, privilege_type AS privilege FROM information_schema.schema_privileges
      WHERE CAST(REPLACE(table_schema, '\\\\', '') AS BINARY) = CAST(? AS BINARY)`,
    [database],
  );

const onTables = (ask: Session['ask'], database: string): Promise<Granted[]> =>
  ask(
    `SELECT grantee AS grantee, privilege_type AS privilege, table_name AS tab, NULL AS col FROM information_schema.table_privileges WHERE table_schema = ?
      UNION ALL SELECT grantee, privilege_type, table_name, column_name FROM information_schema.column_privileges WHERE table_schema = ?`,
    [database, database],
  );

/** The server does not escape the name in `grantee`. */
function accountOf(grantee: string): [string, string] {
  const at = grantee.lastIndexOf("'@'");
  return [grantee.slice(1, at), grantee.slice(at + 3, -1)];
}

/** No such table, or no such column. */
const absent = [1146, 1054];

async function grantOnTable(
  { ask }: Session,
  { grantee, privilege, col }: Granted,
  table: string,
): Promise<void> {
  const account = accountOf(grantee)
    .map((part) => quoted(part))
    .join('@');
  await ask(`GRANT ${privilege} ${col ? `(${quoted(col)})` : ''} ON ${table} TO ${account}`).catch(
    ignoring(...absent),
  );
}

/**
 * Gives the database `copy` the grants of `original`. client/users.ts revokes them along with those. Without EVENT, because an event
 * runs on after its definer has lost its login.
 */
export async function grantCopy(session: Session, original: string, copy: string): Promise<void> {
  const { ask } = session;
  await setAttributes(ask, membersUser, { originals: { [copy]: original } });
  const granted = (await onDatabase(ask, original)).filter(({ privilege }) => privilege !== 'EVENT');
  for (const [grantee, all] of Map.groupBy(granted, (each) => each.grantee))
    await ask(
      `GRANT ${all.map(({ privilege }) => privilege)} ON ${await allOf(ask, copy)} TO ?@?`,
      accountOf(grantee),
    );
  for (const each of await onTables(ask, original))
    await grantOnTable(session, each, quoted(copy, each.tab ?? ''));
}

export async function grantTableCopy(
  session: Session,
  database: string,
  original: string,
  copy: string,
): Promise<void> {
  for (const each of await onTables(session.ask, database))
    if (each.tab === original) await grantOnTable(session, each, quoted(database, copy));
}

/** A privilege outlasts its database, and would let the user create it again. */
export async function revokeCopy({ ask }: Session, copy: string): Promise<void> {
  for (const grantee of new Set((await onDatabase(ask, copy)).map((each) => each.grantee)))
    await ask(`REVOKE IF EXISTS ALL ON ${await allOf(ask, copy)} FROM ?@?`, accountOf(grantee));
  for (const { grantee, tab = '' } of await onTables(ask, copy))
    await ask(
      `REVOKE IF EXISTS ALL ON ${quoted(copy, tab)} FROM ${accountOf(grantee)
        .map((part) => quoted(part))
        .join('@')}`,
    );
  await setAttributes(ask, membersUser, { originals: { [copy]: null } });
}
