/**
 * Quorate, replication and backups use their own role, so a DBA is free to change `postgres`. No name in
 * `spec.users` starts with `quorate-`.
 */
export const ownRole = 'quorate-admin';

/** Creates or resets the role. One line, as single-user mode requires. `password` is an SQL literal. */
export const restoreRole = (password: string): string =>
  [
    `DO 'BEGIN CREATE ROLE "${ownRole}"; EXCEPTION WHEN duplicate_object THEN NULL; END'`,
    `ALTER ROLE "${ownRole}" SUPERUSER LOGIN REPLICATION CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD ${password}`,
    `ALTER ROLE "${ownRole}" RESET ALL`,
  ].join('; ');

/** The prefix of a password file entry. Pods of earlier releases name `postgres` instead. */
export const forAnyRole = '*:*:*:*:';
