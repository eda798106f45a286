import assert from 'node:assert/strict';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { Redis } from 'ioredis';
import { MongoClient } from 'mongodb';
import { openSession as openMysql, sessionWith } from '../../../libs/engines/mysql/client/session.ts';
import { sqlRunner } from '../../../libs/engines/postgres/client/connection.ts';
import { int, openSession, text, types } from '../../../libs/engines/zookeeper/client/session.ts';
import { patiently } from '../installation.ts';

/** Creates so many objects on a server. */
export type Fill = (
  count: number,
  host: string,
  passwords: Record<string, string | undefined>,
) => Promise<void>;

async function inBatches(
  count: number,
  size: number,
  create: (names: string[]) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < count; from += size)
    await create(Array.from({ length: Math.min(size, count - from) }, (_, index) => `n${from + index}`));
}

const { signal } = new AbortController();

const postgres = (host: string, password: string | undefined) =>
  sqlRunner(host, { timeoutMs: 600_000, signal, password });

export const postgresTables: Fill = (count, host, { members }) =>
  inBatches(count, 1000, (names) =>
    postgres(host, members)(
      names.map((name) => `CREATE TABLE public.${name} AS SELECT 1 AS id`).join(';'),
      'app',
    ),
  );

export const postgresDatabases: Fill = (count, host, { members }) =>
  inBatches(count, 1, ([name]) => postgres(host, members)(`CREATE DATABASE ${name}`));

/** Quorate creates them, from the spec. */
export const untilPostgresUsers: Fill = async (count, host, { members }) => {
  const roles = () => postgres(host, members)(`SELECT FROM pg_roles WHERE rolname ~ '^n[0-9]+$'`);
  await patiently('all users exist', async () => (await roles()).length === count);
};

export const mysqlTables: Fill = async (count, host, { members }) => {
  const session = await openMysql({ ...sessionWith({ host, password: members }), multipleStatements: true });
  await inBatches(count, 5, (names) =>
    session.query(
      `CREATE DATABASE ${names[0]}; ${names.map((name) => `CREATE TABLE ${names[0]}.${name} (id int PRIMARY KEY)`).join(';')}`,
    ),
  );
  session.destroy();
};

export const collections: Fill = async (count, host, { password = '' }) => {
  const client = new MongoClient(`mongodb://${host}`, {
    directConnection: true,
    auth: { username: 'app', password },
    authSource: 'app',
  });
  await inBatches(count, 4, (names) =>
    Promise.all(names.map((name) => client.db('app').collection(name).insertOne({}))),
  );
  await client.close();
};

export const streams: Fill = async (count, host) => {
  const client = await connect({ servers: host });
  const manager = await jetstreamManager(client, { timeout: 60_000 });
  await inBatches(count, 1, async ([name = '']) => {
    await manager.streams.add({ name });
    client.publish(name, name);
  });
  await client.drain();
};

export const redisKeys: Fill = async (count, host, { password }) => {
  const client = new Redis({ host, ...(password && { password }) });
  await inBatches(count, 5000, (names) => client.mset(names.flatMap((name) => [name, name])));
  client.disconnect();
};

export const etcdKeys: Fill = (count, host) =>
  inBatches(count, 125, async (names) => {
    const body = JSON.stringify({
      success: names.map((name) => ({ request_put: { key: btoa(name), value: btoa(name) } })),
    });
    const response = await fetch(`http://${host}:2379/v3/kv/txn`, { method: 'POST', body });
    assert.ok(response.ok, await response.text());
  });

const multi = 14;

export const znodes: Fill = async (count, host) => {
  const session = await openSession(host, 2181, signal);
  const everybody = [int(1), int(31), text('world'), text('anyone')];
  const header = (type: number) => [int(type), Buffer.of(Number(type < 0)), int(-1)];
  await inBatches(count, 1000, async ([parent, ...names]) => {
    const paths = [`/${parent}`, ...names.map((name) => `/${parent}/${name}`)];
    const creations = paths.flatMap((path) => [
      ...header(types.create),
      text(path),
      text(path),
      ...everybody,
      int(0),
    ]);
    const { body } = await session.request(multi, Buffer.concat([...creations, ...header(-1)]));
    assert.equal(body.readInt32BE(), types.create);
  });
  session.close();
};
