import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';
import { newer, older } from './redis.ts';
import { readKeys } from './redis-keys.ts';

/** Any program would do. This uses standalone Redis servers, each with its own data. */
export const appLifecycle: Lifecycle = {
  engine: 'app',
  spec: {
    members: 3,
    image: `docker.io/library/redis:${older}`,
    command: [
      ...['redis-server', '--port', '8080', '--bind', '0.0.0.0', '--protected-mode', 'no'],
      ...['--dir', '/data', '--appendonly', 'yes', '--appendfsync', 'always'],
      // Otherwise the output of redis-cli ends in an EOF marker that is not part of the data.
      ...['--repl-diskless-sync', 'no'],
    ],
    save: ['redis-cli', '-h', '$(MEMBER)', '-p', '8080', '--rdb', '-'],
    // Redis loads this file as its AOF, which may start with an RDB preamble.
    load: ['sh', '-c', 'cat >appendonly.aof'],
    ports: { client: 8080 },
    storage: { size: '1Gi' },
    pod: { env: canaryEnvironment },
    ready: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
  },
  members: 3,
  growth: { spec: { members: 4 }, members: 4, back: { members: 3 } },
  copy: { spec: { members: 4 }, members: 4 },
  upgrade: { spec: { image: `docker.io/library/redis:${newer}` }, version: newer },
  port: 8080,
  connect: connectServer,
  isEachAlone: true,
  also: {
    'it is created': (_, did) => assert.deepEqual(did('createPod'), ['app-0', 'app-1', 'app-2']),
    'spec.pod changes: a rolling update applies it': (_, did) =>
      assert.deepEqual(did('deletePod'), ['app-2', 'app-1', 'app-0']),
    'it scales in'({ seen }, did) {
      assert.deepEqual(did('deletePod'), ['app-3']);
      assert.ok(seen.watched.claims('app').some(({ metadata }) => metadata.name === 'app-3'));
    },
  },
};

function connectServer(endpoint: string, { timeoutMs }: { timeoutMs: number }): Store {
  const redis = new Redis(`redis://${endpoint}`, {
    lazyConnect: true,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
  });
  // Each call reports its own error.
  redis.on('error', () => undefined);
  return {
    put: (key, value) => redis.set(key, value),
    delete: (key) => redis.del(key),
    range: (prefix) => readKeys(redis, prefix),
    close: () => redis.disconnect(),
  };
}
