import { createInterface } from 'node:readline';
import { Redis } from 'ioredis';

const { SENTINEL: host = '', MASTER: name = '', PASSWORD: password = '' } = process.env;
const redis = new Redis({ sentinels: [{ host, port: 26_379 }], name, password, sentinelPassword: password });
redis.on('error', console.error);

for await (const record of createInterface(process.stdin))
  try {
    await redis.sadd('ioredis', record);
    console.log('records:', ...(await redis.smembers('ioredis')));
  } catch (error) {
    console.log(`error: ${error}`);
  }
