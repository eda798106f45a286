import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { settingName, settingValue } from '../client/settings.ts';
import { textsOf } from '../source/catalog.ts';
import type { Database } from '../source/connections.ts';

/** What pg_dump leaves out of a database unless it also creates it. Each function reads `from`, and writes statements for `into`. */

export const granteeName = `CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END`;

/** The owner, the connection limit and the grants. */
export async function accessOf(server: Database, from: string, into: string): Promise<string[]> {
  const name = escapeIdentifier(into);
  const revokeAll = `DECLARE who text; BEGIN
    FOR who IN SELECT DISTINCT ${granteeName} FROM pg_database, aclexplode(nullif(coalesce(datacl, acldefault('d', datdba)), '{}'))
      WHERE datname = ${escapeLiteral(into)}
    LOOP EXECUTE format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', ${escapeLiteral(into)}, who); END LOOP; END`;
  const owner = await textsOf(
    server,
    `SELECT format('ALTER DATABASE %s OWNER TO %I', $2::text, pg_get_userbyid(datdba)) AS owner,
      format('ALTER DATABASE %s CONNECTION LIMIT %s', $2::text, greatest(datconnlimit, -1)) AS limit FROM pg_database WHERE datname = $1`,
    [from, name],
  );
  const grants = await textsOf(
    server,
    `SELECT format('GRANT %s ON DATABASE %s TO %s%s', privilege_type, $2::text, ${granteeName}, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
      FROM pg_database, aclexplode(nullif(coalesce(datacl, acldefault('d', datdba)), '{}')) WHERE datname = $1`,
    [from, name],
  );
  return [...owner, `DO ${escapeLiteral(revokeAll)}`, ...grants];
}

export interface DatabaseSetting {
  /** `null` if it is for all roles. */
  role: string | null;
  name: string;
  statement: string;
}

export async function settingsOf(server: Database, from: string, into: string): Promise<DatabaseSetting[]> {
  const rows = await server.ask<{ role: string | null; name: string; value: string }>(
    `SELECT rolname AS role, split_part(line, '=', 1) AS name, substr(line, position('=' IN line) + 1) AS value
      FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase LEFT JOIN pg_roles ON pg_roles.oid = setrole, unnest(setconfig) AS line
      WHERE datname = $1 AND line !~* '^(default|temp)_tablespaces?='`,
    [from],
  );
  return rows.map(({ role, name, value }) => ({
    role,
    name,
    statement: `ALTER ROLE ${role === null ? 'ALL' : escapeIdentifier(role)} IN DATABASE ${escapeIdentifier(into)} SET ${settingName(name)} = ${settingValue(name, value)}`,
  }));
}

export const commentOf = (server: Database, from: string, into: string): Promise<string[]> =>
  textsOf(
    server,
    `SELECT format('COMMENT ON DATABASE %I IS %L', $2::text, shobj_description(oid, 'pg_database')) FROM pg_database WHERE datname = $1`,
    [from, into],
  );
