import {
  Binary,
  BSON,
  BSONRegExp,
  BSONSymbol,
  Code,
  type CollectionInfo,
  DBRef,
  Decimal128,
  type Document,
  Double,
  Int32,
  Long,
  MaxKey,
  MinKey,
  type MongoClient,
  ObjectId,
  Timestamp,
} from 'mongodb';
import type { Random } from '../../support/random.ts';

/** Random DDL, DML and grants, and a dump that judges a copy. The server refuses many of the commands. */

const collections = ['orders', 'users', 'a.b', 'é /%', 'events'];
const fields = ['a', 'b', '7', 'n'];
const indexes = ['first', 'second', 'third'];
const [users, roles] = [
  ['ann', 'bob'],
  ['clerk', 'auditor'],
];

/** Nothing expires during a test. */
const ttlSeconds = 2_000_000_000;

/** A Map keeps the order of fields whose names are numbers. */
export const everyType: unknown[] = [
  ...[1, -0, 0.1, Number.NaN, Number.POSITIVE_INFINITY].map((each) => new Double(each)),
  ...[new Int32(2), Long.fromInt(3), Long.MAX_VALUE, new Decimal128('4.50')],
  ...['', 'text', 'TEXT', 'é\0😀', true, null, new Date(0), new Date(8e15), new Timestamp({ t: 1, i: 2 })],
  ...[0, 4, 128].map((subtype) => new Binary(Buffer.alloc(16, 255), subtype)),
  ...[
    new ObjectId('ab'.repeat(12)),
    new DBRef('users', new ObjectId('cd'.repeat(12))),
    new MinKey(),
    new MaxKey(),
  ],
  ...[new BSONRegExp('^a b', 'isx'), new BSONSymbol('symbol'), new Code('1'), new Code('x', { x: 1 })],
  ...[
    [],
    [1, [2], { a: 3 }],
    {},
    new Map([
      ['z', 1],
      ['1', 2],
    ]),
    { type: 'Point', coordinates: [13.4, 52.5] },
  ],
];

export function drawCommand(
  random: Random,
  database: string,
  collation: Document = { locale: 'de', strength: 2 },
): { db: string; command: Document } {
  const { below, pick } = random;
  const [name, other, field, index] = [pick(collections), pick(collections), pick(fields), pick(indexes)];
  const [user, role, value] = [pick(users), pick(roles), pick(everyType)];
  const document = (): Map<string, unknown> =>
    new Map([
      ['_id', below(4) ? below(40) : pick(everyType)],
      ['at', new Date(1.7e12 + below(1e7))],
      ['n', below(99)],
      [pick(fields), pick(everyType)],
    ]);
  const q = pick([{ _id: below(40) }, { n: { $lt: below(30) } }, { a: { $type: 'number' } }]);
  const u = pick<Document>([
    ...['$set', '$push', '$addToSet', '$max', '$unset'].map((operator) => ({
      [operator]: { [field]: value },
    })),
    { $inc: { n: 1 } },
    { $rename: { a: 'b' } },
    [{ $set: { b: '$n' } }],
    { replaced: value },
  ]);
  const validator = pick([{ $jsonSchema: { required: ['n'] } }, { [field]: { $nin: [value] } }]);
  const view = { viewOn: other, pipeline: [{ $match: { [field]: value } }] };
  const key = pick<Document>([
    ...[1, -1, 'hashed', 'text', '2dsphere'].map((kind) => ({ [field]: kind })),
    { '$**': 1 },
    new Map([
      ['n', 1],
      [field, -1],
    ]),
  ]);
  // mongod accepts a text index with a TTL, and cannot build it again.
  const ttl = key[field] === 'text' ? {} : { expireAfterSeconds: ttlSeconds };
  const indexOptions = pick([
    {},
    { unique: true },
    { sparse: true },
    { hidden: true },
    { collation },
    ttl,
    { partialFilterExpression: { b: value } },
  ]);
  const options = pick([
    {},
    view,
    { validator },
    { collation },
    { capped: true, size: 65_536, max: 8 },
    { clusteredIndex: { key: { _id: 1 }, unique: true } },
    { timeseries: { timeField: 'at', metaField: 'a' } },
    { changeStreamPreAndPostImages: { enabled: true } },
  ]);
  const granted = { roles: [pick(['read', 'dbAdmin', ...roles])] };
  const privileges = [{ resource: { db: database, collection: name }, actions: [pick(['find', 'insert'])] }];

  const insert = { insert: name, documents: Array.from({ length: 1 + below(6) }, document), ordered: false };
  const writes = [
    { update: name, updates: [{ q, u, multi: true }] },
    { update: name, updates: [{ q: { _id: below(40) }, u, upsert: true }] },
    { findAndModify: name, query: q, update: u },
    { delete: name, deletes: [{ q, limit: below(2) }] },
    { aggregate: name, pipeline: [{ $match: q }, { $merge: other }], cursor: {} },
    {
      bulkWrite: 1,
      ops: [0, 1].map((insert) => ({ insert, document: document() })),
      nsInfo: [name, other].map((each) => ({ ns: `${database}.${each}` })),
    },
  ];
  const creations = [
    { create: name, ...options },
    // No collMod names a wildcard index: mongod 8.0 aborts when that gives it a TTL.
    { createIndexes: name, indexes: [{ key, name: '$**' in key ? 'wildcard' : index, ...indexOptions }] },
  ];
  // `cappedMax` is left out: it can crash mongod 8.0.
  const changes = [
    { drop: name },
    { dropIndexes: name, index: pick([index, '*']) },
    {
      collMod: name,
      ...pick([
        view,
        { validator, validationLevel: 'moderate' },
        { validationAction: 'warn' },
        { timeseries: { granularity: 'hours' } },
      ]),
    },
    {
      collMod: name,
      index: {
        name: index,
        ...pick([
          { hidden: below(2) === 0 },
          { expireAfterSeconds: ttlSeconds + 1 },
          { prepareUnique: true },
          { unique: true },
        ]),
      },
    },
    pick([
      { renameCollection: `${database}.${name}`, to: `${database}.${other}`, dropTarget: below(2) === 0 },
      { aggregate: name, pipeline: [{ $out: other }], cursor: {} },
      { convertToCapped: name, size: 65_536 },
      { cloneCollectionAsCapped: name, toCollection: other, size: 65_536 },
      { dropDatabase: 1 },
    ]),
  ];
  const grants = [
    { createUser: user, pwd: 'only for tests', mechanisms: ['SCRAM-SHA-256'], ...granted },
    { createRole: role, privileges, roles: [] },
    { [pick(['grantRolesToUser', 'revokeRolesFromUser', 'updateUser'])]: user, ...granted },
    { [pick(['grantRolesToRole', 'revokeRolesFromRole'])]: role, ...granted },
    { [pick(['grantPrivilegesToRole', 'revokePrivilegesFromRole', 'updateRole'])]: role, privileges },
    pick([{ dropUser: user }, { dropRole: role }]),
  ];
  const command = pick(pick<Document[]>([[insert], writes, creations, changes, grants]));
  return { db: 'renameCollection' in command || 'bulkWrite' in command ? 'admin' : database, command };
}

