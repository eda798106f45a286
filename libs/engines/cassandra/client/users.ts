import type { Grant, Right, UserAdmin, UserOptions } from '../../../sdk/internal/plan.ts';
import { app } from '../resource.ts';
import { quoted, textIn } from './cql.ts';
import { type Login, type Session, textOf, textsOf } from './session.ts';

/**
 * Role management. Cassandra starts with a superuser whose password is public, so Quorate creates its own and disables
 * that one.
 *
 * A marker role without login, such as `app:VERSION`, records each user's password version.
 */

export const defaultSuperuser: Login = { name: 'cassandra', password: 'cassandra' };
export const ownUser = 'quorate';

/**
 * Replicates `system_auth` to every member, so that any running member authenticates locally and a joining member
 * receives the roles first. A factor above the cluster size needs no change on scale-out. Cassandra reads only the
 * default superuser at QUORUM, so that user can never log in again.
 */
const copies = 50;

/** `copied` is the replication factor of `system_auth`. */
export const isGuarded = (copied: number): boolean => copied >= copies;

const rolesIn = async ({ query }: Session): Promise<string[]> =>
  (await query('SELECT role FROM system_auth.roles')).map(([role]) => textOf(role)).sort();

/** The user and the version of its password, if this role is Quorate's marker. A DBA's own roles may have a colon too. */
export const markerIn = (role: string): string[] | undefined =>
  /^([A-Za-z][\w-]*):([0-9a-f]{12})$/.exec(role)?.slice(1);

/** The password version of each user. */
export const usersIn = async (session: Session): Promise<Record<string, string>> =>
  Object.fromEntries((await rolesIn(session)).map(markerIn).filter((marker) => marker !== undefined));

/** The role may exist with an older password. */
export async function makeOwnUser({ query }: Session, password: string): Promise<void> {
  await query(`CREATE ROLE IF NOT EXISTS ${ownUser} WITH SUPERUSER = true AND LOGIN = true`);
  await query(`ALTER ROLE ${ownUser} WITH PASSWORD = ${textIn(password)}`);
}

/** Every statement is idempotent. The last one marks completion. */
export async function disableDefaultSuperuser(session: Session): Promise<void> {
  const { query } = session;
  await query(`ALTER ROLE ${defaultSuperuser.name} WITH SUPERUSER = false AND LOGIN = false`);
  const roles = await rolesIn(session);
  // Any role that predates the application user was created with the default password.
  const strangers = roles.filter((role) => role !== defaultSuperuser.name && role !== ownUser);
  if (!roles.some((role) => role.startsWith(`${app}:`)))
    for (const role of strangers) await query(`DROP ROLE ${quoted(role)}`);
  await query(
    `ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${copies}}`,
  );
}

/** Holds the permissions from the spec, apart from those that were granted to the user itself. */
const grantsRole = (user: string): string => `${user}:grants`;

const permissions: Record<Grant['access'], string[]> = { read: ['SELECT'], readWrite: ['SELECT', 'MODIFY'] };

async function replaceGrants(session: Session, user: string, grants: Grant[]): Promise<void> {
  const { query } = session;
  const role = quoted(grantsRole(user));
  if (grants.length === 0) return void (await query(`DROP ROLE IF EXISTS ${role}`));
  await query(`CREATE ROLE IF NOT EXISTS ${role}`);
  const wanted = grants.flatMap(({ database, access }) =>
    permissions[access].map((each) => `${each} ON KEYSPACE ${quoted(database)}`),
  );
  const rows = await query('SELECT resource, permissions FROM system_auth.role_permissions WHERE role = ?', [
    grantsRole(user),
  ]);
  const present = rows.flatMap(([resource, held]) => {
    const [, keyspace] = /^data\/(\w+)$/.exec(textOf(resource)) ?? [];
    return keyspace ? textsOf(held).map((each) => `${each} ON KEYSPACE ${quoted(keyspace)}`) : [];
  });
  for (const each of present) if (!wanted.includes(each)) await query(`REVOKE ${each} FROM ${role}`);
  for (const each of wanted) await query(`GRANT ${each} TO ${role}`);
  await addRoles(session, user, [grantsRole(user)]);
}

