import type { AccessKeeper } from '../../../members/steps/users.ts';
import { app } from '../resource.ts';
import { quoted, textIn } from './cql.ts';
import { type Login, type Session, textOf } from './session.ts';

/**
 * Who may come to Cassandra. It begins with a superuser whose password everybody knows. Quorate makes one of its own, and ends that.
 *
 * Which password a user was told last stands in the database: `app:VERSION` is a role that nobody can come as.
 */

export const firstUser: Login = { name: 'cassandra', password: 'cassandra' };
export const ownUser = 'quorate';

/**
 * Each member has a copy of who may come, and asks nobody else. So whoever runs lets users in, and who joins gets its copy first. More
 * copies than members need no change when there are more members. Cassandra asks most copies for its first user alone: so that one can
 * never come back.
 */
const copies = 50;

/** Of the replication of `system_auth`. */
export const isGuarded = (copied: number): boolean => copied >= copies;

const rolesIn = async ({ query }: Session): Promise<string[]> =>
  (await query('SELECT role FROM system_auth.roles')).map(([role]) => textOf(role)).sort();

/** The user and the version of its password, if this role is Quorate's marker. A DBA's own roles may have a colon too. */
const markerIn = (role: string): string[] | undefined =>
  /^([a-z][a-z0-9_]*):([0-9a-f]{12})$/.exec(role)?.slice(1);

/** By the name of each user, which password it was told last. */
export const usersIn = async (session: Session): Promise<Record<string, string>> =>
  Object.fromEntries((await rolesIn(session)).map(markerIn).filter((marker) => marker !== undefined));

/** It may be there with an older password. */
export async function makeOwnUser({ query }: Session, password: string): Promise<void> {
  await query(`CREATE ROLE IF NOT EXISTS ${ownUser} WITH SUPERUSER = true AND LOGIN = true`);
  await query(`ALTER ROLE ${ownUser} WITH PASSWORD = ${textIn(password)}`);
}

/** Each part may be done again. The last one tells that all are done. */
export async function endFirstUser(session: Session): Promise<void> {
  const { query } = session;
  await query(`ALTER ROLE ${firstUser.name} WITH SUPERUSER = false AND LOGIN = false`);
  const roles = await rolesIn(session);
  // Whoever is there before the first application has come by the password that everybody knows.
  const strangers = roles.filter((role) => role !== firstUser.name && role !== ownUser);
  if (!roles.some((role) => role.startsWith(`${app}:`)))
    for (const role of strangers) await query(`DROP ROLE ${quoted(role)}`);
  await query(
    `ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${copies}}`,
  );
}

export function accessKeeper(inSession: (run: (session: Session) => Promise<void>) => Promise<void>) {
  const drop = async (session: Session, isMeant: (role: string) => boolean) => {
    for (const role of (await rolesIn(session)).filter(isMeant))
      await session.query(`DROP ROLE IF EXISTS ${quoted(role)}`);
  };
  return {
    keepUser: (name, password, version) =>
      inSession(async (session) => {
        const { query } = session;
        await query(`CREATE ROLE IF NOT EXISTS ${quoted(name)} WITH LOGIN = true`);
        await query(`ALTER ROLE ${quoted(name)} WITH PASSWORD = ${textIn(password)}`);
        if (name === app) await query(`GRANT CREATE ON ALL KEYSPACES TO ${quoted(name)}`);
        const told = `${name}:${version}`;
        await query(`CREATE ROLE IF NOT EXISTS ${quoted(told)}`);
        await drop(session, (role) => markerIn(role)?.[0] === name && role !== told);
      }),
    // Keyspaces belong to who makes them.
    keepDatabase: async () => undefined,
    endUser: (name) =>
      inSession((session) => drop(session, (role) => role === name || markerIn(role)?.[0] === name)),
  } satisfies AccessKeeper;
}
