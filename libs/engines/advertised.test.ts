import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MongodbMemberStatus } from './mongodb/facts.ts';
import { mongodbSpec } from './mongodb/resource.ts';
import { redisSpec } from './redis/resource.ts';
import { reconciled } from './testing/reconciled.ts';

/** `spec.externalAccess.advertise`, through whole reconciles. */

const externalAccess = { type: 'LoadBalancer', host: 'db.example' };
const advertising = (advertise: boolean | null): object => ({ externalAccess: { advertise } });

test('MongoDB advertises every member, also a new one, and restarts none for it', async () => {
  const cluster = await reconciled('mongodb', { tls: {}, externalAccess });
  async function advertised(): Promise<string[]> {
    const { members } = (await cluster.rest()).facts as { members: Record<string, MongodbMemberStatus> };
    const [report] = Object.values(members);
    return Object.values((report?.ok && report.value.set?.external) || {});
  }
  const uids = cluster.uids();
  assert.deepEqual(await advertised(), []);
  await cluster.edit(advertising(true));
  const named = (...numbers: number[]): string[] =>
    numbers.map((number) => `example-${number}.db.example:27017`);
  assert.deepEqual(await advertised(), named(1, 2, 3));
  await cluster.edit({ members: 4 });
  assert.deepEqual(await advertised(), named(1, 2, 3, 4));
  await cluster.edit(advertising(null));
  assert.deepEqual(await advertised(), []);
  assert.deepEqual(cluster.uids().slice(0, 3), uids);

  await cluster.edit({ externalAccess: { type: 'NodePort', advertise: true } });
  const ports = await advertised();
  assert.equal(new Set(ports.filter((address) => /^db\.example:\d+$/.test(address))).size, 4);
});

test('the nodes of a Redis Cluster announce their external names only on request', async () => {
  const cluster = await reconciled('redis', { tls: {}, password: {}, externalAccess });
  const announcing = (): string[] => cluster.having('.db.example"');
  assert.deepEqual(announcing(), []);
  await cluster.edit(advertising(true));
  await cluster.rest();
  assert.equal(announcing().length, cluster.pods().length);
  assert.deepEqual(cluster.having('"example-2.db.example"'), ['example-2']);
  await cluster.edit(advertising(null));
  await cluster.rest();
  assert.deepEqual(announcing(), []);
});

test('addresses that no driver could use are refused', () => {
  const spec = (more: object, others: object = {}): object => ({
    ...{ tls: {}, password: {}, ...others },
    externalAccess: { ...externalAccess, advertise: true, ...more },
  });
  for (const [schema, given, pattern] of [
    [mongodbSpec, spec({}, { tls: undefined }), /needs spec.tls/],
    [mongodbSpec, spec({ host: '192.0.2.1' }), /needs a DNS name/],
    [redisSpec, spec({ host: undefined }), /needs a DNS name/],
    [redisSpec, spec({ type: 'NodePort' }), /needs the type LoadBalancer/],
    [redisSpec, spec({}, { shards: 1 }), /is for a Redis Cluster/],
  ] as const)
    assert.match(schema.safeParse(given).error?.message ?? '', pattern);
});
