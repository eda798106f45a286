import type { Timestamp } from 'mongodb';
import { driver } from '../client/driver.ts';

/** Oplog entries, as BSON. */

interface Entry {
  ts: Timestamp;
  op: string;
  ns: string;
  wall: Date;
}

/** The content of an entry may be 16 MiB, and is not needed. */
export const entryOf = (raw: Buffer): Entry => driver().BSON.deserialize(raw, { raw: true }) as Entry;

/** A dump restores these collections only if they have documents, and the replay of an insert does not create them. */
const implicit = /^([^.]+)\.(system\.(?:views|users|roles))$/;

/** What mongorestore must replay before this entry. */
export function entriesBefore({ ts, op, ns }: Entry): Buffer[] {
  const [, database, create] = (op === 'i' && implicit.exec(ns)) || [];
  return create
    ? [Buffer.from(driver().BSON.serialize({ ts, op: 'c', ns: `${database}.$cmd`, o: { create } }))]
    : [];
}
