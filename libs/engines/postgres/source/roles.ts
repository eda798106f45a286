import { ownRole } from '../account.ts';
import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { managedSetting, managedUsers } from '../client/users.ts';
import { textsOf } from './catalog.ts';
import { codeOf, type Database, rowOf } from './connections.ts';

/** Copies what belongs to the server and not to a database's schema: roles, settings and rights on databases. */

interface Role {
  name: string;
  /** The options of ALTER ROLE. */
  attributes: string;
  /** The SCRAM verifier or MD5 hash, if it can be read. */
  password: string | null;
}

const flags = {
  SUPERUSER: 'rolsuper',
  INHERIT: 'rolinherit',
  CREATEROLE: 'rolcreaterole',
  CREATEDB: 'rolcreatedb',
  LOGIN: 'rolcanlogin',
  REPLICATION: 'rolreplication',
  BYPASSRLS: 'rolbypassrls',
};

const attributes = `concat_ws(' ', ${Object.entries(flags).map(([word, column]) => `CASE WHEN ${column} THEN '${word}' ELSE 'NO${word}' END`)},
  'CONNECTION LIMIT ' || rolconnlimit, 'VALID UNTIL ' || quote_literal(coalesce(rolvaliduntil, 'infinity')))`;

const isCopied = `rolname !~ '^pg_' AND rolname <> '${ownRole}'`;

const canReadPasswords = async (source: Database): Promise<boolean> =>
  (await source.ask(`SELECT WHERE has_table_privilege('pg_authid', 'SELECT')`)).length > 0;

export async function skippedOfRoles(source: Database): Promise<string[]> {
  const ofApp = await textsOf(
    source,
    `SELECT 'the password of the role app: it gets the one in the Secret NAME-app' FROM pg_roles WHERE rolname = 'app'`,
  );
  if (!(await canReadPasswords(source)))
    return [
      ...ofApp,
      'the passwords of all roles, which only a superuser can read: list the roles in spec.users, or set their passwords again',
    ];
  const hashed = await textsOf(
    source,
    `SELECT format('the login of %I, whose password is an MD5 hash: set it again, or add an md5 rule to spec.pgHba', rolname)
      FROM pg_authid WHERE ${isCopied} AND rolcanlogin AND rolpassword LIKE 'md5%'`,
  );
  return [...ofApp, ...hashed];
}

async function managedRoles(target: Database): Promise<string[]> {
  const { managed } = await rowOf<{ managed: object | null }>(target, `SELECT ${managedUsers} AS managed`);
  return Object.keys(managed ?? {});
}

/** Statements after which the plan applies the grants of `spec.users` again. A replaced database has lost them. */
export const renewingGrants = async (target: Database): Promise<string[]> =>
  (await managedRoles(target)).map(
    (name) => `ALTER ROLE ${escapeIdentifier(name)} SET ${managedSetting} = 'outdated'`,
  );

/** Quorate's Secrets must stay valid, so `app` and the roles of `spec.users` keep their logins. */
export async function copyRoles(source: Database, target: Database): Promise<void> {
  const roles = await source.ask<Role>(
    (await canReadPasswords(source))
      ? `SELECT rolname AS name, ${attributes} AS attributes, rolpassword AS password FROM pg_authid WHERE ${isCopied}`
      : `SELECT rolname AS name, ${attributes} AS attributes, NULL AS password FROM pg_roles WHERE ${isCopied}`,
  );
  const present = await textsOf(target, 'SELECT rolname FROM pg_roles');
  const kept = ['app', ...(await managedRoles(target))];
  const definitions = roles
    .filter(({ name }) => !kept.includes(name))
    .map(({ name, attributes: options, password }) =>
      [
        `${present.includes(name) ? 'ALTER' : 'CREATE'} ROLE ${escapeIdentifier(name)}`,
        // The readiness probe needs this role as it is.
        ...(name === 'postgres' ? [] : [options]),
        ...(password === null ? [] : [`PASSWORD ${escapeLiteral(password)}`]),
      ].join(' '),
    );
  const memberships = await textsOf(
    source,
    `SELECT format('GRANT %I TO %I%s', pg_get_userbyid(roleid), rolname, CASE WHEN admin_option THEN ' WITH ADMIN OPTION' END)
      FROM pg_auth_members AS each JOIN pg_roles ON pg_roles.oid = member
      WHERE ${isCopied} AND pg_get_userbyid(roleid) = ANY ($1) AND NOT to_jsonb(each) @> '{"inherit_option": false, "set_option": false}'`,
    [[...present, ...roles.map(({ name }) => name)].filter((name) => name !== ownRole)],
  );
  await target.run([...definitions, ...memberships].join('; '));
  await copySettings(source, target, null);
}

/** Their values are lists, whose elements are quoted one by one. */
const listSettings = /^(search_path|temp_tablespaces|(session|local)_preload_libraries)$/i;

export function settingValue(name: string, value: string): string {
  if (!listSettings.test(name)) return escapeLiteral(value);
  const elements = value.match(/"(?:[^"]|"")*"|[^,\s]+/g) ?? [''];
  return elements
    .map((element) =>
      escapeLiteral(element.startsWith('"') ? element.slice(1, -1).replaceAll('""', '"') : element),
    )
    .join(', ');
}

/** Those of one database, or with `null` those for all. Users may have made the source read-only to stop its clients. */
async function copySettings(source: Database, target: Database, database: string | null): Promise<void> {
  const settings = await source.ask<{ role: string | null; line: string }>(
    `SELECT rolname AS role, line FROM pg_db_role_setting LEFT JOIN pg_roles ON pg_roles.oid = setrole
      LEFT JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
      WHERE datname::text IS NOT DISTINCT FROM $1 AND (setrole = 0 OR ${isCopied})
        AND line !~* '^(quorate[.]|default_transaction_read_only=|(default|temp)_tablespaces?=)'`,
    [database],
  );
  for (const { role, line } of settings) {
    const [name, value] = [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)];
    const within = database === null ? '' : `IN DATABASE ${escapeIdentifier(database)}`;
    const subject = `ROLE ${role === null ? 'ALL' : escapeIdentifier(role)} ${within}`;
    const setting = name.split('.').map(escapeIdentifier).join('.');
    await target
      .ask(`ALTER ${subject} SET ${setting} = ${settingValue(name, value)}`)
      .catch((error: unknown) => {
        // undefined_object: this version no longer has the setting.
        if (codeOf(error) !== '42704') throw error;
        console.error(`${subject}: the unknown setting ${name} is not copied`);
      });
  }
}

/** The owner, the rights and the settings of a database. */
export async function copyAccess(source: Database, target: Database, database: string): Promise<void> {
  const name = escapeIdentifier(database);
  const statements = await textsOf(
    source,
    `SELECT format('ALTER DATABASE %I OWNER TO %I', datname, pg_get_userbyid(datdba)) FROM pg_database WHERE datname = $1
    UNION ALL SELECT format('GRANT %s ON DATABASE %I TO %s%s', privilege_type, datname,
      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END,
      CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
      FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE datname = $1`,
    [database],
  );
  await target.ask([`REVOKE ALL ON DATABASE ${name} FROM PUBLIC`, ...statements].join('; '));
  await copySettings(source, target, database);
}
