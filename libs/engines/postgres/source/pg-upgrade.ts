import { setTimeout as sleep } from 'node:timers/promises';
import type { Following, SourceLink, SourceSession } from '../../../sdk/internal/plan.ts';
import { type Collation, collationsIn, isStale, majorAt, refreshing } from '../client/collations.ts';
import { contentsOf } from '../contents/index.ts';
import { databaseFolder, dataFolder, restartFile } from '../pod/files.ts';
import { pgUpgradeCheck, upgradeName } from '../pod/major-upgrade.ts';
import { pgUpgradeObstaclesIn } from '../user-code/catalog.ts';
import { databasesOf, textsOf } from './catalog.ts';
import {
  type Connections,
  codeOf,
  connect,
  type Database,
  restartCodes,
  rowOf,
  runProgram,
  writeFile,
} from './connections.ts';
import { assertIsTarget, type Copy, copyOf } from './copy.ts';

/**
 * A major upgrade by pg_upgrade. The target streams WAL as a replica of the old version, and converts its data directory once
 * the source is fenced. See pod/upgrade-target.sh for the files.
 */

const [convertFile, errorFile, outdatedFile] = [
  `${dataFolder}/convert`,
  `${dataFolder}/upgrade-error`,
  `${dataFolder}/outdated`,
];

interface Target {
  replayed: string | null;
  system: string;
  /** The cutover that it was converted for. */
  convertedFor: string | null;
  error: string | null;
}

const stateOf = ({ target }: Copy): Promise<Target> =>
  rowOf(
    target(),
    `SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() END AS replayed, system_identifier::text AS system,
      pg_read_file($1, 0, 99, true) AS "convertedFor", encode(pg_read_binary_file($2, 0, 330, true), 'escape') AS error FROM pg_control_system()`,
    [convertFile, errorFile],
  );

/** The server may exit before it responds. */
async function restartWith(copy: Copy, file: string, content: string): Promise<void> {
  await assertIsTarget(copy);
  await writeFile(copy.target(), file, content);
  await runProgram(
    copy.target(),
    `touch ${restartFile}; kill -INT "$(head -n 1 ${databaseFolder}/postmaster.pid)"`,
  ).catch(() => undefined);
}

export function physicalCopy(
  link: SourceLink,
  connections: Connections,
): Pick<SourceSession, 'follow' | 'compare' | 'contents'> {
  const cutover = (): string => String(link.order().sinceMs);

  async function startOver(copy: Copy): Promise<Following> {
    await restartWith(copy, outdatedFile, '');
    return { isCaughtUp: false, copying: 'cloning the primary again' };
  }

  return {
    async follow() {
      const copy = copyOf(link, connections);
      const { location, system, isHeld } = await rowOf<{ location: string; system: string; isHeld: boolean }>(
        copy.source(),
        `SELECT pg_current_wal_flush_lsn() AS location, system_identifier::text AS system,
          EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = '${upgradeName}' AND wal_status <> 'lost') AS "isHeld" FROM pg_control_system()`,
      );
      const own = await stateOf(copy);
      // No client can connect to the fenced source, so only maintenance moves its LSN.
      const position = `cutover ${cutover()}`;
      if (own.replayed === null) {
        const again = `to try again, run: kubectl exec ${link.order().primary?.split('.')[0]} -- rm ${errorFile}`;
        if (own.error !== null)
          return { isCaughtUp: false, problem: `pg_upgrade failed: ${own.error}; ${again}` };
        return own.convertedFor === cutover() ? { isCaughtUp: true, position } : startOver(copy);
      }
      if (!isHeld || own.system !== system) return startOver(copy);
      const { amount } = await rowOf<{ amount: number }>(
        copy.target(),
        'SELECT ($1::pg_lsn - pg_last_wal_replay_lsn())::float8 AS amount',
        [location],
      );
      return { position, lag: { amount, unit: 'bytes' }, isCaughtUp: amount <= 0 };
    },

    async compare(isAtRest) {
      const copy = copyOf(link, connections);
      if ((await stateOf(copy)).replayed !== null) {
        // The plan has checked this too, but clients could write since then.
        const obstacles: string[] = [];
        for (const { name } of [{ name: 'template1' }, ...(await databasesOf(copy.source()))])
          obstacles.push(...(await textsOf(copy.source(name), pgUpgradeObstaclesIn)));
        if (obstacles.length > 0) return obstacles;
        if (!isAtRest) await runProgram(copy.target(), pgUpgradeCheck);
        else await convert(copy, cutover());
      }
      const { error } = await stateOf(copy);
      if (isAtRest && error === null) await reindex(copy);
      return error === null ? [] : [`pg_upgrade: ${error}`];
    },

    async contents(isAtRest, signal) {
      const { source, target } = copyOf(link, connect(link, signal));
      return isAtRest
        ? {
            source: contentsOf(source, {}, { writable: source, isFenced: true }),
            copy: contentsOf(target, {}, { writable: target, isFenced: true }),
            isPhysical: true,
            catchUp: async () => true,
          }
        : undefined;
    },
  };
}

