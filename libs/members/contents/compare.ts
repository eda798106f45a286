import { messageOf } from '../../errors/catalogue.ts';
import type { Checksum, Contents, Inventory, Pair, Range } from '../../reconciler/contents.ts';
import { dataDifference, hasOneDialect, inventoryDifferences, isEqual, isUnchanged } from './differences.ts';

/**
 * Compares a copy with its source, which may take writes. A range that was equal once stays so by replication. One that
 * keeps changing is split, and what is left of it waits until writes are paused. So the pause does not grow with the data.
 */

/** The items in a range, and in the pieces of one that changes. */
export const rangeSizes = [50_000, 2000, 100] as const;

/** A difference counts if neither side changes in so many more reads. Two are enough if they are slow. */
const [confirmations, slowMs] = [5, 10_000];

/** While writes are paused, the smallest tables are read again up to these totals. */
const small = { bytes: 16 << 20, tables: 200 };

const maxDifferences = 20;

/** What earlier calls have found, by table. A later call goes on from there. */
export type Compared = Map<string, { changing: Range[] } | { range: Range; difference: string }>;

export interface Comparing extends Pair {
  compared: Compared;
  /** No client writes to the source. */
  isAtRest: boolean;
  /** The copy's own spec may have added objects, such as users and topics. */
  mayHaveMore?: true;
  /** A difference is known, so a further one needs less proof. */
  hasFailed?: boolean;
  /** Called between reads. It may throttle, or throw to end the comparison. */
  pace(activity: string): Promise<void>;
}

export interface Comparison {
  differences: string[];
  /** What was not compared, and why. */
  skipped: string[];
  objects: number;
  tables: number;
}

export const extentOf = ({ objects, tables }: Pick<Comparison, 'objects' | 'tables'>): string =>
  `${objects} ${objects === 1 ? 'object' : 'objects'}, ${tables} compared by checksum`;

export const piecesOf = (contents: Contents, range: Range, items: number): AsyncIterable<Range> | Range[] =>
  contents.split?.(range, items) ?? [range];

export const smallestFirst = (tables: Range[]): Range[] =>
  tables.toSorted((a, b) => (a.bytes ?? 0) - (b.bytes ?? 0));

export const identityOf = ({ bytes: _bytes, ...table }: Range): string => JSON.stringify(table);

export async function compare(comparing: Comparing): Promise<Comparison> {
  const { source, compared, isAtRest } = comparing;
  const found = await compareInventories(comparing);
  const tables = smallestFirst(await source.tables());
  const differing = new Map<string, string>();
  let bytes = 0;
  for (const [index, table] of tables.entries()) {
    if (differing.size >= maxDifferences) break;
    if (table.skipped) {
      found.skipped.push(`${table.name}: ${table.skipped}`);
      continue;
    }
    bytes += table.bytes ?? small.bytes + 1;
    const isSmall = bytes <= small.bytes && index < small.tables;
    const pace = () => comparing.pace(`comparing ${index + 1} of ${tables.length}: ${table.name}`);
    const outcome = await compareTable(
      { ...comparing, pace, hasFailed: differing.size + found.differences.length > 0 },
      table,
      isAtRest && isSmall,
    );
    compared.set(identityOf(table), outcome);
    if ('difference' in outcome) differing.set(identityOf(table), outcome.difference);
    else if (outcome.changing.length > 0)
      found.skipped.push(`${table.name}: a part of it changed during each read`);
  }
  // DDL during the comparison makes a table look different.
  const lasting =
    differing.size > 0 && !isAtRest ? new Set((await source.tables()).map(identityOf)) : undefined;
  for (const [identity, difference] of differing)
    if (lasting?.has(identity) === false) found.skipped.push(`${difference}, but was redefined meanwhile`);
    else found.differences.push(difference);
  return { ...found, tables: tables.filter(({ skipped }) => !skipped).length };
}

async function untilCaughtUp({ catchUp, pace }: Comparing): Promise<void> {
  while (!(await catchUp())) await pace('waiting for the copy to catch up');
}

