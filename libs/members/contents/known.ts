import { messageOf } from '../../errors/catalogue.ts';
import type { Checksum, Contents, Inventory, Range } from '../../reconciler/contents.ts';
import { identityOf, piecesOf, rangeSizes, smallestFirst } from './compare.ts';
import { dataDifference, inventoryDifferences, isEqual, isUnchanged } from './differences.ts';
import { expiryHorizonMs } from './expiry.ts';

/** What a source held at a point in time, for drills. Whatever is the same before and after that point is known for it. */

export interface Known {
  format: 1;
  inventory: Inventory;
  ranges: { range: Range; checksum: Checksum }[];
  /** The tables of which a part is not known. */
  unknown: string[];
}

/** Limits of each reading. A range may list its keys. */
const [maxMs, maxCharacters] = [60_000, 16 << 20];

const isLasting = ({ expires, expiresAtMs = Number.POSITIVE_INFINITY, skipped }: Range): boolean =>
  !expires && !skipped && expiresAtMs > expiryHorizonMs();

/** Reads before the point. Returns the function to call after it. Tables take turns, so a large one leaves time for the others. */
export async function readBefore(source: Contents): Promise<(source: Contents) => Promise<Known>> {
  const [inventory, tables] = [await source.inventory(), smallestFirst(await source.tables())];
  const unknown = new Set<string>();
  const read: (Known['ranges'][number] & { table: Range })[] = [];
  async function* rangesOf(table: Range): AsyncGenerator<Range> {
    const log = !table.skipped && source.splitLog?.(table);
    if (log || !isLasting(table)) return yield* log || [table];
    // The first piece is split again, or one write would leave nothing known of a small table.
    let isFirst = true;
    for await (const piece of piecesOf(source, table, rangeSizes[1])) {
      yield* isFirst ? piecesOf(source, piece, rangeSizes[2]) : [piece];
      isFirst = false;
    }
  }
  const open = new Map(tables.map((table) => [table, rangesOf(table)]));
  const endMs = Date.now() + maxMs;
  let characters = 0;
  while (open.size > 0)
    for (const [table, ranges] of open) {
      const isOver = Date.now() > endMs || characters > maxCharacters;
      const next = isOver ? undefined : await ranges.next().catch(() => undefined);
      if (next?.done !== false) open.delete(table);
      if (next?.done) continue;
      const checksum =
        next && isLasting(next.value) && (await source.checksum(next.value).catch(() => undefined));
      if (checksum) read.push({ table, range: next.value, checksum });
      else unknown.add(table.name);
      characters += JSON.stringify(next?.value ?? '').length;
    }
  return async (later) => {
    const lasting = new Set((await later.tables()).map(identityOf));
    const ranges: Known['ranges'] = [];
    for (const { table, range, checksum } of read) {
      const now = lasting.has(identityOf(table)) && (await later.checksum(range).catch(() => undefined));
      if (now && isUnchanged(checksum, now)) ranges.push({ range, checksum });
      else unknown.add(table.name);
    }
    for (const name of inventoryDifferences(inventory, await later.inventory()).keys())
      delete inventory.objects[name];
    return { format: 1, inventory, ranges, unknown: [...unknown] };
  };
}

/** An object or a row that only the copy has may have come and gone between the two readings, and so is no difference. */
export async function checkKnown(
  { inventory, ranges, unknown }: Known,
  copy: Contents,
): Promise<{ differences: string[]; equal: number; unknown: string[] }> {
  const differences = new Map(
    [...inventoryDifferences(inventory, await copy.inventory())].filter(
      ([name]) => name in inventory.objects,
    ),
  );
  let equal = 0;
  const unsure = new Set(unknown);
  for (const { range, checksum } of ranges) {
    const { name } = range;
    const found = await copy.checksum(range).catch(messageOf);
    if (typeof found === 'string') differences.set(name, `${name} cannot be read: ${found}`);
    else if (isEqual(checksum, found)) equal++;
    else if (found.count > checksum.count || !isLasting(range)) unsure.add(name);
    else differences.set(name, dataDifference(name, checksum, found));
  }
  return { differences: [...differences.values()], equal, unknown: [...unsure] };
}