/** Extended JSON, with the fields in their stored order. */
function linesOf(raw: Uint8Array): string[] {
  const bytes = Buffer.from(raw);
  const parsed = BSON.deserialize(bytes, { promoteValues: false, bsonRegExp: true });
  return [...BSON.onDemand.parseToElements(bytes, 0)].map(([type, nameAt, nameLength, at, length]) => {
    const name = bytes.toString('utf8', nameAt, nameAt + nameLength);
    const isNested = type === BSON.BSONType.object || type === BSON.BSONType.array;
    const own = bytes.subarray(at, at + length);
    return `${name}:${isNested ? `${type}{${linesOf(own)}}` : BSON.EJSON.stringify(parsed[name] ?? own, { relaxed: false })}`;
  });
}

/** A sorted line for each collection, index, document, user and role. */
export async function dumpOf(client: MongoClient, database: string): Promise<string> {
  const db = client.db(database);
  const lines: string[] = [];
  for await (const raw of db.listCollections(
    {},
    { raw: true },
  ) as AsyncIterable<unknown> as AsyncIterable<Buffer>) {
    const { name, type, options } = BSON.deserialize(raw, { bsonRegExp: true }) as CollectionInfo;
    if (name.startsWith('system.')) continue;
    lines.push(`${name} ${type} ${linesOf(raw).find((line) => line.startsWith('options:'))}`);
    if (type === 'view') continue;
    for await (const index of db.collection(name).listIndexes({ raw: true }))
      lines.push(`${name} index ${linesOf(index).sort()}`);
    let place = 0;
    for await (const each of db.collection(name).find<Buffer>({}, { raw: true }))
      lines.push(
        `${name} document ${options?.['capped'] ? place++ : ''} ${type === 'timeseries' ? linesOf(each).sort() : linesOf(each)}`,
      );
  }
  const accounts = [
    ...(await db.command({ usersInfo: 1 }))['users'],
    ...(await db.command({ rolesInfo: 1, showPrivileges: true }))['roles'],
  ];
  for (const { user, role, roles: held, privileges = [] } of accounts)
    lines.push(
      `account ${user ?? role} ${[...held, ...privileges].map((each) => JSON.stringify(each)).sort()}`,
    );
  return lines.sort().join('\n');
}
