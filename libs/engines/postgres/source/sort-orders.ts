import { collationsIn, majorAt } from '../client/collations.ts';
import { byKind, hasTables, type Skipped } from './catalog.ts';
import type { Database } from './connections.ts';
import { type Copy, progressOn } from './copy.ts';

/** A logical copy builds its own indexes, so they are sound. But ORDER BY and ranges of text may give other results. */

/** musl accepts the name of any locale, and ignores it. This needs no member, so the first check can tell. */
export const byteOrdersIn = (source: Database): Promise<Skipped[]> =>
  source.run(
    `SELECT 'the order by bytes that the source has in spite of its locale, as on Alpine (to keep it, use such an image or COLLATE "C"), in databases' AS what,
      datname::text AS name FROM pg_database AS own WHERE datname = current_database() AND datcollate !~* '^(C|POSIX)([.]|$)'
        AND coalesce(to_jsonb(own) ->> 'datlocprovider', 'c') = 'c' AND 'B'::text < 'a'::text`,
  );

async function versionsIn({ run }: Database): Promise<Map<string | null, string>> {
  return new Map(
    (await collationsIn(run, await majorAt(run))).map(({ name, actual }) => [name, actual ?? 'none']),
  );
}

export async function otherSortOrders({ source, target }: Copy): Promise<string[]> {
  const found: Skipped[] = [];
  for (const name of (await progressOn(target())).keys()) {
    if (!(await hasTables(target(name)))) continue;
    const there = await versionsIn(source(name));
    for (const [collation, here] of await versionsIn(target(name)))
      if (here !== (there.get(collation) ?? 'none'))
        found.push({
          what: `the exact sort order of text, whose collation version is ${there.get(collation) ?? 'unknown'} on the source and ${here} here`,
          name: collation ? `${name}.${collation}` : name,
        });
  }
  return byKind(found);
}
