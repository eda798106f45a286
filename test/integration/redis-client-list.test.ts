import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { endClientSessions, ownClientName } from '../../libs/engines/redis/client/client-sessions.ts';
import { mebibyte } from '../../libs/reconciler/limits.ts';
import { withReadLimit } from '../../libs/reconciler/read-limit.ts';
import { startRedis } from '../support/servers.ts';

test("Redis: a client's long name cannot keep Quorate from ending the sessions", async (t) => {
  const server = await startRedis();
  t.after(() => server.stop());
  async function open(connectionName: string): Promise<Redis> {
    const redis = new Redis(server.url, {
      connectionName,
      retryStrategy: () => null,
      maxRetriesPerRequest: 0,
    });
    t.after(() => redis.disconnect());
    await redis.on('error', () => undefined).ping();
    return redis;
  }
  const [own, spared] = [await open(ownClientName), await open(ownClientName)];
  const end = () => withReadLimit({ maxBytes: mebibyte }, () => endClientSessions(own));
  await open('short');
  assert.equal(await end(), 1);
  assert.equal(await spared.ping(), 'PONG');

  const tenant = await open('x'.repeat(50 * mebibyte));
  await end();
  await assert.rejects(tenant.ping());
  await assert.rejects(spared.ping());
  assert.equal(await own.ping(), 'PONG');
});
