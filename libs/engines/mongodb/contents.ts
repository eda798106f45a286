import type { CollectionInfo, Document, FindCursor, MongoClient } from 'mongodb';
import {
  addressOf,
  type BackupAccess,
  type Bounds,
  type Contents,
  type ContentsDriver,
  checksumOf,
  expiryHorizonMs,
  type Field,
  type Inventory,
  oneReplicaSet,
  primaryAmong,
  type Range,
  routeTo,
  splitByKey,
} from '../../sdk/internal/engine.ts';
import { connectTo, databasesOf, primaryOf } from './backup/dump.ts';
import { app, isManaged, type KnownUser, tenantsUser } from './client/accounts.ts';
import { tlsOptions } from './client/client.ts';
import { driver } from './client/driver.ts';
import { grantedByHand } from './client/users.ts';
import { clientPort } from './ports.ts';
import { ownRoles } from './source/roles.ts';

/** Hashes the bytes of each document. `dbHash` would block writes, and the role `backup` may not run it. */

/** A bound is `{ _id }` as BSON, in base64. */
export interface Documents extends Range, Bounds<string> {
  database: string;
  collection: string;
  isTimeSeries: boolean;
  /** It has an index that sorts the plain values of `_id`. */
  isSorted: boolean;
  ttls: [field: string, seconds: number][];
}

interface Described {
  database: string;
  collection: string;
  type: string;
  options: Document;
  indexes: Document[];
}

/** Some collections of one database, without users and roles. */
interface Scope {
  database: string;
  collections: string[];
}

const { BSON } = driver();
const exactly = { promoteValues: false, bsonRegExp: true };

const sorted = (document: Document): [string, unknown][] =>
  Object.entries(document).sort(([a], [b]) => (a < b ? -1 : 1));

const textOf = (document: Document): string => BSON.EJSON.stringify(sorted(document));

export async function* collectionsAt(client: MongoClient, only?: Scope): AsyncGenerator<Described> {
  for (const database of only === undefined ? ['admin', ...(await databasesOf(client))] : [only.database]) {
    const found = await client.db(database).listCollections<CollectionInfo>().toArray();
    for (const { name: collection, type = 'collection', options = {} } of found) {
      if (collection.startsWith('system.') && collection !== 'system.js') continue;
      if (only && !only.collections.includes(collection)) continue;
      const indexes = type === 'view' ? [] : await client.db(database).collection(collection).indexes();
      yield { database, collection, type, options, indexes };
    }
  }
}

async function accountsAt(client: MongoClient): Promise<Inventory['objects']> {
  const objects: Inventory['objects'] = {};
  const setOf = (items: Document[] = []): string => items.map(textOf).sort().join();
  const admin = client.db('admin');
  // An adoption has set the roles aside on both sides.
  const pipeline = [{ $set: { roles: ownRoles } }, { $unset: 'credentials' }];
  for await (const user of admin.collection('system.users').aggregate<KnownUser & Document>(pipeline)) {
    const isApp = user['db'] === app && user.user === app;
    if (isApp)
      for (const { db, role } of grantedByHand(user)) objects[`role ${db}.${role} of user ${user._id}`] = '';
    else if (!isManaged(user) && user.user !== tenantsUser) objects[`user ${user._id}`] = setOf(user.roles);
  }
  for await (const { _id, roles, privileges } of admin.collection('system.roles').find()) {
    const rights = (privileges as { resource: Document; actions: string[] }[]).flatMap(
      ({ resource, actions }) => actions.map((action) => ({ ...resource, action })),
    );
    objects[`role ${_id}`] = setOf([...roles, ...rights]);
  }
  return objects;
}

async function inventoryAt(client: MongoClient, only: Scope | undefined): Promise<Inventory> {
  const objects = only === undefined ? await accountsAt(client) : {};
  const texts: Record<string, string> = {};
  for await (const { database, collection, type, options, indexes } of collectionsAt(client, only)) {
    const name = `${database}.${collection}`;
    const { capped = false, validator, viewOn, pipeline } = options;
    objects[`collection ${name}`] = textOf({ type, capped, validator, viewOn, pipeline });
    texts[`collection ${name}`] = textOf(options);
    // A restore builds each index in the current format.
    for (const { v: _v, ns: _ns, background: _background, ...index } of indexes) {
      const { key, unique, expireAfterSeconds, partialFilterExpression } = index;
      const title = `index ${name}.${index['name']}`;
      objects[title] = textOf({ key, unique: Boolean(unique), expireAfterSeconds, partialFilterExpression });
      texts[title] = textOf(index);
    }
  }
  const { versionArray } = await client.db('admin').command({ buildInfo: 1 });
  return { objects, definitions: { dialect: versionArray.slice(0, 2).join('.'), texts } };
}

