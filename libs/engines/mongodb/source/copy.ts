import type { Document, MongoClient } from 'mongodb';
import { messageOf } from '../../../sdk/internal/plan.ts';
import { databasesOf } from '../backup/dump.ts';
import { collectionsAt } from '../contents.ts';
import { askAt, hasCode } from './connect.ts';
import { type CopyLease, majority } from './marker.ts';
import { type Fields, fieldsOf, sequenceOf } from './raw.ts';
import { asideField, fenceRoleId, ownRoles } from './roles.ts';

/** Replaces the cluster's data with that of the fenced source. */

/** Well below the limits of one message. A document takes up to 16 MiB more. */
const batch = { bytes: 8 << 20, documents: 20_000 };

const unknownField = 40415;

/** The collections of `admin` with users and roles, each as it is copied. */
export const accounts: Record<string, Document[]> = {
  'system.roles': [{ $match: { _id: { $ne: fenceRoleId } } }, { $sort: { _id: 1 } }],
  'system.users': [
    { $set: { [asideField]: { roles: ownRoles }, roles: [] } },
    { $unset: `${asideField}.at` },
    { $sort: { _id: 1 } },
  ],
};

export const accountsIn = (client: MongoClient, collection: string): AsyncIterable<Buffer> =>
  client.db('admin').collection(collection).aggregate<Buffer>(accounts[collection], { raw: true });

export interface Copying {
  source: MongoClient;
  target: MongoClient;
  lease: Pick<CopyLease, 'assertHeld'>;
  /** `bytes` have been written since the last call. */
  show(progress: string, bytes?: number): void;
}

/** A database, and a collection in it. */
export type Namespace = [string, string];

async function write({ target, lease }: Copying, database: string, command: Document): Promise<void> {
  await lease.assertHeld();
  await askAt(target)({ ...command, writeConcern: majority }, database);
}

async function clear(copying: Copying): Promise<void> {
  const { target } = copying;
  for (const database of await databasesOf(target)) await write(copying, database, { dropDatabase: 1 });
  // Only those of `admin` are left.
  for await (const { database, collection } of collectionsAt(target))
    await write(copying, database, { drop: collection });
  for (const collection of Object.keys(accounts))
    await write(copying, 'admin', { delete: collection, deletes: [{ q: {}, limit: 0 }] });
}

async function insert(copying: Copying, database: string, collection: string, raws: Buffer[]): Promise<void> {
  // A validator applies only to later writes, so the source may hold documents that fail it.
  const command = { insert: collection, documents: sequenceOf(raws), bypassDocumentValidation: true };
  // Otherwise the server fills in an empty timestamp. Older releases lack this field.
  await write(copying, database, { ...command, bypassEmptyTsReplacement: true }).catch((error: unknown) =>
    hasCode(error, unknownField) ? write(copying, database, command) : Promise.reject(error),
  );
}

/** In order, which a capped collection keeps. */
async function insertAll(
  copying: Copying,
  [database, collection]: Namespace,
  documents: AsyncIterable<Buffer>,
): Promise<void> {
  let [raws, bytes, count]: [Buffer[], number, number] = [[], 0, 0];
  for await (const raw of documents) {
    raws.push(raw);
    bytes += raw.length;
    if (bytes < batch.bytes && raws.length < batch.documents) continue;
    await insert(copying, database, collection, raws);
    count += raws.length;
    copying.show(`${count} documents`, bytes);
    [raws, bytes] = [[], 0];
  }
  if (raws.length > 0) await insert(copying, database, collection, raws);
}

const listed = (cursor: AsyncIterable<unknown>): Promise<Fields[]> =>
  Array.fromAsync(cursor, (raw) => fieldsOf(Buffer.from(raw as Buffer)));

async function copyIndexes(copying: Copying, from: Namespace, to: Namespace): Promise<void> {
  const indexesAt = (client: MongoClient, [db, name]: Namespace): Promise<Fields[]> =>
    listed(client.db(db).collection(name).listIndexes({ raw: true }));
  const [wanted, present] = [await indexesAt(copying.source, from), await indexesAt(copying.target, to)];
  const [database, collection] = to;
  const without = (some: Fields[], others: Fields[]): Fields[] =>
    some.filter((each) => !others.some((other) => other.get('name') === each.get('name')));
  // A time series comes with an index that the source may have dropped.
  for (const index of without(present, wanted))
    await write(copying, database, { dropIndexes: collection, index: index.get('name') });
  const indexes = without(wanted, present);
  for (const index of indexes) {
    index.delete('ns');
    index.delete('v');
    // The list leaves this one out, and the index would get the collection's.
    if (!index.has('collation')) index.set('collation', { locale: 'simple' });
  }
  // By default, one member that is down would hold up the build.
  if (indexes.length > 0)
    await write(copying, database, { createIndexes: collection, indexes, commitQuorum: 'majority' });
}

export async function copyCollection(copying: Copying, from: Namespace, to = from): Promise<void> {
  const [db, name] = [copying.source.db(from[0]), from[1]];
  const [entry] = await listed(db.listCollections({ name }, { raw: true }));
  await write(copying, to[0], { create: to[1], ...Object.fromEntries(entry?.get('options') as Fields) });
  if (entry?.get('type') === 'view') return;
  // A time series is read as measurements, because the format of its buckets depends on the release.
  await insertAll(copying, to, db.collection(name).find<Buffer>({}, { raw: true }));
  copying.show('building its indexes');
  await copyIndexes(copying, from, to);
}

export async function copyAll(copying: Copying & { lease: CopyLease }): Promise<void> {
  const { source, lease, show } = copying;
  await clear(copying);
  const all = await Array.fromAsync(collectionsAt(source));
  for (const [index, { database, collection }] of all.entries()) {
    const title = `copying ${index + 1} of ${all.length}: ${database}.${collection}`;
    show(title);
    const showing = { ...copying, show: (more: string) => show(`${title}, ${more}`) };
    await copyCollection(showing, [database, collection]).catch((error: unknown) => {
      throw new Error(`${database}.${collection}: ${messageOf(error)}`, { cause: error });
    });
  }
  for (const collection of Object.keys(accounts))
    await insertAll(copying, ['admin', collection], accountsIn(source, collection));
  await lease.finish();
}
