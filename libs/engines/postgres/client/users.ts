import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import type { UserAdmin } from '../../../sdk/internal/plan.ts';
import { ownRole } from '../account.ts';
import { progressSetting } from '../source/copy.ts';
import { builtInSuperuser } from '../users.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { grantContents, privateSetting, renewGrants, replaceGrants } from './grants.ts';
import { managedSetting, marks } from './marks.ts';
import {
  endRevokedSessions,
  revokedSetting,
  revokedUsers,
  runAgainst,
  stampWithdrawal,
} from './revocation.ts';
import { hasOtherOwner, rightsOf, rightsThrough } from './rights.ts';
import { keepOptions } from './role-options.ts';

const isKept = `line LIKE '${managedSetting}=%'`;

/** The last applied version of each user, as JSON. */
export const managedUsers = `(SELECT json_object_agg(rolname, split_part(line, '=', 2)) FROM ${marks}
  JOIN pg_roles ON oid = setrole, unnest(setconfig) AS line WHERE setdatabase = 0 AND ${isKept})`;
export const managedDatabases = `(SELECT json_object_agg(datname, CASE line WHEN '${managedSetting}=migrated' THEN 'app' ELSE pg_get_userbyid(datdba) END) FROM ${marks}
  JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line WHERE setrole = 0 AND ${isKept})`;

/** The columns of `DriftFact`'s lists of users. A replica may lag behind an unlock. */
export const userDrift = `${revokedUsers} AS "revokedUsers",
  (SELECT json_agg(DISTINCT rolname) FROM ${marks} JOIN pg_roles ON oid = setrole, unnest(setconfig) AS line
    WHERE setdatabase = 0 AND ${isKept} AND NOT pg_is_in_recovery()
      AND (NOT rolcanlogin AND '${revokedSetting}=yes' <> ALL (setconfig) OR rolconnlimit = 0 OR rolvaliduntil < now())) AS "lockedUsers"`;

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

/** A session in template1 holds up every CREATE DATABASE. Before version 15, it can also leave functions there for the next team. */
const closeTemplate = (run: RunSql): Promise<unknown> =>
  run(`REVOKE ALL ON DATABASE template1 FROM PUBLIC; COMMIT;
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'template1' AND NOT has_database_privilege(usesysid, datid, 'CONNECT')`);

/** `membersPassword`: what the built-in superuser has while the spec does not name it. */
export const userAdmin = (
  run: RunSql,
  isTrue: (expression: string) => Promise<boolean>,
  membersPassword?: string,
): UserAdmin => ({
  rightsOf: (name) => rightsOf(run, name),
  rightsThrough: (name, owner) => rightsThrough(run, name, owner),

  async keepUser(name, password, version, roles = [], _previous = null, { noLogin } = {}) {
    const role = escapeIdentifier(name);
    const isThere = await isTrue(`EXISTS (SELECT FROM pg_roles WHERE rolname = ${escapeLiteral(name)})`);
    const login =
      password === null ? '' : `PASSWORD ${escapeLiteral(await verifierFor(run, name, password))}`;
    await runAgainst(run, name, [
      `${isThere ? 'ALTER' : 'CREATE'} ROLE ${role} ${noLogin ? 'NOLOGIN' : 'LOGIN'} ${login}`,
      // With this mark, every member ends the role's sessions.
      `ALTER ROLE ${role} ${noLogin ? `SET ${revokedSetting} = 'yes'` : `RESET ${revokedSetting}`}`,
      ...roles.map((each) => `GRANT ${escapeIdentifier(each)} TO ${role}`),
      `ALTER ROLE ${role} SET ${managedSetting} = ${escapeLiteral(version)}`,
    ]);
  },

  keepOptions: (name, options, isTenant) => keepOptions(run, name, options, isTenant),

  async keepGrants(name, grants, version) {
    await replaceGrants(run, name, grants);
    await runAgainst(run, name, [
      `ALTER ROLE ${escapeIdentifier(name)} SET ${managedSetting} = ${escapeLiteral(version)}`,
    ]);
  },

  async keepDatabase(name, owner, isPrivate, locale) {
    const [database, role] = [escapeIdentifier(name), escapeIdentifier(owner)];
    const [present] = await run<{ owner: string; isSuperuser: boolean }>(
      `SELECT rolname AS owner, rolsuper AS "isSuperuser" FROM pg_database JOIN pg_roles ON pg_roles.oid = datdba WHERE datname = ${escapeLiteral(name)}`,
    );
    const isThere = present !== undefined;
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
    const changeOwner = `ALTER DATABASE ${database} OWNER TO ${role}`;
    if (!present) {
      if (isPrivate) await closeTemplate(run);
      await run(`CREATE DATABASE ${database} OWNER ${role} ${clause}`);
    } else if (present.owner === owner || present.isSuperuser) await run(changeOwner);
    // The former owner of a private database loses CONNECT.
    else
      await runAgainst(run, present.owner, [
        changeOwner,
        ...(isPrivate ? [stampWithdrawal(present.owner)] : []),
      ]);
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
    // Quorate falls back on this login to repair its own role.
    if (name === builtInSuperuser)
      return runAgainst(run, name, [
        `ALTER ROLE ${role} PASSWORD ${membersPassword ? escapeLiteral(await verifierFor(run, ownRole, membersPassword)) : 'NULL'}`,
        stampWithdrawal(name),
        `ALTER ROLE ${role} RESET ${managedSetting}`,
      ]);
    await runAgainst(run, name, [
      `ALTER ROLE ${role} NOLOGIN`,
      `ALTER ROLE ${role} SET ${revokedSetting} = 'yes'`,
    ]);
    await endRevokedSessions(run, []);
    await replaceGrants(run, name, []);
    await runAgainst(run, name, [`ALTER ROLE ${role} RESET ${managedSetting}`]);
  },
});

/** The SCRAM verifier (RFC 5803). Statements may be logged, so the password itself is never sent. */
export function verifierOf(password: string, salt: Buffer = randomBytes(16), rounds = 4096): string {
  const salted = pbkdf2Sync(password.normalize('NFKC'), salt, rounds, 32, 'sha256');
  const keyed = (text: string) => createHmac('sha256', salted).update(text).digest();
  const stored = createHash('sha256').update(keyed('Client Key')).digest('base64');
  return `SCRAM-SHA-256$${rounds}:${salt.toString('base64')}$${stored}:${keyed('Server Key').toString('base64')}`;
}
