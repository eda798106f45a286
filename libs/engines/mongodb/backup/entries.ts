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

export const isOfAccounts = ({ ns }: Entry): boolean => ns.startsWith('admin.system.');

/**
 * A no-op in a backup's oplog, which lets PITR replay changes to users and roles. The backups and archives of earlier
 * releases lack some users, and an update of one would leave half a document.
 */
export const accountsMark = (ts: Timestamp): Uint8Array =>
  driver().BSON.serialize({ ts, op: 'n', ns: 'admin.system.users', o: {} });
