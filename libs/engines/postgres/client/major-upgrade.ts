import { messageOf } from '../../../errors/catalogue.ts';
import { isPostgresError } from '../errors.ts';
import { dataFolder, settingsFile } from '../pod/files.ts';
import {
  bringRest,
  changedCode,
  mostDatabases,
  obstaclesIn,
  uncopiedIn,
  upgradeLine,
  upgradeName,
} from '../pod/major-upgrade.ts';
import type { Ask } from './connection.ts';
import { hasRoom } from './disk-space.ts';
import { escapeLiteral } from './driver.ts';

/** What is asked of a server, and told to it, when another one of another major version takes over from it. */

export interface SuccessorKeeper {
  /** Lets it confirm no write any more. Answers how far it has written its log by then; `undefined` where it still may. */
  confirmNothing(): Promise<string | undefined>;
  /** Whether its successor has all until there. */
  hasPassedOn(location: string): Promise<boolean>;
  /** Gets the rest at the successor. Answers whether it has all by then: else something was defined anew meanwhile. */
  bringRest(): Promise<boolean>;
  /** Lets the successor go its own way. */
  release(): Promise<void>;
  /** Keeps nothing any more for a successor that is gone. With that, it would not start as it did before. */
  forgetSuccessor(): Promise<void>;
}

const endedWith = (error: unknown, code: number): boolean => messageOf(error).includes(`exit code ${code}`);

const databasesOf = async (ask: Ask): Promise<string[]> =>
  (
    await ask<{ name: string }>(
      `SELECT datname AS name FROM pg_database WHERE datallowconn AND datname <> 'template1' ORDER BY oid`,
    )
  ).map(({ name }) => name);

/**
 * While its data is copied, this server keeps its log, up to a limit: without room for that, it would run full. As soon as it keeps any for
 * that, it has begun.
 */
async function fullnessOf(ask: Ask): Promise<string | undefined> {
  const most = `pg_size_bytes(substring(pg_read_file('${settingsFile}') FROM '${upgradeLine}: ([0-9]+MB)'))`;
  const [lacking] = await ask<{ most: string; bytes: string }>(
    `SELECT pg_size_pretty(${most}) AS most, (${most} - (SELECT sum(size) FROM pg_ls_waldir()))::bigint AS bytes
      WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE starts_with(slot_name, '${upgradeName}'))`,
  );
  if (!lacking) return undefined;
  try {
    if (await hasRoom(ask, lacking.bytes)) return undefined;
    return `its volume has no room for ${lacking.most} of its log, which it keeps meanwhile: set spec.storage.size higher, or delete data`;
  } catch (error) {
    // Its server is well all the same.
    if (!isPostgresError(error, 'POSTGRES_REFUSED')) throw error;
    return `cannot see how much room its volume has: ${messageOf(error)}`;
  }
}

/** What keeps the data of this server from being brought to another major version. */
export async function obstaclesOf(ask: Ask): Promise<string[]> {
  const found: string[] = [];
  let filled = 0;
  for (const database of await databasesOf(ask)) {
    const [said] = await ask<{ hasTables: boolean; obstacles: string[] }>(obstaclesIn, database);
    if (said?.hasTables) filled += 1;
    found.push(...(said?.obstacles ?? []).sort().map((obstacle) => `database ${database}: ${obstacle}`));
  }
  if (filled > mostDatabases) found.push(`${filled} databases have tables, and ${mostDatabases} at most may`);
  const full = await fullnessOf(ask);
  return full === undefined ? found : [full, ...found];
}

export async function uncopiedOf(ask: Ask): Promise<number> {
  let uncopied = 0;
  for (const database of await databasesOf(ask))
    uncopied += (await ask<{ left: number }>(uncopiedIn, database))[0]?.left ?? 0;
  return uncopied;
}

export const successorKeeper = (
  ask: Ask,
  isTrue: (expression: string) => Promise<boolean>,
  confirmNothing: SuccessorKeeper['confirmNothing'],
): SuccessorKeeper => ({
  confirmNothing,

  hasPassedOn: (location) =>
    isTrue(`(SELECT count(*) > 0 AND bool_and(active AND confirmed_flush_lsn >= ${escapeLiteral(location)})
      FROM pg_replication_slots WHERE starts_with(slot_name, '${upgradeName}'))
      AND NOT EXISTS (SELECT FROM pg_prepared_xacts)`),

  async bringRest() {
    try {
      await ask(`COPY (SELECT 1) TO PROGRAM ${escapeLiteral(bringRest)}`);
      return true;
    } catch (error) {
      if (endedWith(error, changedCode)) return false;
      throw error;
    }
  },

  async forgetSuccessor() {
    for (const database of await databasesOf(ask))
      await ask(`DROP PUBLICATION IF EXISTS ${upgradeName}`, database);
    // Those of the second kind are for tables that were being copied, and PostgreSQL names them itself.
    await ask(`SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
      WHERE starts_with(slot_name, '${upgradeName}') OR (slot_name ~ '^pg_[0-9]+_sync_[0-9]+_' AND NOT active)`);
  },

  async release() {
    // Whoever is late with the rest finds nothing to do.
    await ask(`COPY (SELECT 1) TO PROGRAM 'cd ${dataFolder} && { [ -e released ] || mv source released; }'`);
    for (const database of await databasesOf(ask)) {
      const found = await ask<{ name: string }>(
        `SELECT subname AS name FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid
          WHERE datname = current_database() AND starts_with(subname, '${upgradeName}')`,
        database,
      );
      for (const { name } of found) {
        // The server that it is from may be gone.
        await ask(`ALTER SUBSCRIPTION ${name} DISABLE`, database);
        await ask(`ALTER SUBSCRIPTION ${name} SET (slot_name = NONE)`, database);
        await ask(`DROP SUBSCRIPTION ${name}`, database);
      }
    }
    // Until then it plans queries without knowing what is in its tables.
    await ask(`COPY (SELECT 1) TO PROGRAM 'vacuumdb --all --analyze-only >/dev/null 2>&1 &'`);
  },
});
