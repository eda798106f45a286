import { isCopied } from '../source/accounts.ts';
import { isLegacy, type Session } from '../source/sessions.ts';

/** Accounts and their grants, without passwords. Quorate's own accounts differ between clusters. */

export interface Right {
  name: string;
  value: string;
  user: string;
  host: string;
  /** Of a login. */
  plugin?: string;
  /** Of a global grant. */
  privilege?: string;
  /** The user name of a granted role. */
  role?: string;
  /** Of a grant on a table or a routine. */
  database?: string;
  /** MySQL keeps the grants on a dropped table or column, but refuses to give them again. */
  isDangling?: number;
}

const account = 'user AS user, host AS host';

const grantee = (view: string): string =>
  `${account}, is_grantable AS value FROM information_schema.${view} AS given
    JOIN mysql.user ON CAST(grantee AS BINARY) = CAST(CONCAT('''', user, '''@''', host, '''') AS BINARY)`;

const lacks = (view: string, ...parts: string[]): string =>
  `NOT EXISTS (SELECT 1 FROM information_schema.${view} AS found
    WHERE ${parts.map((part) => `found.${part} = given.${part} COLLATE ${part === 'column_name' ? 'utf8_tolower_ci' : 'utf8_bin'}`).join(' AND ')}) AS isDangling`;

const grantOn = (...parts: string[]): string =>
  `CONCAT('grant of ', privilege_type, ' on ', CONCAT_WS('.', ${parts}), ' to') AS name`;

const table = ['table_schema', 'table_name'];

const queries = [
  `'account' AS name, ${account}, '' AS value FROM mysql.user`,
  `'login of account' AS name, ${account}, plugin AS plugin, CONCAT_WS(',', account_locked, ssl_type, HEX(x509_issuer), HEX(x509_subject),
    max_questions, max_updates, max_connections, max_user_connections) AS value FROM mysql.user`,
  `CONCAT('partial revoke on ', db, ' from') AS name, ${account}, CAST(revoked AS CHAR) AS value FROM mysql.user,
    JSON_TABLE(user_attributes, '$.Restrictions[*]' COLUMNS (db TEXT PATH '$.Database', revoked JSON PATH '$.Privileges')) AS revokes`,
  `${grantOn("'*.*'")}, privilege_type AS privilege, ${grantee('user_privileges')} WHERE privilege_type <> 'USAGE'`,
  `${grantOn('table_schema', "'*'")}, ${grantee('schema_privileges')}`,
  `${grantOn(...table)}, table_schema AS 'database', ${lacks('tables', ...table)}, ${grantee('table_privileges')} WHERE privilege_type <> 'USAGE'`,
  `${grantOn(...table, 'LOWER(column_name)')}, ${lacks('columns', ...table, 'column_name')}, ${grantee('column_privileges')}`,
  // MySQL garbles a user name outside ASCII here, and the row then belongs to no account.
  `CONCAT('grant on ', LOWER(routine_type), ' ', db, '.', LOWER(routine_name), ' to') AS name, ${account}, proc_priv AS value, db AS 'database',
    NOT EXISTS (SELECT 1 FROM information_schema.routines AS found
      WHERE found.routine_schema = db COLLATE utf8_bin AND found.routine_name = given.routine_name) AS isDangling
    FROM mysql.procs_priv AS given JOIN mysql.user USING (user, host)`,
  // A restore adds a row for root@localhost, which does not exist.
  `CONCAT('grant of PROXY on ', proxied_user, '@', proxied_host, ' to') AS name, ${account}, 'PROXY' AS privilege, with_grant AS value
    FROM mysql.proxies_priv JOIN mysql.user USING (user, host)`,
  `CONCAT('grant of role ', from_user, '@', from_host, ' to') AS name, to_user AS user, to_host AS host, from_user AS role,
    with_admin_option AS value FROM mysql.role_edges`,
  `CONCAT('default role ', default_role_user, '@', default_role_host, ' of') AS name, ${account}, default_role_user AS role,
    '' AS value FROM mysql.default_roles`,
];

/** MySQL 5.7 has neither partial revokes nor roles, and another collation for the names of columns. */
const legacyQueries = queries
  .filter((query) => !/JSON_TABLE|mysql\.(role_edges|default_roles)/.test(query))
  .map((query) => query.replace('utf8_tolower_ci', 'utf8_general_ci'));

export const isRight = (name: string): boolean =>
  /^(account|login|partial revoke|grant|default role) /.test(name);

export async function rightsAt(session: Session): Promise<Right[]> {
  const found: Right[][] = [];
  for (const query of (await isLegacy(session)) ? legacyQueries : queries)
    found.push(await session.ask<Right>(`SELECT ${query}`));
  return found
    .flat()
    .filter((right) => isCopied(right, true) && right.user !== 'metrics_exporter')
    .map((right) => ({
      ...right,
      name: `${right.name} ${right.user}@${right.host}`,
      value: String(right.value),
    }));
}
