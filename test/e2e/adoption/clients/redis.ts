import { Redis } from 'ioredis';
import type { OpenClient } from './client.ts';

export const open: OpenClient = (login) => {
  const redis = new Redis(login).on('error', () => undefined);
  return { write: (key) => redis.sadd('writes', key), keys: () => redis.smembers('writes') };
};
