import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from 'ioredis';
import { servers } from '../../../libs/engines/redis/local-programs.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';
import { askServer, type ClientOptions, optionsFor, serverAt } from './redis-keys.ts';
import { changesPassword } from './redis-password.ts';

/** The Redis that tests begin with, and the one that they upgrade to. */
export const [older = '', newer = ''] = Object.keys(servers.releases);

/** The clients' password, once the cluster has one. */
let password: string | undefined;

/**
 * Redis acknowledges a write before replicating or syncing it, so a primary that dies may lose it. These clients opt in
 * to durability: `appendfsync always` covers restarts, and WAIT covers failovers.
 */
export const redisLifecycle: Lifecycle = {
  engine: 'redis',
  spec: {
    version: older,
    shards: 3,
    replicas: 1,
    storage: { size: '1Gi' },
    pod: { env: canaryEnvironment },
    config: { appendfsync: 'always' },
  },
  members: 6,
  growth: { spec: { shards: 4 }, members: 8, back: { shards: 3 } },
  copy: { spec: { shards: 4, replicas: 0 }, members: 4 },
  upgrade: { spec: { version: newer }, version: newer },
  configChange: {
    config: { 'maxmemory-policy': 'volatile-ttl' },
    async isIn(endpoint) {
      const report = await askServer(endpoint, { timeoutMs: 3000 }, 'INFO', 'memory');
      return String(report).includes('maxmemory_policy:volatile-ttl');
    },
  },
  port: 6379,
  hasTls: true,
  connect: (endpoint, coming) => connectCluster(endpoint, { ...coming, password }),
  connectAlone: (endpoint, coming) => connectCluster(endpoint, { ...coming, password, isAlone: true }),
  leader: 'primary',
  also: {
    ...sparesClients('handOver', 3),
    // Shards have been added and removed. Now do the same with replicas.
    async 'it scales in'({ patch, settles, servesAll }) {
      for (const replicas of [2, 1]) {
        await patch({ replicas });
        await settles(3 * (1 + replicas));
        await servesAll();
      }
    },
    'it is deleted by mistake and applied again: it has its data': (living) =>
      changesPassword(living, (reported) => {
        password = reported;
      }),
  },
};

/**
 * A config change restarts no member. In an upgrade, this many primaries switch over before they restart. A switchover
 * may be requested twice, and others spread the primaries over the nodes again.
 */
export function sparesClients(step: string, primaries: number): NonNullable<Lifecycle['also']> {
  return {
    'spec.config changes: every member applies it': (_living, did) => assert.deepEqual(did('deletePod'), []),
    'it is upgraded, one member after another': (_living, did) =>
      assert.equal(
        new Set(did(step, 'must restart')).size,
        primaries,
        `handed over to: ${did(step).join(', ')}`,
      ),
  };
}

function connectCluster(endpoint: string, coming: ClientOptions): Store {
  const { timeoutMs } = coming;
  const addresses = new Map<string, string>();
  const cluster = new Cluster([serverAt(endpoint, coming)], {
    lazyConnect: true,
    clusterRetryStrategy: () => null,
    redisOptions: optionsFor(coming),
    // TLS nodes redirect clients to hostnames that do not resolve here.
    natMap(node) {
      const [name = '', port] = node.split(':');
      const host = addresses.get(name);
      return host === undefined ? null : { host, port: Number(port) };
    },
  });
  const learned = namesAt(endpoint, coming, addresses);
  learned.catch(() => undefined);
  // Each call reports its own error.
  cluster.on('error', () => undefined);

  /** Resolves when a replica has all that this client has written to the shard of the key. */
  async function copied(key: string): Promise<void> {
    const [there, copies] =
      (await cluster
        .pipeline()
        .exists(key)
        .call('WAIT', 1, timeoutMs / 2)
        .exec()) ?? [];
    if (there?.[0] || copies?.[0] || !copies?.[1]) throw new Error(`no replica is known to have ${key}`);
  }

  /** ioredis may hang if no node is ready: its timeouts start only once it has found one. */
  const within = async <Result>(run: () => Promise<Result>): Promise<Result> => {
    const late = sleep(4 * timeoutMs, undefined, { ref: false }).then(() => {
      throw new Error('no node was found in time');
    });
    return Promise.race([learned.then(run), late]);
  };
  const write = async (key: string, run: () => Promise<unknown>) => {
    await run();
    if (!coming.isAlone) await copied(key);
  };
  async function read(prefix: string): Promise<{ key: string; value: string }[]> {
    if (cluster.status === 'wait') await cluster.connect();
    const found = await Promise.all(cluster.nodes('master').map((node) => node.keys(`${prefix}*`)));
    const keys = [...new Set(found.flat())].sort();
    const values = await Promise.all(keys.map((key) => cluster.get(key)));
    return keys.flatMap((key, index) => {
      const value = values[index];
      return value == null ? [] : [{ key, value }];
    });
  }

  return {
    put: (key, value) => within(() => write(key, () => cluster.set(key, value))),
    delete: (key) => within(() => write(key, () => cluster.del(key))),
    range: (prefix) => within(() => read(prefix)),
    close: () => cluster.disconnect(),
  };
}

/** Records each node's address under its announced hostname. DNS knows no other names, such as the pod's. */
async function namesAt(
  endpoint: string,
  coming: ClientOptions,
  addresses: Map<string, string>,
): Promise<void> {
  const nodes = String(await askServer(endpoint, coming, 'CLUSTER', 'NODES'));
  // `id ip:port@bus,name …`
  for (const [, ip = '', name = ''] of nodes.matchAll(/^\w+ (.+):\d+@\d+,(\S*) /gm))
    if (name.endsWith('.svc')) addresses.set(name, ip);
}
