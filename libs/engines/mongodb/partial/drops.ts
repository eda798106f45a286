import type { Drop, LogBlock } from '../../../sdk/internal/engine.ts';
import { commandIn, entryOf } from '../backup/entries.ts';

/** The oplog has a command for each dropped collection. `deleteMany` is logged document by document, and is not listed. */

/** dropDatabase drops each collection first. Drops that follow each other within this time count as part of it. */
const gapMs = 1000;

export async function dropsIn(blocks: AsyncIterable<LogBlock>): Promise<Drop[]> {
  const drops: Drop[] = [];
  for await (const { data } of blocks) {
    if (!data.includes('drop')) continue;
    for (let at = 0; at < data.length; at += data.readInt32LE(at)) {
      const entry = entryOf(data.subarray(at, at + data.readInt32LE(at)));
      const { drop, dropDatabase } = commandIn(entry);
      const [database = ''] = entry.ns.split('.');
      let beforeMs = entry.wall.getTime() - 1;
      if (typeof drop === 'string')
        drops.push({ action: 'dropped', database, table: drop.replace(/^system\.buckets\./, ''), beforeMs });
      if (!dropDatabase) continue;
      for (
        let last = lastOf(drops, database);
        last?.table !== undefined && beforeMs - last.beforeMs < gapMs;
        last = lastOf(drops, database)
      ) {
        beforeMs = last.beforeMs;
        drops.splice(drops.lastIndexOf(last), 1);
      }
      drops.push({ action: 'dropped', database, beforeMs });
    }
  }
  return drops.filter(({ table }) => !table?.startsWith('system.') && !table?.startsWith('tmp.agg_out.'));
}

const lastOf = (drops: Drop[], database: string): Drop | undefined =>
  drops.findLast((each) => each.database === database);
