import { randomUUID } from 'node:crypto';
import type { Grant, UserAdmin } from '../../../sdk/internal/plan.ts';
import { mysqlError } from '../errors.ts';
import { membersUser } from '../pod/start.ts';
import { keepOptions } from './account-options.ts';
import { allOf, attributesOf, endSessions, isPlainName, setAttributes } from './accounts.ts';
import { endAfterWithdrawal, revokedUsersAt } from './revocation.ts';
import { type Ask, rightsOf, rightsThrough } from './rights.ts';
import { localeClause } from './setup.ts';
import { changeRecord, fieldOfAccount, recordOf } from './user-records.ts';

/** The owners of databases are in an attribute of the members' account, beside the users' records. */

const jsonPathOf = (database: string) => `CONCAT('$.databases.', JSON_QUOTE(${database}))`;

export const managedUsers = `(SELECT JSON_OBJECTAGG(user, ${fieldOfAccount('quorate')})
  FROM mysql.user AS account WHERE host = '%' AND ${fieldOfAccount('quorate')} IS NOT NULL)`;
export const managedDatabases = `(SELECT JSON_OBJECTAGG(schema_name, JSON_UNQUOTE(JSON_EXTRACT(attribute, ${jsonPathOf('schema_name')})))
  FROM information_schema.user_attributes JOIN information_schema.schemata
  ON JSON_CONTAINS_PATH(attribute, 'one', ${jsonPathOf('schema_name')}) WHERE user = '${membersUser}' AND host = '%')`;
export const tenantDatabases = `(SELECT JSON_EXTRACT(attribute, '$.tenantDatabases')
  FROM information_schema.user_attributes WHERE user = '${membersUser}' AND host = '%')`;

const privileges: Record<Grant['access'], string[]> = {
  read: ['SELECT', 'SHOW VIEW'],
  readWrite: [
    'SELECT',
    'SHOW VIEW',
    'INSERT',
    'UPDATE',
    'DELETE',
    'EXECUTE',
    'LOCK TABLES',
    'CREATE TEMPORARY TABLES',
  ],
};

/** Without a prototype, because a database may be named `constructor`. */
const ownersAt = async (ask: Ask): Promise<Record<string, string>> =>
  Object.assign(Object.create(null), (await attributesOf<{ databases: object }>(ask, membersUser)).databases);

/** `DriftFact`'s lists of users. A secondary may lag behind an unlock. */
export async function userDrift(ask: Ask): Promise<{ lockedUsers?: string[]; revokedUsers?: string[] }> {
  const locked = await ask<{ name: string }>(`SELECT user AS name FROM mysql.user AS account WHERE host = '%'
    AND ${fieldOfAccount('quorate')} IS NOT NULL
    AND 'Y' IN (account_locked, password_expired) AND NOT @@super_read_only ORDER BY user`);
  const revokedUsers = await revokedUsersAt(ask);
  return {
    ...(locked.length > 0 && { lockedUsers: locked.map(({ name }) => name) }),
    ...(revokedUsers.length > 0 && { revokedUsers }),
  };
}

/** A partial restore gives a copy of a database the grants of its original. They end with those, until the copy has an entry of its own. */
async function withCopies(ask: Ask, database: string): Promise<string[]> {
  const { originals = {} } = await attributesOf<{ originals: Record<string, string> }>(ask, membersUser);
  return [
    database,
    ...Object.keys(originals).filter((copy) => originals[copy] === database && isPlainName(copy)),
  ];
}

/** Replaces the privileges that the user's record lists. */
async function replaceGrants(ask: Ask, name: string, grants: Grant[]): Promise<void> {
  const { grants: before = [] } = await recordOf(ask, name);
  if (before.length + grants.length === 0) return;
  const owners = await ownersAt(ask);
  const revocations = before.flatMap(({ database, access }) => {
    const kept = grants.find((each) => each.database === database);
    const lost = privileges[access].filter((each) => !kept || !privileges[kept.access].includes(each));
    // The user may have become the owner.
    const isRevoked = lost.length > 0 && owners[database] !== name && isPlainName(database);
    return isRevoked ? { lost, database } : [];
  });
  for (const { lost, database } of revocations)
    for (const each of await withCopies(ask, database))
      await ask(`REVOKE IF EXISTS ${lost.join(', ')} ON ${await allOf(ask, each)} FROM ?`, [name]);
  if (revocations.length > 0) await endAfterWithdrawal(ask, name);
  // Recorded first, so that no privilege is ever given without a record.
  await changeRecord(ask, name, { grants });
  for (const { database, access } of grants)
    await ask(`GRANT ${privileges[access].join(', ')} ON ${await allOf(ask, database)} TO ?`, [name]);
}

