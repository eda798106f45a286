import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { Redis } from 'ioredis';
import { pairOf } from '../../libs/engines/redis/source/compare.ts';
import { compare } from '../../libs/members/contents/compare.ts';
import { startRedis } from '../support/servers.ts';
import { until } from '../support/wait.ts';

async function open(t: TestContext) {
  const server = await startRedis({
    arguments: ['--repl-diskless-sync-delay', '0', '--replica-read-only', 'no'],
  });
  const redis = new Redis(server.url, { commandTimeout: 30_000 });
  t.after(() => {
    redis.disconnect();
    return server.stop();
  });
  return { redis, address: { host: '127.0.0.1', port: server.port } };
}

test('every key of a paused source is compared, also if a database has only expired keys', async (t) => {
  const [source, member] = [await open(t), await open(t)];
  await source.redis.mset(Array.from({ length: 600 }, (_, index) => index));
  await source.redis.multi().hset('hash', 'a', 1).xadd('stream', '*', 'a', 1).pfadd('visitors', 'a').exec();
  await member.redis.replicaof(source.address.host, source.address.port);
  await until('it has synced', async () => (await member.redis.info()).includes('master_link_status:up'));
  await source.redis
    .multi()
    .select(1)
    .set('brief', 1, 'PX', 50)
    .call('CLIENT', 'PAUSE', 600_000, 'WRITE')
    .exec();
  await until('the key has expired', async () => (await source.redis.pttl('brief')) < 0);
  const pair = await pairOf(source.address, member.address, t.signal);
  const differences = async () =>
    (await compare({ ...pair, compared: new Map(), isAtRest: true, pace: async () => {} })).differences;
  assert.deepEqual(await differences(), []);
  await member.redis.hset('hash', 'a', 2);
  assert.deepEqual(await differences(), ['database 0 has other contents in the copy']);
});
