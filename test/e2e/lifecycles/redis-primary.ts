import { Redis } from 'ioredis';
import type { Store } from '../../support/writer.ts';
import type { Lifecycle } from './lifecycle.ts';
import { newer, redisLifecycle } from './redis.ts';
import { type ClientOptions, optionsFor, readKeys, serverAt } from './redis-keys.ts';

/**
 * One primary with replicas, for clients without Redis Cluster support. As in cluster mode, WAIT makes writes durable.
 */
export const redisPrimaryLifecycle: Lifecycle = {
  ...redisLifecycle,
  spec: { ...redisLifecycle.spec, shards: 1, replicas: 1 },
  members: 2,
  services: () => 3,
  copy: { spec: { replicas: 0 }, members: 1 },
  upgrade: { spec: { version: newer }, version: newer },
};

/** For a source, whose clients are pointed by hand. */
export function connectServer(endpoint: string, coming: ClientOptions): Store {
  const { timeoutMs } = coming;
  const { host, port } = serverAt(endpoint, coming);
  const redis = new Redis({
    host,
    port,
    lazyConnect: true,
    retryStrategy: () => null,
    ...optionsFor(coming),
  });
  // Each call reports its own error.
  redis.on('error', () => undefined);

  /** Resolves when a replica has all that this client has written. */
  async function copied(): Promise<void> {
    if (!coming.isAlone && (await redis.wait(1, timeoutMs / 2)) === 0)
      throw new Error('no replica is known to have it');
  }

  return {
    async put(key, value) {
      await redis.set(key, value);
      await copied();
    },
    async delete(key) {
      await redis.del(key);
      await copied();
    },
    async range(prefix) {
      const [role] = (await redis.role()) as string[];
      if (role !== 'master') throw new Error(`${host} may lack what its primary has`);
      return readKeys(redis, prefix);
    },
    close: () => redis.disconnect(),
  };
}
