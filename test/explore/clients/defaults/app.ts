import type { StartClient } from './client.ts';
import { start as startRedis } from './redis.ts';

/** Its Redis servers do not know each other, so a subscriber would not hear a write. */
export const start: StartClient = (...given) => ({ write: startRedis(...given).write });
