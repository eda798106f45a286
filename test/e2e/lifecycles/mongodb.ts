import { MongoClient } from 'mongodb';
import { tlsOptions } from '../../../libs/engines/mongodb/client/client.ts';
import { servers } from '../../../libs/engines/mongodb/local-programs.ts';
import type { TrustedName } from '../../../libs/members/auth/credentials.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

const password = 'known to the test';
const secret = 'mongodb-life';

export const mongodbLifecycle: Lifecycle = {
  engine: 'mongodb',
  needs: [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: secret },
      stringData: { password },
    },
  ],
  spec: {
    version: older,
    members: 3,
    password: { secret },
    config: { storage: { wiredTiger: { engineConfig: { cacheSizeGB: 0.25 } } } },
    storage: { size: '1Gi' },
    pod: { env: canaryEnvironment },
  },
  members: 3,
  growth: { spec: { members: 4 }, members: 4, back: { members: 3 } },
  copy: { spec: { members: 2 }, members: 2 },
  upgrade: { spec: { version: newer }, version: newer },
  configChange: {
    config: { net: { compression: { compressors: 'zlib' } } },
    // Before the change, the server accepts both.
    async isIn(endpoint) {
      const client = clientOf(endpoint, { username: 'app', password }, { timeoutMs: 3000 });
      const hello = client.db('admin').command({ hello: 1, compression: ['snappy', 'zlib'] });
      return String((await hello.finally(() => client.close()))['compression']) === 'zlib';
    },
  },
  port: 27017,
  hasTls: true,
  connect: connectMember,
  leader: 'primary',
  async changeAs(endpoint, { name: username, password: own, database }) {
    const client = clientOf(endpoint, { username, password: own }, { timeoutMs: 3000 });
    try {
      await client.db(database).collection('kept').insertOne({});
    } finally {
      await client.close();
    }
  },
};

interface ClientOptions {
  timeoutMs: number;
  tls?: TrustedName | undefined;
}

const clientOf = (
  endpoint: string,
  auth: { username: string; password: string },
  { timeoutMs, tls }: ClientOptions,
) =>
  new MongoClient(`mongodb://${endpoint}`, {
    directConnection: true,
    auth,
    authSource: 'app',
    serverSelectionTimeoutMS: timeoutMs,
    connectTimeoutMS: timeoutMs,
    socketTimeoutMS: timeoutMs,
    retryWrites: false,
    readConcern: { level: 'majority' },
    ...tlsOptions(tls),
  });

/** Connects to one member, because the other names do not resolve here. Only the primary accepts writes. */
function connectMember(endpoint: string, coming: ClientOptions): Store {
  const client = clientOf(endpoint, { username: 'app', password }, coming);
  const kept = client.db('app').collection<{ _id: string; value: string }>('kept');
  return {
    async put(key, value) {
      await kept.insertOne({ _id: key, value });
    },
    async delete(key) {
      await kept.deleteOne({ _id: key });
    },
    async range(prefix) {
      // Only the current primary can acknowledge a write, and it has all earlier acknowledged writes.
      await client.db('app').collection('read').insertOne({});
      const found = await kept.find({ _id: { $regex: `^${prefix}` } }).toArray();
      return found.map(({ _id: key, value }) => ({ key, value }));
    },
    close: () => void client.close().catch(() => undefined),
  };
}
