import type { Document, Timestamp } from 'mongodb';
import { driver } from '../client/driver.ts';

/** Oplog entries, as BSON. */

interface Entry {
  ts: Timestamp;
  op: string;
  ns: string;
  wall: Date;
  o: Buffer;
  /** The session of a transaction. */
  lsid?: Buffer;
}

/** The content of an entry may be 16 MiB, and is not needed. */
export const entryOf = (raw: Buffer): Entry => driver().BSON.deserialize(raw, { raw: true }) as Entry;

/** A dump restores these collections only if they have documents, and the replay of an insert does not create them. */
const implicit = /^[^.]+\.(system\.(?:views|users|roles))$/;

const buckets = /^system\.buckets\.(.+)$/s;

/**
 * mongorestore builds indexes at its end, from a list that the oplog's commands edit. That list has the indexes of a time series
 * under its own name, but the oplog names its buckets. So it would build dropped indexes, on whatever has that name by then.
 */
function timeSeriesIndexDrop(entry: Entry): Document | undefined {
  const { drop, dropIndexes, index } = commandIn(entry);
  const [, series] = buckets.exec(String(drop ?? dropIndexes)) ?? [];
  return series === undefined ? undefined : { dropIndexes: series, index: drop ? '*' : index };
}

/** What mongorestore must replay before this entry. */
export function entriesBefore(entry: Entry): Buffer[] {
  const { ts, op, ns } = entry;
  const [, create] = (op === 'i' && implicit.exec(ns)) || [];
  const command = create ? { create } : timeSeriesIndexDrop(entry);
  if (!command) return [];
  return [Buffer.from(driver().BSON.serialize({ ts, op: 'c', ns: `${ns.split('.')[0]}.$cmd`, o: command }))];
}

export const isOfAccounts = ({ ns }: Entry): boolean => ns.startsWith('admin.system.');

/**
 * A no-op in a backup's oplog, which lets PITR replay changes to users and roles. The backups and archives of earlier
 * releases lack some users, and an update of one would leave half a document.
 */
export const accountsMark = (ts: Timestamp): Uint8Array =>
  driver().BSON.serialize({ ts, op: 'n', ns: 'admin.system.users', o: {} });

/** Its nested documents stay BSON. Empty unless the entry is a command. */
export const commandIn = ({ op, o }: Entry): Document =>
  op === 'c' ? driver().BSON.deserialize(o, { raw: true }) : {};

/** A transaction may span entries, and mongorestore applies it at the last. `committedBy` returns what `pick` finds in all of it. */
export function trackTransactions<Found>(pick: (operation: Entry) => Found[]): {
  committedBy(entry: Entry): Found[];
  isAnyOpen(): boolean;
} {
  const open = new Map<string | undefined, Found[]>();
  return {
    committedBy(entry) {
      const { applyOps, partialTxn, prepare, abortTransaction } = commandIn(entry);
      const session = entry.lsid?.toString('hex');
      const operations = (applyOps as Buffer[] | undefined)?.map(entryOf) ?? [entry];
      const found = [...(open.get(session) ?? []), ...operations.flatMap(pick)];
      if (partialTxn || prepare) open.set(session, found);
      else open.delete(session);
      return open.has(session) || abortTransaction ? [] : found;
    },
    isAnyOpen: () => open.size > 0,
  };
}

function documentOf(...elements: Uint8Array[]): Buffer {
  const document = Buffer.concat([Buffer.alloc(4), ...elements, Buffer.alloc(1)]);
  document.writeInt32LE(document.length);
  return document;
}

/** Deletes what this insert adds. The `_id` is copied as bytes, because parsing can reorder its fields. */
export function deletionOf({ ns, o }: Entry, ts: Timestamp): Buffer {
  const { BSON } = driver();
  const id = [...BSON.onDemand.parseToElements(o, 0)]
    .filter(([, nameAt, nameBytes]) => o.toString('utf8', nameAt, nameAt + nameBytes) === '_id')
    .map(([, nameAt, , at, bytes]) => o.subarray(nameAt - 1, at + bytes));
  const head = BSON.serialize({ ts, op: 'd', ns }).subarray(4, -1);
  return documentOf(head, Buffer.from([BSON.BSONType.object]), Buffer.from('o\0'), documentOf(...id));
}