async function* tablesAt(client: MongoClient, only: Scope | undefined): AsyncGenerator<Documents> {
  for await (const { database, collection, type, options, indexes } of collectionsAt(client, only)) {
    if (type === 'view') continue;
    const { timeseries, clusteredIndex, collation } = options;
    const own: Document = { ...options, key: { [timeseries?.timeField ?? '_id']: 1 } };
    const ttls = [own, ...indexes].flatMap(({ key, expireAfterSeconds: seconds }): Documents['ttls'] =>
      typeof seconds === 'number' ? [[Object.keys(key)[0] ?? '', seconds]] : [],
    );
    const { size } = await client.db(database).command({ collStats: collection });
    yield {
      name: `collection ${database}.${collection}`,
      bytes: Number(size),
      expires: ttls.length > 0,
      database,
      collection,
      isTimeSeries: type === 'timeseries',
      isSorted: !timeseries && !clusteredIndex && !collation,
      ttls,
    };
  }
}

const keyIn = (bound: string): Document => BSON.deserialize(Buffer.from(bound, 'base64'), exactly);

export function contentsAt(client: MongoClient, only?: Scope): Contents<Documents> {
  /** Unlike `$gte`, the bounds of an index span all types. */
  const find = ({ database, collection, from, to }: Documents, filter: Document): FindCursor<Buffer> =>
    client
      .db(database)
      .collection(collection)
      .find<Buffer>(filter, {
        raw: true,
        ...((from ?? to) && { hint: { _id: 1 } }),
        ...(from && { min: keyIn(from) }),
        ...(to && { max: keyIn(to) }),
      });

  async function* documentsIn(range: Documents): AsyncGenerator<Field[]> {
    const $nor = range.ttls.map(([field, seconds]) => ({
      [field]: { $lt: new Date(expiryHorizonMs() - seconds * 1000) },
    }));
    const filter = $nor.length > 0 ? { $nor } : {};
    // `min` alone stops short of MaxKey.
    if (range.from && !range.to)
      for await (const raw of find({ ...range, from: undefined }, { ...filter, _id: new BSON.MaxKey() }))
        yield [raw];
    // A bucket does not keep the order of its measurements' fields.
    for await (const raw of find(range, filter))
      yield [range.isTimeSeries ? BSON.serialize(new Map(sorted(BSON.deserialize(raw, exactly)))) : raw];
  }

  return {
    inventory: () => inventoryAt(client, only),
    tables: () => Array.fromAsync(tablesAt(client, only)),
    split: (range, items) =>
      splitByKey(range, async (rest) => {
        if (!rest.isSorted) return undefined;
        const [raw] = await find(rest, {})
          .hint({ _id: 1 })
          .project<Buffer>({ _id: 1 })
          .skip(items)
          .limit(1)
          .toArray();
        if (!raw || BSON.deserialize(raw)['_id'] instanceof BSON.MaxKey) return undefined;
        const bound = raw.toString('base64');
        // JavaScript reorders fields whose names are numbers.
        return raw.equals(BSON.serialize(keyIn(bound))) ? bound : undefined;
      }),
    checksum: (range) => checksumOf(documentsIn(range)),
    async holds(query, database = app) {
      const { n, cursor } = await client.db(database).command(BSON.EJSON.parse(query, { relaxed: false }));
      return n > 0 || cursor?.firstBatch.length > 0;
    },
  };
}

export async function connect(name: string, access: BackupAccess): Promise<MongoClient> {
  const { tls, foreign, signal } = access;
  const { host, port } = await routeTo(access, name, clientPort);
  const endpoint = foreign ? await primaryOf(addressOf(host, port), access) : addressOf(host, port);
  signal.throwIfAborted();
  const trusted = tls && !foreign ? { authority: tls.authority, name } : undefined;
  const client = connectTo(endpoint, access, {
    promoteValues: true,
    bsonRegExp: true,
    ...tlsOptions(trusted),
  });
  signal.addEventListener('abort', () => void client.close().catch(() => undefined));
  return client;
}

export const primaryIn = (hosts: string[], access: BackupAccess): Promise<string> =>
  primaryAmong(hosts, async (host) => {
    await using client = await connect(host, access);
    return (await client.db('admin').command({ hello: 1 }))['isWritablePrimary'];
  });

export const contentsDriver: ContentsDriver = {
  open: async (hosts, access) => contentsAt(await connect(await primaryIn(hosts, access), access)),
  replicaSets: async (hosts, access) => oneReplicaSet(await primaryIn(hosts, access), hosts),
};
