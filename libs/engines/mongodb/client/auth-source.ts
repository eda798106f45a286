import { randomUUID } from 'node:crypto';
import { type AskIn, app, type KnownUser, type Role, without } from './accounts.ts';
import { killSessionsOf } from './revocation.ts';

/**
 * A user with an `authSource` has a second account of its name in that database, called its twin here. Its account in the application
 * database stays the record of what Quorate has applied, because the owner of another database can edit the accounts in it.
 *
 * The twin changes before the record does, so an interrupted change is repeated.
 */

async function twinOf(ask: AskIn, name: string, database: string): Promise<KnownUser | undefined> {
  return (await ask({ usersInfo: name }, database))['users'][0];
}

/** The owner of a database can set the twin's password, and must gain nothing by that. `admin` has no such owner. */
function rolesOfTwin({ roles, customData: { authSource, originals = {} } = {} }: KnownUser): Role[] {
  return roles.filter(
    ({ db }) => authSource === 'admin' || db === authSource || originals[db] === authSource,
  );
}

/** Gives the twin the roles that `record` has, or is about to have. */
export async function mirrorRoles(ask: AskIn, record: KnownUser | undefined): Promise<void> {
  const { authSource } = record?.customData ?? {};
  if (record && authSource && (await twinOf(ask, record.user, authSource)))
    await ask({ updateUser: record.user, roles: rolesOfTwin(record) }, authSource);
}

/** Adopts an account that exists. If `password` is `null`, the account keeps its password. */
export async function keepTwin(ask: AskIn, record: KnownUser, password: string | null): Promise<void> {
  const { user, customData: { authSource } = {} } = record;
  if (!authSource) return;
  const roles = rolesOfTwin(record);
  if (await twinOf(ask, user, authSource))
    await ask({ updateUser: user, roles, ...(password !== null && { pwd: password }) }, authSource);
  else await ask({ createUser: user, roles, pwd: password ?? randomUUID() }, authSource);
}

export async function dropTwin(ask: AskIn, record: KnownUser | undefined): Promise<void> {
  const { authSource } = record?.customData ?? {};
  if (!record || !authSource) return;
  if (await twinOf(ask, record.user, authSource)) await ask({ dropUser: record.user }, authSource);
  await killSessionsOf(ask, record.user, authSource);
}

/** Aborts the open transactions of the user and of its twin. */
export async function killSessionsOfBoth(ask: AskIn, { user, customData }: KnownUser): Promise<void> {
  for (const database of [app, ...(customData?.authSource ? [customData.authSource] : [])])
    await killSessionsOf(ask, user, database);
}

/** Whether `twin` is missing, or its roles were changed by hand. */
export function differsFromRecord(twin: KnownUser | undefined, record: KnownUser): boolean {
  const wanted = rolesOfTwin(record);
  return !twin || without(wanted, twin.roles).length + without(twin.roles, wanted).length > 0;
}