/** Clients are refused meanwhile, so this gives up if the target's node is lost, or the old server runs on. */
async function convert(copy: Copy, cutover: string): Promise<void> {
  const { link } = copy;
  await restartWith(copy, convertFile, cutover);
  for (let busyMs = Date.now(); Date.now() - busyMs < 20_000 && String(link.order().sinceMs) === cutover;) {
    const state = await stateOf(copy).catch(codeOf);
    if (typeof state !== 'string' && state.replayed === null) return;
    if (restartCodes.includes(String(state))) busyMs = Date.now();
    await sleep(200, undefined, { signal: link.signal });
  }
  throw new Error('pg_upgrade was given up');
}

/** Before version 15 the database's own collation has no version. A libc collation of the same server then stands in. */
const collatedIndexes = `SELECT indexrelid::regclass::text AS name, string_agg(CASE WHEN used <> 100 THEN pg_collation_actual_version(used)
    ELSE (SELECT pg_collation_actual_version(pg_collation.oid) FROM pg_collation, pg_database AS own WHERE datname = current_database()
      AND CASE to_jsonb(own) ->> 'datlocprovider' WHEN 'i' THEN collname = 'und-x-icu' WHEN 'b' THEN false
        ELSE lower(replace(collcollate, '-', '')) = lower(replace(datcollate, '-', '')) END LIMIT 1) END, ',' ORDER BY used) AS versions
  FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid, unnest(indcollation) AS used
  WHERE indexrelid >= 16384 AND indisvalid AND relkind = 'i' AND used <> 0 GROUP BY 1`;

const staleIn = async ({ run }: Database): Promise<Collation[]> =>
  (await collationsIn(run, await majorAt(run))).filter(isStale);

/** The new image may sort text otherwise. An index in the old order would then miss rows. */
async function reindex({ source, target }: Copy): Promise<void> {
  type Index = { name: string; versions: string | null };
  // CREATE DATABASE refuses a template whose version is stale.
  for (const { name: database } of [{ name: 'template1' }, ...(await databasesOf(source()))]) {
    const before = new Map(
      (await source(database).run<Index>(collatedIndexes)).map(({ name, versions }) => [name, versions]),
    );
    // An earlier change of the image may have left indexes in yet another order.
    const wasStale = (await staleIn(source(database))).length > 0;
    for (const { name, versions } of await target(database).run<Index>(collatedIndexes))
      if (wasStale || versions !== before.get(name)) await target(database).run(`REINDEX INDEX ${name}`);
    for (const each of await staleIn(target(database)))
      await target(database).run(refreshing(database, each));
    // Those that nothing uses yet.
    await target(database).run(`DO $$ DECLARE each text; BEGIN
      FOR each IN SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation WHERE oid >= 16384 AND collversion IS NOT NULL
      LOOP EXECUTE each; END LOOP; END $$`);
  }
}
