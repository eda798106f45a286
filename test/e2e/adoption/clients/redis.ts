import { Redis } from 'ioredis';
import type { OpenClient } from './client.ts';

export const open: OpenClient = ({ masterName: name, ...login }) => {
  const { host, port, password = '' } = login;
  const options = name ? { sentinels: [{ host, port }], name, password, sentinelPassword: password } : login;
  const redis = new Redis(options).on('error', () => undefined);
  return { write: (key) => redis.sadd('writes', key), keys: () => redis.smembers('writes') };
};