async function rolesOf({ query }: Session, name: string): Promise<string[]> {
  const [[memberOf] = []] = await query('SELECT member_of FROM system_auth.roles WHERE role = ?', [name]);
  return textsOf(memberOf);
}

/** Granting a role twice is an error. */
async function addRoles(session: Session, name: string, roles: string[]): Promise<void> {
  const present = await rolesOf(session, name);
  for (const role of new Set(roles))
    if (!present.includes(role)) await session.query(`GRANT ${quoted(role)} TO ${quoted(name)}`);
}

/** The user inherits them from a role of its own, even SUPERUSER. */
async function replaceOptions(session: Session, user: string, options: UserOptions): Promise<void> {
  const [{ query }, { superuser = false, createDatabases, memberOf = [] }] = [session, options];
  const name = `${user}:options`;
  const role = quoted(name);
  if (Object.keys(options).length === 0) return void (await query(`DROP ROLE IF EXISTS ${role}`));
  await query(`CREATE ROLE IF NOT EXISTS ${role}`);
  await query(`ALTER ROLE ${role} WITH SUPERUSER = ${superuser}`);
  await query(
    createDatabases
      ? `GRANT CREATE ON ALL KEYSPACES TO ${role}`
      : `REVOKE CREATE ON ALL KEYSPACES FROM ${role}`,
  );
  for (const each of await rolesOf(session, name))
    if (!memberOf.includes(each)) await query(`REVOKE ${quoted(each)} FROM ${role}`);
  await addRoles(session, name, memberOf);
  await addRoles(session, user, [name]);
}

async function rightsOf({ query }: Session, name: string): Promise<Right[]> {
  const [role] = await query(
    'SELECT CAST(is_superuser AS text), member_of FROM system_auth.roles WHERE role = ?',
    [name],
  );
  if (!role) return [];
  const resources = await query(
    'SELECT resource, permissions FROM system_auth.role_permissions WHERE role = ?',
    [name],
  );
  return [
    ...(textOf(role[0]) === 'true' ? [{ text: 'SUPERUSER' }] : []),
    ...textsOf(role[1]).map((on) => ({ text: `the role ${on}`, on, isRole: true })),
    ...resources.map(([resource, held]) => ({
      text: `${textsOf(held).join(', ')} on ${textOf(resource)}`,
      on: /^(?:data|functions)\/(\w+)/.exec(textOf(resource))?.[1],
    })),
  ];
}

export function accessKeeper(inSession: (run: (session: Session) => Promise<void>) => Promise<void>) {
  const drop = async (session: Session, isMeant: (role: string) => boolean) => {
    for (const role of (await rolesIn(session)).filter(isMeant))
      await session.query(`DROP ROLE IF EXISTS ${quoted(role)}`);
  };
  const mark = async (session: Session, name: string, version: string) => {
    const text = `${name}:${version}`;
    await session.query(`CREATE ROLE IF NOT EXISTS ${quoted(text)}`);
    await drop(session, (role) => markerIn(role)?.[0] === name && role !== text);
  };
  return {
    async rightsOf(name) {
      let rights: Right[] = [];
      await inSession(async (session) => {
        rights = await rightsOf(session, name);
      });
      return rights;
    },
    keepUser: (name, password, version) =>
      inSession(async (session) => {
        const { query } = session;
        await query(`CREATE ROLE IF NOT EXISTS ${quoted(name)} WITH LOGIN = true`);
        const login = password === null ? '' : `PASSWORD = ${textIn(password)} AND`;
        await query(`ALTER ROLE ${quoted(name)} WITH ${login} LOGIN = true`);
        if (name === app) await query(`GRANT CREATE ON ALL KEYSPACES TO ${quoted(name)}`);
        await mark(session, name, version);
      }),
    keepOptions: (name, options) => inSession((session) => replaceOptions(session, name, options)),
    keepGrants: (name, grants, version) =>
      inSession(async (session) => {
        await replaceGrants(session, name, grants);
        await mark(session, name, version);
      }),
    // A keyspace belongs to the user who creates it.
    keepDatabase: async () => undefined,
    endUser: (name) =>
      inSession(async (session) => {
        await replaceGrants(session, name, []);
        await drop(session, (role) => role === name || markerIn(role)?.[0] === name);
      }),
  } satisfies UserAdmin;
}
