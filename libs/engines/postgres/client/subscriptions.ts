import { upgradeName } from '../pod/major-upgrade.ts';
import type { RunSql } from './connection.ts';
import { escapeLiteral } from './driver.ts';
import { marks } from './marks.ts';

/**
 * The users' subscriptions pause for the cutover of a major upgrade. A publisher forgets what a subscriber confirms, and either
 * side may yet be discarded. The fence does not hold their workers, which commit asynchronously.
 */

/** A setting of each database, with the names as an array. Both kinds of copy take it to the target. */
const pausedSetting = 'quorate.paused_subscriptions';

const pausedDatabases = `SELECT datname AS name FROM ${marks} JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
  WHERE setrole = 0 AND starts_with(line, '${pausedSetting}=')`;

export const hasPausedSubscriptions = `EXISTS (${pausedDatabases})`;

const isUsers = `NOT starts_with(subname, '${upgradeName}')`;

/** Those of the current database. */
export const usersSubscriptions = `(SELECT * FROM pg_subscription WHERE ${isUsers}
  AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())) AS subscription`;

const isPaused = `subname = ANY (current_setting('${pausedSetting}', true)::name[])`;

/** One transaction, which waits for no replica and fires no event trigger. */
const changing = (which: string, change: string, record: string): string =>
  `SET synchronous_commit = local; SET session_replication_role = replica; DO ${escapeLiteral(
    `DECLARE names name[] := ARRAY(SELECT subname FROM ${usersSubscriptions} WHERE ${which}); one name; BEGIN
      FOREACH one IN ARRAY names LOOP EXECUTE format('ALTER SUBSCRIPTION %I ${change}', one); END LOOP;
      EXECUTE format('ALTER DATABASE %I ${record}', current_database(), names); END`,
  )}`;

/** Returns whether their workers have ended. */
export async function pauseSubscriptions(
  ask: RunSql,
  awaitTrue: (expression: string) => Promise<boolean>,
): Promise<boolean> {
  const databases = await ask<{ name: string }>(
    `SELECT DISTINCT datname AS name FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE subenabled AND ${isUsers}`,
  );
  for (const { name } of databases)
    await ask(changing(`subenabled OR ${isPaused}`, 'DISABLE', `SET ${pausedSetting} = %L`), name);
  return awaitTrue(
    `(SELECT count(pg_terminate_backend(pid)) = 0 FROM pg_stat_subscription WHERE ${isUsers})`,
  );
}

export async function resumeSubscriptions(ask: RunSql): Promise<void> {
  for (const { name } of await ask<{ name: string }>(pausedDatabases))
    await ask(changing(`${isPaused} AND subslotname IS NOT NULL`, 'ENABLE', `RESET ${pausedSetting}`), name);
}
