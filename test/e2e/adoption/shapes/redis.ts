import type { Shape } from './shape.ts';

export const shapes: Shape[] = [
  {
    chart: 'redis-official',
    workload: 'deployment/cache',
    login: { host: 'cache', port: 7000, password: 'in an argument' },
    prints: [/is online/, /new Secret redis-official-new-login/, /maxmemory-policy: allkeys-lru/],
  },
  {
    chart: 'redis-bitnami',
    workload: 'statefulset/store-redis-master',
    login: { host: 'store-redis-master', port: 6379, password: 'in-a-file' },
    prints: [
      /scaled to zero.*statefulset\/store-redis-replicas/,
      /disabled flushall, flushdb/,
      /secretKey: redis-password/,
    ],
    isUndone: true,
  },
  {
    chart: 'redis-sentinel',
    workload: 'statefulset/queue-redis-node',
    login: { host: 'queue-redis', port: 26_379, password: 'for-both', masterName: 'queue' },
    prints: [/master name queue, and its password/, /masterName: queue/, /service\/queue-redis-headless/],
    failsOver: true,
    isUndone: true,
  },
];