/** An event runs although its definer is locked, but not without the privilege EVENT. */
async function setTenant(ask: Ask, name: string, namespace: string | null): Promise<void> {
  const { [name]: owner = 'root' } = await ownersAt(ask);
  if (owner !== 'root' && isPlainName(name)) {
    const { quorate, quorateRevoked } = await recordOf(ask, owner);
    if (namespace !== null && (quorate || quorateRevoked))
      await ask(`GRANT EVENT ON ${await allOf(ask, name)} TO ?`, [owner]);
    // An owner that still logs in has moved to the cluster's own list.
    if (namespace === null && !quorate)
      await ask(`REVOKE IF EXISTS EVENT ON ${await allOf(ask, name)} FROM ? IGNORE UNKNOWN USER`, [owner]);
  }
  await ask('ALTER USER ? ATTRIBUTE ?', [
    membersUser,
    JSON.stringify({ tenantDatabases: { [name]: namespace } }),
  ]);
}

/** Also unlocks the account. See `UserAdmin.keepUser` for `previous`. */
async function setPasswords(
  ask: Ask,
  name: string,
  password: string,
  previous: string | null | undefined,
): Promise<void> {
  const retain = previous ? 'RETAIN CURRENT PASSWORD' : '';
  // Only the current password can be retained. After an interruption that is the new one already.
  if (previous) await ask(`ALTER USER ? IDENTIFIED BY ? ${retain}`, [name, previous]);
  if (previous === null) await ask('ALTER USER ? DISCARD OLD PASSWORD', [name]);
  await ask(`ALTER USER ? IDENTIFIED BY ? ${retain} ACCOUNT UNLOCK`, [name, password]);
}

async function revokeOwnership(ask: Ask, database: string, owner: string): Promise<void> {
  for (const each of await withCopies(ask, database))
    await ask(`REVOKE IF EXISTS ALL ON ${await allOf(ask, each)} FROM ? IGNORE UNKNOWN USER`, [owner]);
  await endAfterWithdrawal(ask, owner);
}

export const userAdmin = (ask: Ask): UserAdmin => ({
  rightsOf: (name) => rightsOf(ask, name),
  rightsThrough: (name, owner) => rightsThrough(ask, name, owner),
  assignDatabase: (name, namespace) => setTenant(ask, name, namespace),

  async withdrawDatabases(names) {
    for (const name of names) await setTenant(ask, name, null);
  },

  async keepUser(name, password, version, rights = [], previous = undefined) {
    await ask('CREATE USER IF NOT EXISTS ? IDENTIFIED BY ?', [name, password ?? `Q-${randomUUID()}`]);
    for (const each of rights) await ask(`GRANT ${each} TO ?`, [name]);
    if (password === null) await ask('ALTER USER ? ACCOUNT UNLOCK', [name]);
    else await setPasswords(ask, name, password, previous);
    await changeRecord(ask, name, { quorate: version, quorateRevoked: null });
  },

  keepOptions: (name, options) => keepOptions(ask, name, options),

  async keepDatabase(name, owner, _isPrivate, locale) {
    // The server would store another name, which Quorate would then not find.
    if (
      name !== name.toLowerCase() &&
      (await ask('SELECT 1 FROM DUAL WHERE @@lower_case_table_names <> 0')).length > 0
    )
      throw mysqlError(
        'MYSQL_REFUSED',
        `with lower_case_table_names, the database ${name} must be named ${name.toLowerCase()}`,
      );
    // A name that cannot be granted is refused before it exists.
    if (owner !== 'root') await allOf(ask, name);
    // One that was dropped by hand gets its setup again.
    if ((await ask('SELECT 1 FROM information_schema.schemata WHERE schema_name = ?', [name])).length === 0)
      await setAttributes(ask, membersUser, { setups: { [name]: null }, initSql: { [name]: null } });
    await ask(`CREATE DATABASE IF NOT EXISTS \`${name}\` ${localeClause(locale)}`);
    const { [name]: before = 'root' } = await ownersAt(ask);
    if (before !== owner && before !== 'root') await revokeOwnership(ask, name, before);
    if (owner !== 'root') await ask(`GRANT ALL ON ${await allOf(ask, name)} TO ?`, [owner]);
    await setAttributes(ask, membersUser, { databases: { [name]: owner }, originals: { [name]: null } });
  },

  async dropDatabase(name) {
    await ask(`DROP DATABASE IF EXISTS \`${name}\``);
    // A privilege outlasts its database, and would let the owner create it again.
    const { [name]: owner = 'root' } = await ownersAt(ask);
    if (owner !== 'root') await revokeOwnership(ask, name, owner);
    await setAttributes(ask, membersUser, { databases: { [name]: null }, tenantDatabases: { [name]: null } });
  },

  async keepGrants(name, grants, version) {
    await replaceGrants(ask, name, grants);
    await changeRecord(ask, name, { quorate: version });
  },

  async endUser(name) {
    // With RELOAD, one of them could hold the global read lock.
    await endSessions(ask, name);
    await ask('ALTER USER ? ACCOUNT LOCK', [name]);
    await replaceGrants(ask, name, []);
    await endSessions(ask, name);
    await changeRecord(ask, name, { quorate: null, quorateRevoked: true });
  },
});
