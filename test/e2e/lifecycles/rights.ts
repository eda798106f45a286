import { Cluster, Redis } from 'ioredis';
import { MongoClient } from 'mongodb';
import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import { openSession } from '../../../libs/engines/cassandra/client/session.ts';
import { cassandraLifecycle } from './cassandra.ts';
import type { Lifecycle } from './lifecycle.ts';
import { mongodbLifecycle } from './mongodb.ts';
import { mysqlLifecycle } from './mysql.ts';
import { postgresLifecycle } from './postgres.ts';
import { redisLifecycle } from './redis.ts';
import { redisPrimaryLifecycle } from './redis-primary.ts';
import type { RunningCluster } from './running-cluster.ts';

/** Clients that know only a binding Secret, for each engine whose users have rights on data. */

export type Binding = Record<string, string | undefined>;
export type Action = 'create' | 'read' | 'write';

interface Subject {
  lifecycle: Lifecycle;
  spec: object;
  members: number;
  /** The user that creates tables, if it is not the default one. */
  owner?: string;
  act(ip: string, binding: Binding, action: Action, table: string): Promise<unknown>;
  wrongPassword: RegExp;
  denied: RegExp;
}

const sqlOf = (action: Action, table: string): string =>
  ({
    create: `CREATE TABLE ${table} (id serial PRIMARY KEY, n int)`,
    read: `SELECT * FROM ${table}`,
    write: `INSERT INTO ${table} (n) VALUES (1)`,
  })[action];

const withShop = { members: 1, databases: [{ name: 'my_shop', owner: 'owner' }] };

const actOnRedis = (isCluster: boolean): Subject['act'] =>
  async function act(host, { username = '', password = '' }, action, table) {
    const login = { username, password, lazyConnect: true, retryStrategy: () => null };
    const first = new Redis({ host, ...login }).on('error', () => undefined);
    const refusal = new Promise<never>((_, reject) => first.once('error', reject));
    await Promise.race([first.connect().catch(() => refusal), refusal]);
    const client = isCluster ? new Cluster([{ host, port: 6379 }], { redisOptions: login }) : first;
    const key = `shop:${table}`;
    return (action === 'read' ? client.get(key) : client.set(key, 1)).finally(() => {
      first.disconnect();
      client.disconnect();
    });
  };

const ofRedis = { wrongPassword: /WRONGPASS/, denied: /NOPERM/ };

export const subjects: Record<string, Subject> = {
  postgres: {
    lifecycle: postgresLifecycle,
    spec: withShop,
    members: 1,
    owner: 'owner',
    wrongPassword: /password authentication failed/,
    denied: /permission denied/,
    async act(host, { username: user, password, database }, action, table) {
      const client = new Client({ host, user, password, database }).on('error', () => undefined);
      const schema = action === 'create' ? `CREATE SCHEMA ${table}; ` : '';
      return client
        .connect()
        .then(() => client.query(schema + sqlOf(action, `${table}.${table}`)))
        .finally(() => client.end());
    },
  },
  mysql: {
    lifecycle: mysqlLifecycle,
    spec: withShop,
    members: 1,
    owner: 'owner',
    wrongPassword: /Access denied.*using password/,
    denied: /command denied|Access denied.*to database/,
    async act(host, { username: user = '', password = '', database = 'my_shop' }, action, table) {
      const client = await createConnection({
        host,
        user,
        password,
        database,
        ssl: { rejectUnauthorized: false },
      });
      return client.query(sqlOf(action, table)).finally(() => client.end());
    },
  },
  mongodb: {
    lifecycle: mongodbLifecycle,
    spec: withShop,
    members: 1,
    owner: 'owner',
    wrongPassword: /Authentication failed/,
    denied: /not authorized/,
    async act(ip, { uri = '', password = '', database }, action, table) {
      const url = Object.assign(new URL(uri), { hostname: ip, password });
      const client = new MongoClient(String(url), { directConnection: true });
      const rows = client.db(database).collection(table);
      return (action === 'read' ? rows.findOne() : rows.insertOne({})).finally(() => client.close());
    },
  },
  cassandra: {
    lifecycle: cassandraLifecycle,
    spec: { members: 1, racks: undefined },
    members: 1,
    wrongPassword: /password are incorrect/,
    denied: /has no (SELECT|MODIFY) permission/,
    async act(ip, { username: name = '', password = '' }, action, table) {
      const { query, close } = await openSession(ip, 9042, {
        signal: AbortSignal.timeout(30_000),
        user: { name, password },
      });
      const statements = {
        create: [
          "CREATE KEYSPACE IF NOT EXISTS my_shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}",
          `CREATE TABLE my_shop.${table} (n int PRIMARY KEY)`,
        ],
        read: [sqlOf('read', `my_shop.${table}`)],
        write: [sqlOf('write', `my_shop.${table}`)],
      };
      try {
        for (const statement of statements[action]) await query(statement);
      } finally {
        close();
      }
    },
  },
  'redis-primary': {
    lifecycle: redisPrimaryLifecycle,
    spec: {},
    members: 2,
    act: actOnRedis(false),
    ...ofRedis,
  },
  'redis-cluster': {
    lifecycle: redisLifecycle,
    spec: { replicas: 0 },
    members: 3,
    act: actOnRedis(true),
    ...ofRedis,
  },
};

export const ipOf = (cluster: RunningCluster, member: string): string =>
  (cluster.pod(member)['status'] as { podIP: string }).podIP;
