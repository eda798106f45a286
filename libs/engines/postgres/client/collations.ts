import { expiring } from '../../../sdk/internal/engine.ts';
import type { StaleDatabase } from '../facts.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier } from './driver.ts';

/** Compares the collation versions that a database has recorded with those of the image. musl has none, and PostgreSQL then does not warn. */

export interface Collation {
  /** Quoted. `null` for the database's own. */
  name: string | null;
  oid: number;
  recorded: string | null;
  actual: string | null;
}

type Run = <Row extends object>(text: string) => Promise<Row[]>;

/** Before version 15 the database's own has no version. The libc collation of the same locale stands in. */
const named = `SELECT format('%s.%I', collnamespace::regnamespace, collname) AS name, oid, collversion AS recorded, pg_collation_actual_version(oid) AS actual
  FROM pg_collation WHERE collprovider <> 'd' AND oid IN (
    SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass AND objid <> 0
    UNION SELECT unnest(indcollation) FROM pg_index
    UNION SELECT min(pg_collation.oid) FROM pg_collation, pg_database WHERE current_setting('server_version_num')::int < 150000
      AND datname = current_database() AND collprovider = 'c' AND lower(replace(collcollate, '-', '')) = lower(replace(datcollate, '-', '')))`;

const own = `SELECT NULL, oid, datcollversion, pg_database_collation_actual_version(oid) FROM pg_database WHERE datname = current_database()`;

export const majorAt = async (run: Run): Promise<number> =>
  (await run<{ major: number }>(`SELECT current_setting('server_version_num')::int / 10000 AS major`))[0]
    ?.major ?? 0;

/** Those that a database uses. */
export const collationsIn = (run: Run, major: number): Promise<Collation[]> =>
  run(`${named} ${major < 15 ? '' : `UNION ALL ${own}`} ORDER BY 1 NULLS FIRST`);

export const isStale = ({ recorded, actual }: Collation): boolean => recorded !== actual;

/** REFRESH refuses a change from or to no version. */
export function refreshing(database: string, { name, oid, recorded, actual }: Collation): string {
  if (recorded !== null && actual !== null)
    return name
      ? `ALTER COLLATION ${name} REFRESH VERSION`
      : `ALTER DATABASE ${escapeIdentifier(database)} REFRESH COLLATION VERSION`;
  return name
    ? `UPDATE pg_collation SET collversion = pg_collation_actual_version(oid) WHERE oid = ${oid}`
    : `UPDATE pg_database SET datcollversion = pg_database_collation_actual_version(oid) WHERE oid = ${oid}`;
}

function staleOf(name: string, collations: Collation[]): StaleDatabase | undefined {
  const stale = collations.filter(isStale).slice(0, 10);
  const [first] = stale;
  return (
    first && {
      name,
      example: `${first.name ?? 'the locale'} had version ${first.recorded ?? 'none'}, and now ${first.actual ?? 'none'}`,
      statements: [
        `REINDEX DATABASE ${escapeIdentifier(name)}`,
        ...stale.map((each) => refreshing(name, each)),
      ],
    }
  );
}

/** A process keeps its libraries. But a replica can get other versions from its primary, and a user mends a database. */
const [soundMs, staleMs] = [10 * 60_000, 10_000];

/** Each database takes a login. The next reconcile goes on with the rest. */
const budgetMs = 1000;

const recent = expiring<{ name: string; dueMs: number; stale?: StaleDatabase | undefined }[]>(6 * soundMs);

export interface CollationCheck {
  stale: StaleDatabase[];
  /** Every database has had its turn. */
  isComplete: boolean;
}

/** Without `ask`, or if the server fails, the last result stands. */
export async function recentStaleDatabases(
  process: string,
  ask: RunSql | undefined,
): Promise<CollationCheck> {
  const nowMs = performance.now();
  let known = recent.get(process, nowMs);
  if (ask && (known?.some(({ dueMs }) => dueMs <= nowMs) ?? true)) {
    const databases = await ask<{ name: string; major: number }>(
      `SELECT datname AS name, current_setting('server_version_num')::int / 10000 AS major FROM pg_database WHERE datallowconn ORDER BY 1`,
    ).catch(() => []);
    const [first] = databases;
    if (first) {
      const before = new Map(known?.map((each) => [each.name, each]));
      known = databases.map(({ name }) => before.get(name) ?? { name, dueMs: 0 });
      recent.set(process, known, nowMs);
      const endMs = performance.now() + budgetMs;
      for (const each of known.toSorted((a, b) => a.dueMs - b.dueMs)) {
        if (each.dueMs > nowMs || performance.now() > endMs) break;
        const found = await collationsIn((text) => ask(text, each.name), first.major).catch(() => undefined);
        if (found) each.stale = staleOf(each.name, found);
        each.dueMs = nowMs + (found && !each.stale ? soundMs : staleMs);
      }
    }
  }
  return {
    stale: known?.flatMap(({ stale }) => stale ?? []) ?? [],
    isComplete: known?.every(({ dueMs }) => dueMs > 0) ?? false,
  };
}
