/**
 * Triggers, events and most views and routines run as their definer, and a default, a CHECK or a generated column cannot call a
 * stored function. That leaves the routines with SQL SECURITY INVOKER, which a mask or a drill's query can reach through a view.
 * Both run in a scratch copy, so those routines become SQL SECURITY DEFINER for that time. Pure.
 */

const inBackticks = (column: string): string =>
  `'\`', REPLACE(CONVERT(${column} USING utf8mb4) COLLATE utf8mb4_bin, '\`', '\`\`'), '\`'`;

/** For each routine: the start of an ALTER statement, in the column `statement`. */
export const allRoutines = `SELECT CONCAT('ALTER ', routine_type, ' ', ${inBackticks('routine_schema')}, '.',
    ${inBackticks('routine_name')}, ' SQL SECURITY') AS statement
  FROM information_schema.routines`;

/** Only those that would lend a superuser's rights to another account. */
export const invokerRoutines = `${allRoutines} WHERE security_type = 'INVOKER' AND routine_schema <> 'sys'
    AND CAST(definer AS BINARY) NOT IN (SELECT CAST(CONCAT(user, '@', host) AS BINARY) FROM mysql.user WHERE super_priv = 'Y')`;
