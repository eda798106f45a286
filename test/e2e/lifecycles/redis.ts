import { servers } from '../../../libs/engines/redis/local-programs.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

/** The Redis that tests begin with, and the one that they upgrade to. */
export const [older = '', newer = ''] = Object.keys(servers.releases);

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
  copy: { spec: { shards: 4, replicas: 0 }, members: 4 },
  upgrade: { spec: { version: newer }, version: newer },
  port: 6379,
  leader: 'primary',
};
