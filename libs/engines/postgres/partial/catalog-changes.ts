import { type BlockReference, contentOf, type WalRecord } from './wal-records.ts';

/**
 * Follows the rows of some catalogs through the WAL. A DELETE names only a row's position. But the first change of a page after a
 * checkpoint logs the whole page, so each row has been seen by the time it is changed. The layouts are those of heapam_xlog.h. Pure.
 */

export type Catalog = 'pg_class' | 'pg_namespace' | 'pg_database';

/** An update, or without `after` a deletion. The rows are without their headers. */
export interface RowChange {
  catalog: Catalog;
  database: number;
  before: Buffer;
  after?: Buffer | undefined;
  /** For a dropped database: the first commit since it was marked as invalid. */
  marked?: { commitMs?: number };
}

export interface Commit {
  atMs: number;
  magic: number;
  changes: RowChange[];
}

const [transactionManager, heapManager] = [1, 10];
const heap = { insert: 0x00, delete: 0x10, update: 0x20, hotUpdate: 0x40, inplace: 0x70 };
const [commit, abort] = [0x00, 0x20];

const epochMs = Date.UTC(2000, 0, 1);

/** The size of a row's fixed header, and of the part of it that the WAL has. */
const [tupleHeaderBytes, loggedHeaderBytes] = [23, 5];

function rowsOn(page: Buffer): Map<number, Buffer> {
  const rows = new Map<number, Buffer>();
  for (let at = 24; at < page.readUInt16LE(12); at += 4) {
    const pointer = page.readUInt32LE(at);
    const [start, isNormal, length] = [pointer & 0x7fff, ((pointer >> 15) & 3) === 1, pointer >>> 17];
    if (isNormal) rows.set((at - 20) / 4, page.subarray(start + page.readUInt8(start + 22), start + length));
  }
  return rows;
}

/** Copied, so that the segment can be freed. */
const loggedRow = (data: Buffer): Buffer =>
  Buffer.from(data.subarray(loggedHeaderBytes + data.readUInt8(4) - tupleHeaderBytes));

/** An update leaves out the beginning and the end that the new row shares with the old one. */
function updatedRow(data: Buffer, flags: number, old: Buffer): Buffer {
  const [hasPrefix, hasSuffix] = [flags & 0x20 ? 2 : 0, flags & 0x40 ? 2 : 0];
  const [prefix, suffix] = [hasPrefix && data.readUInt16LE(0), hasSuffix && data.readUInt16LE(hasPrefix)];
  const middle = loggedRow(data.subarray(hasPrefix + hasSuffix));
  return Buffer.concat([old.subarray(0, prefix), middle, old.subarray(old.length - suffix)]);
}

function subtransactionsIn(info: number, main: Buffer): number[] {
  const flags = info & 0x80 ? main.readUInt32LE(8) : 0;
  const at = flags & 1 ? 20 : 12;
  return flags & 2
    ? Array.from({ length: main.readUInt32LE(at) }, (_, index) => main.readUInt32LE(at + 4 + 4 * index))
    : [];
}

/** Returns the function that takes each record. It adds the commits that have changed such a row to `commits`. */
export function followCatalogs(
  catalogOf: (block: BlockReference) => Catalog | undefined,
  commits: Commit[],
): (record: WalRecord) => void {
  const pages = new Map<string, Map<number, Buffer>>();
  const pending = new Map<number, RowChange[]>();
  let marked: RowChange['marked'];
  const keyOf = ({ database, file, number }: BlockReference): string => `${database}/${file}/${number}`;
  function rowsOf(block: BlockReference): Map<number, Buffer> {
    const rows = pages.get(keyOf(block)) ?? new Map();
    pages.set(keyOf(block), rows);
    return rows;
  }

  function endTransaction(record: WalRecord): void {
    const kind = record.info & 0x70;
    const isAwaited = marked !== undefined && marked.commitMs === undefined;
    if ((kind !== commit && kind !== abort) || (pending.size === 0 && !isAwaited)) return;
    const { main } = contentOf(record);
    const atMs = epochMs + Number(main.readBigInt64LE(0) / 1000n);
    if (marked && kind === commit) marked.commitMs ??= atMs;
    const ids = [record.xid, ...subtransactionsIn(record.info, main)];
    const changes = ids.flatMap((id) => pending.get(id) ?? []);
    for (const id of ids) pending.delete(id);
    if (kind === commit && changes.length > 0) commits.push({ atMs, magic: record.magic, changes });
  }

  return (record) => {
    if (record.manager === transactionManager) return endTransaction(record);
    const { blocks, main } = contentOf(record);
    for (const each of blocks)
      if (each.image && catalogOf(each)) pages.set(keyOf(each), rowsOn(each.image()));
    // An update's old row is on the second page, if it has one.
    const [block, oldBlock = block] = blocks;
    const catalog = block && record.manager === heapManager && catalogOf(block);
    if (!catalog || !block || !oldBlock) return;
    const kind = record.info & 0x70;
    if (kind === heap.inplace && catalog === 'pg_database') marked = {};
    if (kind === heap.insert && !block.image) rowsOf(block).set(main.readUInt16LE(0), loggedRow(block.data));
    const isUpdate = kind === heap.update || kind === heap.hotUpdate;
    const before = isUpdate || kind === heap.delete ? rowsOf(oldBlock).get(main.readUInt16LE(4)) : undefined;
    if (!before) return;
    if (isUpdate && !block.image)
      rowsOf(block).set(main.readUInt16LE(12), updatedRow(block.data, main.readUInt8(7), before));
    const after = isUpdate ? rowsOf(block).get(main.readUInt16LE(12)) : undefined;
    const change = {
      catalog,
      database: block.database,
      before,
      after,
      ...(marked && catalog === 'pg_database' && { marked }),
    };
    if (!pending.get(record.xid)?.push(change)) pending.set(record.xid, [change]);
  };
}
