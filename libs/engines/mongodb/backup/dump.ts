import { Readable } from 'node:stream';
import type { MongoClient, Timestamp } from 'mongodb';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import type { Names } from '../../../members/backup/counts.ts';
import type { Access, CopyPart } from '../../../reconciler/backup.ts';
import { digest } from '../../../reconciler/digest.ts';
import { tlsOptions } from '../client/client.ts';
import { driver } from '../client/driver.ts';
import { mongoError } from '../errors.ts';

/**
 * The data of a member as `mongodump --oplog` writes it, which `mongorestore` makes a database of. Documents are read while others
 * write, so the log of these writes comes last: replayed, it brings all documents to the moment when it ends.
 */

/** In bytes. Each document alone would cost a call of its own on the whole way to the store. */
const blockBytes = 1 << 18;

/** Of the database `admin`: who may come, and what they may do. Quorate makes the user of applications itself. */
const accounts = { 'system.users': { _id: { $ne: 'app.app' } }, 'system.roles': {}, 'system.version': {} };

/** What a replica set keeps for itself, and what is not to be written as it was. */
const ownNames = /^(config|local)\.|^admin\.system\./;

interface Found {
  name: string;
  type: string;
  options: object;
}

const connectTo = (endpoint: string, { password = '', tls }: Access) =>
  new (driver().MongoClient)(`mongodb://${endpoint}`, {
    directConnection: true,
    appName: 'quorate-backup',
    readPreference: 'secondaryPreferred',
    auth: { username: '__system', password },
    authSource: 'local',
    authMechanism: 'SCRAM-SHA-256',
    serverSelectionTimeoutMS: 5000,
    readConcern: { level: 'majority' },
    promoteValues: false,
    ...tlsOptions(tls && { authority: tls.authority, name: endpoint.replace(/:\d+$/, '') }),
  });

async function databasesOf(client: MongoClient): Promise<string[]> {
  const { databases } = await client.db('admin').command({ listDatabases: 1, nameOnly: true });
  const names = (databases as { name: string }[]).map(({ name }) => name);
  return names.filter((each) => !['admin', 'config', 'local'].includes(each));
}

/** The databases of users, and the collections and views in them. */
export async function collectionsOf(endpoint: string, access: Access): Promise<Names> {
  const client = connectTo(endpoint, access);
  try {
    const databases = await databasesOf(client);
    const collections: string[] = [];
    for (const database of databases) {
      const found = await client.db(database).listCollections({}, { nameOnly: true }).toArray();
      const own = found.filter(({ name }) => !name.startsWith('system.'));
      collections.push(...own.map(({ name }) => `${database}.${name}`));
    }
    return { databases, collections };
  } finally {
    await client.close();
  }
}

