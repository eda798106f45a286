import type { UserAdmin } from '../../../members/steps/users.ts';
import { membersUser } from '../pod/start.ts';

/**
 * The last applied state is stored in user attributes, which MySQL ignores: the password version on each user, and the
 * database owners on the members' account.
 */

const isKept = "JSON_CONTAINS_PATH(attribute, 'one', '$.quorate')";
const jsonPathOf = (database: string) => `CONCAT('$.databases.', JSON_QUOTE(${database}))`;

export const managedUsers = `(SELECT JSON_OBJECTAGG(user, JSON_VALUE(attribute, '$.quorate'))
  FROM information_schema.user_attributes WHERE ${isKept})`;
export const managedDatabases = `(SELECT JSON_OBJECTAGG(schema_name, JSON_UNQUOTE(JSON_EXTRACT(attribute, ${jsonPathOf('schema_name')})))
  FROM information_schema.user_attributes JOIN information_schema.schemata
  ON JSON_CONTAINS_PATH(attribute, 'one', ${jsonPathOf('schema_name')}) WHERE user = '${membersUser}')`;

/** `_` and `%` are wildcards in GRANT. */
const allOf = (database: string): string => `\`${database.replace(/[_%]/g, '\\$&')}\`.*`;

export const userAdmin = (
  ask: <Row extends object>(sql: string, values?: string[]) => Promise<Row[]>,
): UserAdmin => ({
  async keepUser(name, password, version) {
    await ask('CREATE USER IF NOT EXISTS ? IDENTIFIED BY ?', [name, password]);
    const kept = JSON.stringify({ quorate: version });
    await ask('ALTER USER ? IDENTIFIED BY ? ACCOUNT UNLOCK ATTRIBUTE ?', [name, password, kept]);
  },

  async keepDatabase(name, owner) {
    await ask(`CREATE DATABASE IF NOT EXISTS \`${name}\``);
    const [before] = await ask<{ owner: string | null }>(
      `SELECT JSON_UNQUOTE(JSON_EXTRACT(attribute, ${jsonPathOf('?')})) AS owner
        FROM information_schema.user_attributes WHERE user = ?`,
      [name, membersUser],
    );
    if (before?.owner && before.owner !== owner && before.owner !== 'root')
      await ask(`REVOKE IF EXISTS ALL ON ${allOf(name)} FROM ? IGNORE UNKNOWN USER`, [before.owner]);
    if (owner !== 'root') await ask(`GRANT ALL ON ${allOf(name)} TO ?`, [owner]);
    await ask('ALTER USER ? ATTRIBUTE ?', [membersUser, JSON.stringify({ databases: { [name]: owner } })]);
  },

  async endUser(name) {
    await ask('ALTER USER ? ACCOUNT LOCK', [name]);
    const sessions = await ask<{ id: number }>(
      'SELECT id AS id FROM information_schema.processlist WHERE user = ?',
      [name],
    );
    // The session may already have ended.
    for (const { id } of sessions) await ask(`KILL ${Number(id)}`).catch(() => undefined);
    await ask('ALTER USER ? ATTRIBUTE ?', [name, JSON.stringify({ quorate: null })]);
  },
});
