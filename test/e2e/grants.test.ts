import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { Cluster, Redis } from 'ioredis';
import { MongoClient } from 'mongodb';
import { createConnection } from 'mysql2/promise';
import { Client } from 'pg';
import { openSession } from '../../libs/engines/cassandra/client/session.ts';
import { entriesOf } from '../../libs/members/auth/password.ts';
import { cassandraLifecycle } from './lifecycles/cassandra.ts';
import type { Lifecycle } from './lifecycles/lifecycle.ts';
import { mongodbLifecycle } from './lifecycles/mongodb.ts';
import { mysqlLifecycle } from './lifecycles/mysql.ts';
import { postgresLifecycle } from './lifecycles/postgres.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { redisPrimaryLifecycle } from './lifecycles/redis-primary.ts';
import { type RunningCluster, watchedCluster } from './lifecycles/running-cluster.ts';
import { openStage } from './stage.ts';

/** Users with rights on real servers. Clients know only their binding Secret. `LIFE=redis,mysql` chooses engines. */

const seen = await openStage();
const { stage } = seen;

type Binding = Record<string, string | undefined>;
type Action = 'create' | 'read' | 'write';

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

const subjects: Record<string, Subject> = {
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

const ipOf = (cluster: RunningCluster, member: string): string =>
  (cluster.pod(member)['status'] as { podIP: string }).podIP;

const putSecret = (name: string, password: string) =>
  stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { password } });

const chosen = process.env['LIFE']?.split(',');

describe('users with rights', { concurrency: 2 }, () => {
  for (const [name, subject] of Object.entries(subjects)) {
    const { lifecycle, spec, members, owner, wrongPassword, denied } = subject;
    if (chosen && !chosen.includes(lifecycle.engine)) continue;
    test(name, async (t) => {
      const cluster = watchedCluster(seen, name, lifecycle);
      t.after(cluster.remove);
      const isRedis = lifecycle.engine === 'redis';
      const secret = `${name}-users`;
      const usersWith = (levels: Record<string, string | null>) => [
        ...(owner ? [{ name: owner, secret }] : []),
        ...Object.entries(levels).map(([user, access]) => ({
          name: user,
          secret,
          ...(isRedis
            ? { access: access ?? 'read', keys: [access ? 'shop:*' : 'other'] }
            : access && { grants: [{ database: 'my_shop', access }] }),
        })),
      ];
      const bindingOf = async (user?: string): Promise<Binding> =>
        entriesOf(await stage.get('secret', user ? `${name}-${user}-binding` : `${name}-app`));
      const act = (binding: Binding, action: Action, table: string) =>
        subject.act(ipOf(cluster, cluster.leader()), binding, action, table);
      /** Waits for the action to succeed, or to fail in this way. */
      const ends = (binding: Binding, action: Action, table: string, refusal?: RegExp) =>
        cluster.until(`${binding['username']}: ${action} ${table}: ${refusal ?? 'accepted'}`, () =>
          act(binding, action, table).then(
            () => !refusal,
            (error: Error) => refusal?.test(error.message),
          ),
        );
      const published = (user?: string) =>
        cluster
          .until(`the binding of ${user}`, async () => (await bindingOf(user))['password'])
          .then(() => bindingOf(user));

      for (const needed of lifecycle.needs ?? []) await stage.apply(needed);
      await putSecret(secret, 'first-password');
      await cluster.apply({
        ...lifecycle.spec,
        ...(isRedis && { password: {} }),
        ...spec,
        users: usersWith({}),
      });
      await cluster.settles(members);
      const creator = await published(owner);
      await act(creator, 'create', 'earlier');

      await cluster.patch({ users: usersWith({ reader: 'read', writer: 'readWrite' }) });
      const [reader, writer] = [await published('reader'), await published('writer')];
      await act(creator, 'create', 'later');
      for (const table of ['earlier', 'later']) {
        await ends(reader, 'read', table);
        await assert.rejects(act(reader, 'write', table), denied);
        await ends(writer, 'write', table);
      }
      await assert.rejects(act({ ...reader, password: 'wrong' }, 'read', 'later'), wrongPassword);

      if (isRedis) {
        await cluster.patch({ paused: true });
        await cluster.until(
          'it is paused',
          () => seen.watched.decisions(name).at(-1)?.plan?.reason === 'Paused',
        );
        const [member, id] = [
          cluster.leader(),
          async () =>
            (await stage.kubectl('exec', cluster.leader(), '--', 'redis-cli', 'info', 'server')).match(
              /run_id:\w+/,
            )?.[0],
        ];
        const before = await id();
        await stage.kubectl('exec', member, '--', 'redis-cli', 'shutdown').catch(() => undefined);
        await cluster.until(
          'it has restarted',
          async () => ((await id().catch(() => before)) ?? before) !== before,
        );
        await ends(reader, 'read', 'later');
        await cluster.patch({ paused: false });
        await cluster.settles(members);
        await cluster.loses(`pod/${cluster.leader()}`);
        await cluster.settles(members);
        await ends(writer, 'write', 'later');
        await assert.rejects(act(reader, 'write', 'later'), denied);
      }

      await putSecret(secret, 'second-password');
      await cluster.patch({ users: usersWith({ reader: null, writer: 'read' }) });
      await cluster.until(
        'the binding has the new password',
        async () => (await bindingOf('writer'))['password'] === 'second-password',
      );
      const lowered = await bindingOf('writer');
      await ends(lowered, 'write', 'later', denied);
      await ends(lowered, 'read', 'later');
      await ends({ ...reader, password: 'second-password' }, 'read', 'later', denied);

      await cluster.patch({ users: usersWith({}) });
      await cluster.until(
        'the binding is emptied',
        async () => Object.keys(await bindingOf('writer')).length === 0,
      );
      await ends(
        lowered,
        'read',
        'later',
        RegExp(`${wrongPassword.source}|not permitted to log in|is locked`),
      );
      await cluster.settles(members);
    });
  }
});