/** `reached`: what the member must have before it is read. */
export async function dumpOf(
  endpoint: string,
  access: Access,
  reached?: unknown,
): Promise<{ version: string; parts: CopyPart[] }> {
  const { signal } = access;
  const connect = () => connectTo(endpoint, access);

  /** Each with a connection of its own: the next one may begin long after. */
  async function* stream(read: (client: MongoClient) => AsyncIterable<unknown>): AsyncGenerator<Buffer> {
    const client = connect();
    const close = () => void client.close().catch(() => undefined);
    signal.addEventListener('abort', close);
    try {
      let waiting: Buffer[] = [];
      let bytes = 0;
      for await (const document of read(client)) {
        waiting.push(document as Buffer);
        bytes += (document as Buffer).length;
        if (bytes < blockBytes) continue;
        yield Buffer.concat(waiting);
        [waiting, bytes] = [[], 0];
      }
      yield Buffer.concat(waiting);
    } catch (error) {
      signal.throwIfAborted();
      throw mongoError('MONGODB_UNREACHABLE', `${endpoint}: ${messageOf(error)}`);
    } finally {
      signal.removeEventListener('abort', close);
      close();
    }
  }
  const part = (name: string, read: (client: MongoClient) => AsyncIterable<unknown>): CopyPart => ({
    name,
    mayBeEmpty: true,
    open: () => Readable.from(stream(read), { objectMode: false }),
  });
  const text = (name: string, value: object): CopyPart => ({
    name,
    open: () =>
      Readable.from([Buffer.from(driver().BSON.EJSON.stringify(value, { relaxed: false }))], {
        objectMode: false,
      }),
  });

  const client = connect();
  try {
    const { version } = await client.db('admin').command({ buildInfo: 1 }, { promoteValues: true });
    // It waits until the member has that.
    if (reached) {
      const readConcern = { level: 'majority', afterClusterTime: reached };
      await client.db('local').command({ find: 'startup_log', limit: 1, readConcern, maxTimeMS: 60_000 });
    }
    const begin = await beginOf(client);
    const names = await databasesOf(client);
    const parts: CopyPart[] = Object.entries(accounts).map(([collection, filter]) =>
      part(fileOf('admin', collection), (each) =>
        each.db('admin').collection<{ _id: string }>(collection).find(filter, { raw: true }),
      ),
    );
    for (const name of ['admin', ...names]) {
      const found = (await client.db(name).listCollections().toArray()) as unknown as Found[];
      for (const { name: collection, type, options } of found) {
        const isBuckets = collection.startsWith('system.buckets.');
        // A time series has its indexes under its own name, and its data in buckets. `system.js` has stored functions.
        if (collection.startsWith('system.') && !isBuckets && collection !== 'system.js') continue;
        if (!isBuckets) {
          const indexes = type === 'view' ? [] : await client.db(name).collection(collection).indexes();
          parts.push(
            text(`${stemOf(name, collection)}.metadata.json`, {
              options,
              indexes,
              collectionName: collection,
              type,
            }),
          );
        }
        if (type === 'timeseries' && isLong(name, `system.buckets.${collection}`))
          throw mongoError(
            'MONGODB_REFUSED',
            `mongorestore cannot restore a time series with so long a name: ${name}.${collection}`,
          );
        if (type === 'collection')
          parts.push(
            part(fileOf(name, collection), (each) =>
              each.db(name).collection(collection).find({}, { raw: true }),
            ),
          );
      }
    }
    parts.push(part('oplog.bson', (each) => logSince(each, begin)));
    return { version: String(version), parts };
  } catch (error) {
    signal.throwIfAborted();
    throw error instanceof QuorateError
      ? error
      : mongoError('MONGODB_UNREACHABLE', `${endpoint}: ${messageOf(error)}`);
  } finally {
    await client.close();
  }
}

/** A file name has 255 bytes, with its endings. */
const isLong = (database: string, collection: string): boolean =>
  Buffer.byteLength(`${database}.${encodeURIComponent(collection)}`) > 230;

/** Of a long name, mongorestore takes the collection's from its metadata, see `restore`. */
const stemOf = (database: string, collection: string): string =>
  `${database}.${isLong(database, collection) ? `%24${digest(collection)}` : encodeURIComponent(collection)}`;

const fileOf = (database: string, collection: string): string => `${stemOf(database, collection)}.bson`;

const logOf = (client: MongoClient) =>
  client.db('local').collection<{ ts: Timestamp; ns: string }>('oplog.rs');

/** The last write before all that is read; or the first of a transaction that is still open. */
async function beginOf(client: MongoClient): Promise<Timestamp> {
  const [last] = await logOf(client).find().sort({ $natural: -1 }).limit(1).toArray();
  const [open] = await client
    .db('config')
    .collection<{ startOpTime?: { ts: Timestamp } }>('transactions')
    .find({ state: { $in: ['prepared', 'inProgress'] }, startOpTime: { $exists: true } })
    .sort({ 'startOpTime.ts': 1 })
    .limit(1)
    .toArray();
  const begin = open?.startOpTime?.ts ?? last?.ts;
  if (!begin) throw new Error('it has no log of writes');
  return begin;
}

async function* logSince(client: MongoClient, begin: Timestamp): AsyncGenerator<unknown> {
  const log = logOf(client);
  const [last] = await log.find().sort({ $natural: -1 }).limit(1).toArray();
  if (!(await log.findOne({ ts: begin })))
    throw new Error(
      'its log of writes does not go back to the beginning of the backup: let it keep more (replSetResizeOplog)',
    );
  const since = { ts: { $gte: begin, $lte: last?.ts ?? begin }, ns: { $not: ownNames } };
  // Whatever was read under one of the two names may be missing under the other.
  const renamed = await log.findOne({ ...since, 'o.renameCollection': { $exists: true } });
  if (renamed) throw new Error(`a collection was renamed while it was copied (${renamed.ns}): copy it again`);
  yield* log.find(since, { raw: true });
}
