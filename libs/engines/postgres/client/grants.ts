import { digest, type Grant } from '../../../sdk/internal/plan.ts';
import { ownRole } from '../account.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { runAgainst, stampWithdrawal } from './revocation.ts';

/** A grant is membership in a group role for that database and level. Privileges given by hand are never touched. */

const prefixes: Record<Grant['access'], string> = { read: 'quorate-read-', readWrite: 'quorate-write-' };

/** PostgreSQL truncates names to 63 bytes. */
const groupOf = ({ database, access }: Grant): string =>
  prefixes[access] + (database.length > 48 ? `${database.slice(0, 32)}-${digest(database)}` : database);

const privileges: Record<Grant['access'], { tables: string; sequences: string }> = {
  read: { tables: 'SELECT', sequences: 'SELECT' },
  readWrite: { tables: 'SELECT, INSERT, UPDATE, DELETE', sequences: 'SELECT, USAGE' },
};

const isUserSchema = `nspname !~ '^pg_' AND nspname <> 'information_schema'`;

/** Marks a database that was created for a Database resource. */
export const privateSetting = 'quorate.private';

const isPrivate = `EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase
  WHERE datname = current_database() AND '${privateSetting}=yes' = ANY (setconfig))`;

/**
 * Default privileges are per creating role: the database's owner, `postgres`, and every role that owns something there. A
 * team cannot restore a dump that has those of a superuser, so its database gets none.
 */
function privilegesFor(grant: Grant): string {
  const { tables, sequences } = privileges[grant.access];
  const block = `DECLARE grantee name := ${escapeLiteral(groupOf(grant))}; found_name name; BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = grantee) THEN EXECUTE format('CREATE ROLE %I', grantee); END IF;
    EXECUTE format('GRANT CONNECT ON DATABASE %I TO %I', current_database(), grantee);
    FOR found_name IN SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_'
      AND NOT (rolname IN ('postgres', '${ownRole}') AND ${isPrivate}) AND (rolname = 'postgres' OR oid IN (
      SELECT datdba FROM pg_database WHERE datname = current_database()
      UNION SELECT nspowner FROM pg_namespace WHERE ${isUserSchema}
      UNION SELECT relowner FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE ${isUserSchema}))
    LOOP
      EXECUTE format('ALTER DEFAULT PRIVILEGES FOR ROLE %1$I GRANT USAGE ON SCHEMAS TO %2$I;
        ALTER DEFAULT PRIVILEGES FOR ROLE %1$I GRANT ${tables} ON TABLES TO %2$I;
        ALTER DEFAULT PRIVILEGES FOR ROLE %1$I GRANT ${sequences} ON SEQUENCES TO %2$I', found_name, grantee);
    END LOOP;
    FOR found_name IN SELECT nspname FROM pg_namespace WHERE ${isUserSchema} LOOP
      EXECUTE format('GRANT USAGE ON SCHEMA %1$I TO %2$I; GRANT ${tables} ON ALL TABLES IN SCHEMA %1$I TO %2$I;
        GRANT ${sequences} ON ALL SEQUENCES IN SCHEMA %1$I TO %2$I', found_name, grantee);
    END LOOP;
  END`;
  return `DO ${escapeLiteral(block)}`;
}

/**
 * A database's new owner has no right to the tables that are in it. They keep their owners, whose applications may still
 * run. From version 14 on, these privileges pass to the next owner.
 */
export async function grantContents(run: RunSql, database: string, owner: string): Promise<void> {
  const { tables, sequences } = privileges.readWrite;
  const block = `DECLARE found_name name;
    grantee name := coalesce(to_regrole('pg_database_owner')::text, ${escapeLiteral(owner)}); BEGIN
    FOR found_name IN SELECT nspname FROM pg_namespace WHERE ${isUserSchema} LOOP
      EXECUTE format('GRANT USAGE, CREATE ON SCHEMA %1$I TO %2$I; GRANT ${tables}, TRUNCATE ON ALL TABLES IN SCHEMA %1$I TO %2$I;
        GRANT ${sequences} ON ALL SEQUENCES IN SCHEMA %1$I TO %2$I', found_name, grantee);
    END LOOP;
  END`;
  await run(`DO ${escapeLiteral(block)}`, database);
}

/** A group role outlasts its database, and has no privileges in the next one of that name. That one may have another name so far. */
export async function renewGrants(run: RunSql, database: string, presentName = database): Promise<void> {
  const groups = await run<{ name: string }>(
    "SELECT rolname AS name FROM pg_roles WHERE rolname LIKE 'quorate-%'",
  );
  for (const access of ['read', 'readWrite'] as const)
    if (groups.some(({ name }) => name === groupOf({ database, access })))
      await run(privilegesFor({ database, access }), presentName);
}

export async function replaceGrants(run: RunSql, name: string, grants: Grant[]): Promise<void> {
  const role = escapeIdentifier(name);
  const present = await run<{ name: string }>(
    `SELECT rolname AS name FROM pg_auth_members JOIN pg_roles ON pg_roles.oid = roleid
      WHERE pg_get_userbyid(member) = ${escapeLiteral(name)} AND rolname ~ '^(${Object.values(prefixes).join('|')})'`,
  );
  const wanted = grants.map(groupOf);
  // A user with `readWrite` loses nothing with the group for `read`.
  const covered = grants.flatMap((grant) => [groupOf(grant), groupOf({ ...grant, access: 'read' })]);
  const { withdrawn = [], raised = [] } = Object.groupBy(
    present.map((group) => group.name).filter((group) => !wanted.includes(group)),
    (group) => (covered.includes(group) ? 'raised' : 'withdrawn'),
  );
  const revoke = (group: string): string => `REVOKE ${escapeIdentifier(group)} FROM ${role}`;
  const grant = (group: string): string => `GRANT ${escapeIdentifier(group)} TO ${role}`;
  // First, because the owner of a database can hold up the grants in it.
  if (withdrawn.length > 0) await runAgainst(run, name, [...withdrawn.map(revoke), stampWithdrawal(name)]);
  for (const each of grants) await run(privilegesFor(each), each.database);
  // One transaction, so that a higher level interrupts no read.
  if (wanted.length > 0) await run([...wanted.map(grant), ...raised.map(revoke)].join('; '));
}
