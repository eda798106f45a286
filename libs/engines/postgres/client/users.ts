import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import type { UserAdmin } from '../../../members/steps/users.ts';
import { progressSetting } from '../source/copy.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { grantContents, privateSetting, renewGrants, replaceGrants } from './grants.ts';
import { hasOtherOwner, rightsOf, rightsThrough } from './rights.ts';
import { keepOptions } from './role-options.ts';

/** A custom setting that marks the roles and databases managed by Quorate. */
export const managedSetting = 'quorate.kept';
const isKept = `line LIKE '${managedSetting}=%'`;

/** The last applied version of each user, as JSON. */
export const managedUsers = `(SELECT json_object_agg(rolname, split_part(line, '=', 2)) FROM pg_db_role_setting
  JOIN pg_roles ON oid = setrole, unnest(setconfig) AS line WHERE setdatabase = 0 AND ${isKept})`;
export const managedDatabases = `(SELECT json_object_agg(datname, CASE line WHEN '${managedSetting}=migrated' THEN 'app' ELSE pg_get_userbyid(datdba) END) FROM pg_db_role_setting
  JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line WHERE setrole = 0 AND ${isKept})`;

/** Tells a role that Quorate has revoked from one that was locked by hand. */
const revokedSetting = 'quorate.revoked';

const rolesWith = (setting: string): string =>
  `SELECT rolname FROM pg_db_role_setting JOIN pg_roles ON oid = setrole, unnest(setconfig) AS line
    WHERE setdatabase = 0 AND line LIKE '${setting}=%'`;

const revokedSessions = `pg_stat_activity WHERE usename IN (${rolesWith(revokedSetting)} AND NOT rolcanlogin)`;

/** The columns of `DriftFact`'s lists of users. A replica may lag behind an unlock. */
export const userDrift = `(SELECT json_agg(DISTINCT usename) FROM ${revokedSessions}) AS "revokedUsers",
  (SELECT json_agg(DISTINCT rolname) FROM (${rolesWith(managedSetting)} AND NOT pg_is_in_recovery()
    AND (NOT rolcanlogin OR rolconnlimit = 0 OR rolvaliduntil < now())) AS locked) AS "lockedUsers"`;

export const endRevokedSessions = `SELECT pg_terminate_backend(pid) FROM ${revokedSessions}`;

/**
 * The verifier for the role's password. It keeps the salt, so it changes only with the password: PgBouncer logs in with keys
 * that it derived from the previous verifier.
 */
export async function verifierFor(run: RunSql, name: string, password: string): Promise<string> {
  const [role] = await run<{ stored: string | null }>(
    `SELECT rolpassword AS stored FROM pg_authid WHERE rolname = ${escapeLiteral(name)}`,
  );
  const [, salt] = /^SCRAM-SHA-256\$4096:([^$]+)\$/.exec(role?.stored ?? '') ?? [];
  const same = salt && verifierOf(password, Buffer.from(salt, 'base64'));
  return same && same === role?.stored ? same : verifierOf(password);
}

/** `hasProviders`: from version 15 on. The template may have another provider. */
function localeClause(
  { provider, name = '' }: Record<string, string | undefined>,
  hasProviders: boolean,
): string {
  if (provider === 'icu') return `TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE ${escapeLiteral(name)}`;
  return `TEMPLATE template0 LOCALE ${escapeLiteral(name)} ${hasProviders ? 'LOCALE_PROVIDER libc' : ''}`;
}

export const userAdmin = (run: RunSql, isTrue: (expression: string) => Promise<boolean>): UserAdmin => ({
  rightsOf: (name) => rightsOf(run, name),
  rightsThrough: (name, owner) => rightsThrough(run, name, owner),

  async keepUser(name, password, version, roles = []) {
    const role = escapeIdentifier(name);
    const isThere = await isTrue(`EXISTS (SELECT FROM pg_roles WHERE rolname = ${escapeLiteral(name)})`);
    const login =
      password === null ? '' : `PASSWORD ${escapeLiteral(await verifierFor(run, name, password))}`;
    await run(
      `${isThere ? 'ALTER' : 'CREATE'} ROLE ${role} LOGIN ${login}; ALTER ROLE ${role} RESET ${revokedSetting}`,
    );
    for (const each of roles) await run(`GRANT ${escapeIdentifier(each)} TO ${role}`);
    await run(`ALTER ROLE ${role} SET ${managedSetting} = ${escapeLiteral(version)}`);
  },

  keepOptions: (name, options, isTenant) => keepOptions(run, name, options, isTenant),

  async keepGrants(name, grants, version) {
    await replaceGrants(run, name, grants);
    await run(`ALTER ROLE ${escapeIdentifier(name)} SET ${managedSetting} = ${escapeLiteral(version)}`);
  },

  async keepDatabase(name, owner, isPrivate, locale) {
    const [database, role] = [escapeIdentifier(name), escapeIdentifier(owner)];
    const isThere = await isTrue(`EXISTS (SELECT FROM pg_database WHERE datname = ${escapeLiteral(name)})`);
    // A database is listed for its grants too, and app is only the default owner.
    const isMigrated = `EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase
      WHERE datname = ${escapeLiteral(name)} AND setconfig::text LIKE '%${progressSetting}=%' AND '${managedSetting}=yes' <> ALL (setconfig))`;
    if (owner === 'app' && (await isTrue(isMigrated)))
      return void (await run(`ALTER DATABASE ${database} SET ${managedSetting} = 'migrated'`));
    if (isPrivate && isThere && (await hasOtherOwner(run, name, owner)))
      await grantContents(run, name, owner);
    const clause = locale
      ? localeClause(locale, await isTrue("current_setting('server_version_num')::int >= 150000"))
      : '';
    await run(
      isThere
        ? `ALTER DATABASE ${database} OWNER TO ${role}`
        : `CREATE DATABASE ${database} OWNER ${role} ${clause}`,
    );
    if (isPrivate) await run(`REVOKE ALL ON DATABASE ${database} FROM PUBLIC`);
    if (isPrivate && !isThere) await run(`ALTER DATABASE ${database} SET ${privateSetting} = 'yes'`);
    await renewGrants(run, name);
    await run(`ALTER DATABASE ${database} SET ${managedSetting} = 'yes'`);
  },

  async dropDatabase(name) {
    // One that was dropped and created again by hand has lost the mark.
    if (await isTrue(`${managedDatabases} -> ${escapeLiteral(name)} IS NOT NULL`))
      await run(`DROP DATABASE IF EXISTS ${escapeIdentifier(name)} WITH (FORCE)`);
  },

  async endUser(name) {
    const role = escapeIdentifier(name);
    await run(`ALTER ROLE ${role} NOLOGIN; ALTER ROLE ${role} SET ${revokedSetting} = 'yes'`);
    await run(endRevokedSessions);
    await replaceGrants(run, name, []);
    await run(`ALTER ROLE ${role} RESET ${managedSetting}`);
  },
});

/** The SCRAM verifier (RFC 5803). Statements may be logged, so the password itself is never sent. */
export function verifierOf(password: string, salt: Buffer = randomBytes(16), rounds = 4096): string {
  const salted = pbkdf2Sync(password.normalize('NFKC'), salt, rounds, 32, 'sha256');
  const keyed = (text: string) => createHmac('sha256', salted).update(text).digest();
  const stored = createHash('sha256').update(keyed('Client Key')).digest('base64');
  return `SCRAM-SHA-256$${rounds}:${salt.toString('base64')}$${stored}:${keyed('Server Key').toString('base64')}`;
}
