import { setTimeout as sleep } from 'node:timers/promises';
import { type Document, MongoClient, type MongoClientOptions, MongoServerError } from 'mongodb';
import { drawCommand, dumpOf } from '../../workloads/mongodb.ts';
import type { Access, Binding, Driver } from '../driver.ts';
import { asAdmin, loginByHand, loginOf, passwordByHand } from './support/login.ts';
import { briefly, connector, ignore, longTimeoutMs, onClose, timeoutMs } from './support/scope.ts';
import { dotted, settingsWithout } from './support/settings.ts';

const duplicateKey = 11000;
const omitted = [
  /^setParameter\.(ok$|operationTime|\$|saslHostName)/,
  /^net\.bindIp$/,
  /password/i,
  // Its value at startup, which a resize outdates.
  /^replication\.oplogSizeMB$/,
  // In 7.0 it is 0 until the server derives it from its memory, for a time series.
  /^setParameter\.timeseriesIdleBucketExpiryMemoryUsageThreshold$/,
];

function open(binding: Binding, options: MongoClientOptions = {}): Promise<MongoClient> {
  const client = new MongoClient(binding['uri'] ?? '', {
    ...loginOf(binding).tls,
    connectTimeoutMS: timeoutMs,
    serverSelectionTimeoutMS: timeoutMs,
    ...options,
  });
  client.on('error', ignore);
  onClose(() => client.close());
  return client.connect();
}

function openAsAdmin(access: Access, target: 'member' | 'primary'): Promise<MongoClient> {
  const { host, port, tls } = loginOf(access.binding);
  const uri = `mongodb://${target === 'member' ? access.member : host}:${port}`;
  return open(
    { ...access.binding, uri },
    {
      auth: asAdmin('__system', access),
      authSource: 'local',
      authMechanism: 'SCRAM-SHA-256',
      tls: tls !== undefined,
      directConnection: target === 'member',
    },
  );
}

const on = (target: 'member' | 'primary', database: string, command: Document) => (access: Access) =>
  briefly(async () => {
    await (await openAsAdmin(access, target)).db(database).command(command);
  });

export const driver: Driver = {
  connect: connector(async (binding) => {
    // The write concern is left to the URI, which promises `w: majority`.
    const entries = (await open(binding)).db().collection<{ _id: string; value: string }>('explore');
    return {
      async prepare() {
        // Unlike `create` before 7.0, this accepts a collection that exists.
        await entries.createIndex({ _id: 1 });
      },
      async write({ key, value }) {
        try {
          await entries.insertOne({ _id: key, value });
          return { slot: key };
        } catch (error) {
          if (error instanceof MongoServerError && error.code === duplicateKey) return undefined;
          throw error;
        }
      },
      read: async (_id) => (await entries.findOne({ _id }))?.value,
      remove: (_id) => entries.deleteOne({ _id }),
      async readAll() {
        const cursor = entries.find(
          {},
          { readConcern: { level: 'linearizable' }, batchSize: 100_000, maxTimeMS: longTimeoutMs },
        );
        return Object.fromEntries((await cursor.toArray()).map(({ _id, value }) => [_id, value]));
      },
    };
  }),
  settings: (access) =>
    briefly(async () => {
      const admin = (await openAsAdmin(access, 'member')).db('admin');
      const { parsed } = await admin.command({ getCmdLineOpts: 1 });
      const setParameter = await admin.command({ getParameter: '*' });
      const { slowms } = await admin.command({ profile: -1 });
      return settingsWithout(omitted, [
        ...dotted({ ...parsed, setParameter }),
        ['operationProfiling.slowOpThresholdMs', slowms],
      ]);
    }),
  role: (access) =>
    briefly(async () => {
      const { ismaster } = await (await openAsAdmin(access, 'member')).db('admin').command({ isMaster: 1 });
      return { leads: ismaster };
    }),
  allowWrites: on('member', 'admin', { fsyncUnlock: 1 }),
  changeSchema: (access, random, count) =>
    briefly(async () => {
      const client = await openAsAdmin(access, 'primary');
      // Unlike the official images, the test images of 7.0 and 8.0 link different ICU versions. 8.0 would not start with 7.0's collations.
      const { version } = await client.db('admin').command({ buildInfo: 1 });
      const collation = String(version).startsWith('7.') ? { locale: 'simple' } : undefined;
      for (const { db, command } of Array.from({ length: count }, () =>
        drawCommand(random, 'workload', collation),
      )) {
        // By docs/engines/mongodb.md, a dump refuses a capped clustered collection.
        const name = command['convertToCapped'] ?? command['cloneCollectionAsCapped'];
        const isClustered = { name, 'options.clusteredIndex': { $exists: true } };
        if (name && (await client.db(db).listCollections(isClustered).hasNext())) continue;
        await client.db(db).command(command).catch(ignore);
      }
    }),
  dump: (access) => briefly(async () => dumpOf(await openAsAdmin(access, 'member'), 'workload')),
  async addLogins(access) {
    await on('primary', 'app', { dropUser: 'by_hand' })(access).catch(ignore);
    await on('primary', 'app', { createUser: 'by_hand', pwd: passwordByHand, roles: [] })(access);
    return [loginByHand];
  },
  async session(binding) {
    const database = (await open(binding)).db(binding['database']);
    return async (statement) => {
      const { writeErrors: [error] = [] } = await database.command({
        ...JSON.parse(statement),
        writeConcern: { w: 'majority' },
      });
      if (error) throw new Error(error.errmsg);
    };
  },
  changeUserPassword: on('primary', 'app', { updateUser: 'reports', pwd: passwordByHand }),
  byHand: {
    'change-setting': on('member', 'admin', { profile: 0, slowms: 137 }),
    'change-password': on('primary', 'app', { updateUser: 'app', pwd: passwordByHand }),
    'kill-connections': on('member', 'admin', { killAllSessions: [{ user: 'app', db: 'app' }] }),
    'step-down': on('primary', 'admin', { replSetStepDown: 20 }),
    'read-only': on('member', 'admin', { fsync: 1, lock: true }),
    /** Writes until an oplog of the smallest size has dropped all that it has now. */
    'roll-over-oplog': (access) =>
      briefly(async () => {
        const client = await openAsAdmin(access, 'primary');
        const note = (text: string) => client.db('admin').command({ appendOplogNote: 1, data: { text } });
        const { operationTime } = await note('');
        const oldest = () =>
          client
            .db('local')
            .collection('oplog.rs')
            .findOne({}, { projection: { ts: 1 } });
        const large = 'x'.repeat(10_000_000);
        for (let count = 0; count < 110; count++) await note(large);
        // Entries are dropped only after the next checkpoint, which comes once a minute.
        for (; operationTime.greaterThanOrEqual((await oldest())?.['ts']); await sleep(3000))
          await note(large);
      }, 180_000),
    compact: on('member', 'app', { compact: 'explore', force: true }),
  },
};
