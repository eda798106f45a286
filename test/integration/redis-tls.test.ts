import assert from 'node:assert/strict';
import { isIP } from 'node:net';
import { after, test } from 'node:test';
import { Redis } from 'ioredis';
import { tlsOptions } from '../../libs/engines/redis/client/client.ts';
import { portFor } from '../../libs/engines/redis/ports.ts';
import { redisResource } from '../../libs/engines/redis/resource.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { memberHost, memberNumber } from '../../libs/members/names.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { parseMemberTls, tlsAnnotation } from '../../libs/members/state/tls.ts';
import { modeOf, onlyTls } from '../../libs/members/tls/modes.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';
import { until } from '../support/wait.ts';

/** Enables TLS, rotates the CA and disables TLS on a real Redis Cluster. */

const { kube, node, servers, specify, passUntil } = await openRedisStand();
after(() => servers.stop());

const size = { shards: 3, replicas: 0 };
const cluster = { namespace: 'default', name: 'example' };

const modes = (): number[] =>
  kube
    .kept(resourceTypes.pod)
    .map(({ metadata }) => modeOf(parseMemberTls(metadata.annotations?.[tlsAnnotation])));

const areAll = (mode: number) => modes().length === 3 && modes().every((each) => each === mode);

const secret = (name: string) =>
  entriesOf(kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === name));

/** Whether the binding tells applications to use TLS. */
const isTlsPublished = () => /^rediss:/.test(secret('example-app')['uri'] ?? '');

type Slots = [first: number, last: number, owner: [host: string | null, port: number]][];

/** All hosts and ports to which this member redirects such clients. Nothing if it does not accept them. */
async function sentTo(
  name: string,
  ip: string,
  isSecure: boolean,
  authority = secret('example-tls')['ca.crt'] ?? '',
): Promise<{ hosts: string[]; ports: number[] }> {
  const tls = {
    authority,
    name: memberHost(cluster, memberNumber('example', name) ?? 0),
  };
  const client = new Redis({
    host: ip,
    port: portFor(isSecure),
    lazyConnect: true,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    ...(isSecure && { tls: tlsOptions(tls) as object }),
  });
  client.on('error', () => undefined);
  try {
    const slots = (await client.cluster('SLOTS')) as unknown as Slots;
    return { hosts: slots.flatMap(([, , [host]]) => host ?? []), ports: slots.map(([, , [, port]]) => port) };
  } catch {
    return { hosts: [], ports: [] };
  } finally {
    client.disconnect();
  }
}

const allSentTo = (isSecure: boolean) =>
  Promise.all(node.running().map(({ name, ip }) => sentTo(name, ip, isSecure)));

/** Whether each member redirects such clients to all other members, on the right ports. */
const isServing = async (isSecure: boolean) =>
  (await allSentTo(isSecure)).every(
    ({ ports }) => ports.length === 3 && ports.every((port) => port === portFor(isSecure)),
  );

/** Reconciles until the predicate holds. Meanwhile redirects must use IPs, or names that any cluster DNS resolves. */
const migrateUntil = (isSo: () => boolean | Promise<boolean>) =>
  passUntil(async () => {
    const found = (await Promise.all([allSentTo(false), allSentTo(true)])).flat();
    const unknown = found
      .flatMap(({ hosts }) => hosts)
      .filter((host) => !isIP(host) && !host.endsWith('.svc'));
    assert.deepEqual(unknown, []);
    return isSo();
  });

/** Gossip converges within seconds, with no reconcile meanwhile. */
const hears = (what: string, isSo: () => Promise<boolean>) => until(what, isSo, 20_000);

/** Skips the client grace period. */
function skipGracePeriod(): void {
  for (let count = 0; count < 250; count++) node.tick();
}

test('redirects stay reachable while TLS is enabled', async () => {
  specify(size);
  await passUntil(isHealthy);
  specify({ ...size, tls: {} });
  await migrateUntil(() => areAll(2) && isTlsPublished());
  await hears(
    'all take both kinds of clients',
    async () => (await isServing(false)) && (await isServing(true)),
  );
  skipGracePeriod();
  await migrateUntil(() => areAll(onlyTls));
  await hears('all take clients with TLS', () => isServing(true));
});

test('the CA is replaced, and a client that has only the old one is then refused', async () => {
  const [resource = assert.fail()] = kube.kept(resourceTypeOf(redisResource));
  const before = secret('example-app')['ca.crt'];
  resource.metadata.annotations = { ...resource.metadata.annotations, 'quorate.io/rotate-ca': 'now' };
  await passUntil((plan) => {
    assert.ok(modes().every((mode) => mode === onlyTls));
    return isHealthy(plan);
  }, 240_000);
  await hears('all take clients with the new CA', () => isServing(true));
  for (const { name, ip } of node.running())
    assert.deepEqual((await sentTo(name, ip, true, before)).ports, []);
});

test('redirects stay reachable while TLS is disabled', async () => {
  specify(size);
  await migrateUntil(() => !isTlsPublished() && node.running().length === 3);
  await hears(
    'all take both kinds of clients',
    async () => (await isServing(false)) && (await isServing(true)),
  );
  skipGracePeriod();
  await migrateUntil(() => areAll(1));
  await hears('all take clients without TLS', () => isServing(false));
  await migrateUntil(() => areAll(0));
  await hears('all take clients without TLS', () => isServing(false));
});
