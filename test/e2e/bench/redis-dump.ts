import { Redis } from 'ioredis';

/** Dumps every key and its value, whatever the type. */
export async function dumpRedis(url: string): Promise<string> {
  const client = new Redis(url);
  try {
    const read: Record<string, (key: string) => Promise<unknown>> = {
      string: (key) => client.get(key),
      hash: (key) => client.hgetall(key),
      list: (key) => client.lrange(key, 0, -1),
      set: (key) => client.smembers(key),
      zset: (key) => client.zrange(key, '0', '-1'),
      stream: (key) => client.xrange(key, '-', '+'),
    };
    const keys = await client.keys('*');
    const values = keys.map(async (key) => [key, await read[await client.type(key)]?.(key)]);
    return JSON.stringify(await Promise.all(values));
  } finally {
    client.disconnect();
  }
}
