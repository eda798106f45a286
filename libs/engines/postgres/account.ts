/**
 * Quorate, replication and backups log in with a role of their own, so that a DBA may do with `postgres` as they like. No name in
 * `spec.users` has a hyphen.
 */
export const ownRole = 'quorate-admin';

/** Makes the role, or puts it back as it was. One line, as single-user mode needs it. `password` is an SQL literal. */
export const restoreRole = (password: string): string =>
  [
    `DO 'BEGIN CREATE ROLE "${ownRole}"; EXCEPTION WHEN duplicate_object THEN NULL; END'`,
    `ALTER ROLE "${ownRole}" SUPERUSER LOGIN REPLICATION CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD ${password}`,
    `ALTER ROLE "${ownRole}" RESET ALL`,
  ].join('; ');

/** How a line of the password file begins. In pods of earlier releases it names `postgres`. */
export const forAnyRole = '*:*:*:*:';