async function compareInventories(comparing: Comparing): Promise<Omit<Comparison, 'tables'>> {
  const { source, copy, ignores, isAtRest } = comparing;
  let lasting: Map<string, string> | undefined;
  for (let attempt = isAtRest ? confirmations : 0; ; attempt++) {
    const [there, early]: [Inventory, Inventory | undefined] = await Promise.all([
      source.inventory(),
      lasting ? undefined : copy.inventory(),
    ]);
    const here: Inventory = early ?? (await untilCaughtUp(comparing).then(() => copy.inventory()));
    const before = lasting;
    lasting = new Map(
      [...inventoryDifferences(there, here)].filter(
        ([name]) =>
          !ignores?.(name) &&
          (!comparing.mayHaveMore || name in there.objects) &&
          (before?.has(name) ?? true),
      ),
    );
    if (lasting.size > 0 && attempt < confirmations) continue;
    const skipped = hasOneDialect(there, here)
      ? []
      : ['expressions in the schema: the two versions print them differently'];
    return { differences: [...lasting.values()], skipped, objects: Object.keys(there.objects).length };
  }
}

type Outcome = NonNullable<ReturnType<Compared['get']>>;

async function compareTable(comparing: Comparing, table: Range, isReadAgain: boolean): Promise<Outcome> {
  const { source, compared, isAtRest, isPhysical } = comparing;
  const earlier = compared.get(identityOf(table)) ?? (isPhysical && { changing: [] });
  if (earlier && 'range' in earlier && (await judge(comparing, earlier.range)) !== 'equal') return earlier;
  const left = earlier && 'changing' in earlier && !isReadAgain ? earlier.changing : undefined;
  if (left && !isAtRest) return { changing: left };
  const outcome = await compareRanges(comparing, left ?? piecesOf(source, table, rangeSizes[0]), 1);
  return 'range' in outcome && table.isCollated
    ? compareRanges(comparing, [table], rangeSizes.length)
    : outcome;
}

async function compareRanges(
  comparing: Comparing,
  ranges: AsyncIterable<Range> | Range[],
  depth: number,
): Promise<Outcome> {
  const changing: Range[] = [];
  for await (const range of ranges) {
    const verdict = await judge(comparing, range);
    if (verdict === 'equal') continue;
    if (verdict !== 'changing') return { range, ...verdict };
    if (comparing.isAtRest && !range.expires)
      return { range, difference: `${range.name} is still written to` };
    const pieces = await piecesBelow(comparing.source, range, depth);
    const outcome = pieces
      ? await compareRanges(comparing, pieces.ranges, pieces.depth)
      : { changing: [range] };
    if ('range' in outcome) return outcome;
    changing.push(...outcome.changing);
  }
  return { changing };
}

async function piecesBelow(
  source: Contents,
  range: Range,
  depth: number,
): Promise<{ ranges: Range[]; depth: number } | undefined> {
  const items = rangeSizes[depth];
  if (items === undefined) return undefined;
  const ranges = await Array.fromAsync(piecesOf(source, range, items));
  return ranges.length > 1 ? { ranges, depth: depth + 1 } : piecesBelow(source, range, depth + 1);
}

/** A checksum, or why there is none. */
type Reading = Checksum | string;

const matches = (one: Reading, other: Reading): boolean =>
  typeof one !== 'string' && typeof other !== 'string' && isEqual(one, other);

const hasMoved = (one: Reading, other: Reading): boolean =>
  typeof one === 'string' || typeof other === 'string'
    ? typeof one !== typeof other
    : !isUnchanged(one, other);

async function judge(
  comparing: Comparing,
  range: Range,
): Promise<'equal' | 'changing' | { difference: string }> {
  const { source, copy, pace } = comparing;
  const read = (side: Contents): Promise<Reading> => side.checksum(range).catch(messageOf);
  await pace(range.name);
  const beganMs = performance.now();
  let [there, here] = await Promise.all([read(source), read(copy)]);
  let [still, moves] = [0, 0];
  while (!matches(there, here)) {
    if (moves === 2) return 'changing';
    if (still >= (comparing.hasFailed ? 1 : performance.now() - beganMs > slowMs ? 2 : confirmations))
      return { difference: inWords(range, there, here) };
    await untilCaughtUp(comparing);
    const [nextThere, nextHere] = await Promise.all([read(source), read(copy)]);
    if (matches(there, nextHere)) break;
    [still, moves] =
      hasMoved(there, nextThere) || hasMoved(here, nextHere) ? [0, moves + 1] : [still + 1, moves];
    [there, here] = [nextThere, nextHere];
  }
  return 'equal';
}

function inWords({ name }: Range, there: Reading, here: Reading): string {
  if (typeof there === 'string') return `${name} cannot be read on the source: ${there}`;
  return typeof here === 'string'
    ? `${name} cannot be read in the copy: ${here}`
    : dataDifference(name, there, here);
}
