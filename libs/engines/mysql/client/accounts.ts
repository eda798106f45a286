import type { Ask } from './rights.ts';

/** What the changes of users share. The last applied state is stored in user attributes, which MySQL ignores. */

const longestName = 64;

/** A tenant's prefix and the character after it. */
const longestPrefix = 41;

/**
 * `_` and `%` are wildcards in GRANT. With partial_revokes they are not, and a backslash is part of the name. An escaped
 * name has the same limit as a plain one. An `_` that does not fit stays a wildcard, which matches no other tenant's name.
 */
export async function allOf(ask: Ask, pattern: string): Promise<string> {
  const [row] = await ask<{ isLiteral: number }>('SELECT @@partial_revokes AS isLiteral');
  const [database = '', wildcard] = pattern.split('*');
  if (Number(row?.isLiteral)) {
    if (wildcard !== undefined)
      throw new RangeError(`${pattern}: with partial_revokes, MySQL has no patterns`);
    return `\`${database}\`.*`;
  }
  let room = longestName - pattern.length;
  const escaped = database.replace(/_/g, (_, at: number) => {
    if (room-- > 0) return '\\_';
    if (at >= longestPrefix) return '_';
    throw new RangeError(
      `${pattern} is too long for MySQL's GRANT, in which each _ counts twice: choose a shorter name`,
    );
  });
  return `\`${escaped}${wildcard === undefined ? '' : '%'}\`.*`;
}

/** For a name that is read from the server, where it can be edited. */
export const isPlainName = (name: string): boolean => /^[\w-]+$/.test(name);

export async function attributesOf<Attributes extends object>(
  ask: Ask,
  user: string,
): Promise<Partial<Attributes>> {
  const [row] = await ask<{ text: string | null }>(
    "SELECT CAST(attribute AS CHAR) AS text FROM information_schema.user_attributes WHERE user = ? AND host = '%'",
    [user],
  );
  return JSON.parse(row?.text ?? '{}');
}

/** MySQL merges objects into those that it has, and `null` removes a key. */
export const setAttributes = (ask: Ask, user: string, attributes: object): Promise<unknown> =>
  ask('ALTER USER ? ATTRIBUTE ?', [user, JSON.stringify(attributes)]);

/** ALTER USER logs an empty password as none at all, which expires the account on the replicas. */
export const setRootPassword = (ask: Ask, password: string): Promise<unknown> =>
  ask(password === '' ? 'SET PASSWORD FOR root = ?' : 'ALTER USER root IDENTIFIED BY ?', [password]);

export async function endSessions(ask: Ask, user: string): Promise<void> {
  const found = await ask<{ id: number }>(
    'SELECT id AS id FROM information_schema.processlist WHERE user = ?',
    [user],
  );
  // The session may already have ended.
  for (const { id } of found) await ask(`KILL ${Number(id)}`).catch(() => undefined);
}
