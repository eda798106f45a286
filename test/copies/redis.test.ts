import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { type TestContext, test } from 'node:test';
import { Cluster, Redis } from 'ioredis';
import { backupDriver } from '../../libs/engines/redis/backup/index.ts';
import { contentsDriver } from '../../libs/engines/redis/contents/index.ts';
import { pairOf } from '../../libs/engines/redis/source/compare.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { type Compared, compare } from '../../libs/members/contents/compare.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';
import { type ServerOptions, startRedis } from '../support/servers.ts';
import { scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { allBytes, assertEqual, assertNoticed, differences, numbers, routedTo, saveIn } from './copying.ts';

const host = '127.0.0.1';

async function serve(t: TestContext, options: ServerOptions) {
  const server = await startRedis(options);
  const redis = new Redis(server.url);
  t.after(() => {
    redis.disconnect();
    return server.stop();
  });
  return { redis, port: server.port };
}

const many = numbers(1000);

/** For each key, the command that writes it, the one that reads it, and one that changes its end. */
const values: Record<
  string,
  [write: [string, ...(string | number | Buffer)[]], read: string, change: string]
> = {
  string: [['SET', randomBytes(600_000)], 'GET', 'SETRANGE 599990 changed'],
  empty: [['SET', ''], 'GET', 'APPEND x'],
  bitmap: [['SETBIT', 9999, 1], 'GET', 'SETBIT 9998 1'],
  '{tag}hyperloglog': [['PFADD', ...many], 'GET', 'PFADD a b c'],
  '{}list': [['RPUSH', allBytes, ...many], 'LRANGE 0 -1', 'LSET -1 x'],
  set: [['SADD', ...many], 'SORT', 'SREM 999'],
  hash: [['HSET', ...numbers(2000)], `HMGET ${numbers(2000).join(' ')}`, 'HSET 1998 x'],
  zset: [['ZADD', '-inf', 'a', 'inf', 'b', 0.1, 'c', ...many], 'ZRANGE 0 -1 WITHSCORES', 'ZADD 1e300 b'],
  geo: [['GEOADD', 13.4, 52.5, 'a'], 'GEOPOS a', 'GEOADD 13.5 52.5 a'],
  stream: [['XADD', '1-1', 'a', allBytes], 'XRANGE - +', 'XACK readers 1-1'],
};

function run(client: Redis | Cluster, key: string, text: string): Promise<unknown> {
  const [command = '', ...args] = text.split(' ');
  return client.callBuffer(command.toLowerCase(), key, ...args);
}

test('every type is restored from three shards into one, and compared', async (t) => {
  const stand = await openRedisStand();
  t.after(() => stand.servers.stop());
  stand.specify({ shards: 3, replicas: 1, password: {} });
  await stand.passUntil(isHealthy);
  const nodes = await stand.look();
  const hosts = nodes.map(({ ip }) => ip);
  const access = { password: stand.password() ?? '', signal: t.signal };
  const old = new Cluster([{ host: hosts[0] ?? '' }], {
    redisOptions: { password: access.password },
    dnsLookup: (name, answer) => answer(null, nodes.find((node) => node.name === name)?.ip ?? name, 4),
  }).on('error', () => {});
  t.after(() => old.disconnect());
  for (const [key, [[command, ...args]]] of Object.entries(values))
    await old.call(command.toLowerCase(), key, ...args);
  await Promise.all(many.map((each) => old.xadd('stream', '*', 'n', each)));
  await old.xgroup('CREATE', 'stream', 'readers', 0);
  await old.xreadgroup('GROUP', 'readers', 'one', 'COUNT', 3, 'STREAMS', 'stream', '>');
  await Promise.all([old.set(allBytes, 1), old.set('cached', 1, 'EX', 9000), old.set('brief', 1, 'EX', 50)]);
  for (const primary of old.nodes('master'))
    await primary.function('LOAD', "#!lua name=own\nredis.register_function('one', function() return 1 end)");

  const { folder: dir } = scriptedMember(t, host);
  await saveIn(dir, await backupDriver.copy(hosts, access));
  await backupDriver.settle?.(dir);
  const { redis, port } = await serve(t, { dir, arguments: ['--appendonly', 'yes'] });
  for (const [key, [, read]] of Object.entries(values))
    assert.deepEqual(await run(redis, key, read), await run(old, key, read), key);
  assert.equal(await redis.pexpiretime('cached'), await old.pexpiretime('cached'));

  const source = await contentsDriver.open(hosts, access);
  const copy = await contentsDriver.open(['localhost'], { route: routedTo(host, port), signal: t.signal });
  await redis.del('brief');
  await assertEqual(source, copy);
  const sets = (await contentsDriver.replicaSets?.(hosts, access)) ?? [];
  assert.deepEqual(
    sets.map(({ length }) => length),
    [2, 2, 2],
  );
  for (const [primary = '', replica = ''] of sets)
    await assertEqual(
      await contentsDriver.open([primary], access),
      await contentsDriver.open([replica], access),
    );
  assert.deepEqual(
    [await source.holds?.('HGET hash "2"', undefined), await source.holds?.('EXISTS none', undefined)],
    [true, false],
  );
  assert.equal(await source.holds?.('ECHO 0', undefined), false);

  for (const [key, [, , change]] of Object.entries(values)) {
    const before = await redis.dumpBuffer(key);
    await run(redis, key, change);
    assert.deepEqual(await differences(source, copy), ['database 0 has other contents in the copy'], key);
    await redis.restore(key, 0, before, 'REPLACE');
  }
  await assertNoticed(source, copy, 'database 0', {
    change: () => redis.set(allBytes, 2),
    add: () => redis.set('extra', 1),
    remove: () => redis.del('extra', 'set'),
  });
  await redis.multi().function('FLUSH').set('cached', 2, 'KEEPTTL').select(3).set('a', 1).exec();
  assert.partialDeepStrictEqual(await differences(source, copy), [
    'database 0 (keys with a TTL) has other contents in the copy',
    'database 3 is only in the copy',
    'library own is missing in the copy',
  ]);
});

test('a source is compared while it takes writes, and little is left for the pause', async (t) => {
  const old = await serve(t, { arguments: ['--repl-diskless-sync-delay', '0'] });
  await old.redis.eval('for n = 1, 20000 do redis.call("SET", n, n) end', 0);
  const member = await serve(t, { arguments: ['--replicaof', host, String(old.port)] });
  const pair = await pairOf({ host, port: old.port }, { host, port: member.port }, t.signal);
  await until('it has synced', pair.catchUp);
  const compared: Compared = new Map();
  async function rangesRead(isAtRest: boolean): Promise<number> {
    let count = 0;
    const found = await compare({ ...pair, compared, isAtRest, pace: async () => void count++ });
    assert.deepEqual(found.differences, []);
    return count;
  }
  const writing = setInterval(() => void old.redis.incr('7'), 1);
  assert.ok((await rangesRead(false).finally(() => clearInterval(writing))) > 10);
  await old.redis.call('CLIENT', 'PAUSE', 600_000, 'WRITE');
  assert.ok((await rangesRead(true)) <= 1);
});

test('a new shard has the functions, and so has one that replaces a lost shard', async (t) => {
  const stand = await openRedisStand();
  t.after(() => stand.servers.stop());
  const cache = { replicas: 0, persistence: false };
  const onOwners = async (...words: [string, ...(string | Buffer)[]]): Promise<unknown[]> =>
    Promise.all(
      (await stand.look())
        .filter(({ slots }) => slots.length > 0)
        .map(({ ip }) => {
          const redis = new Redis({ host: ip });
          return redis.callBuffer(...words).finally(() => redis.disconnect());
        }),
    );
  async function assertCallable(): Promise<void> {
    await stand.passUntil(isHealthy, 600_000);
    assert.deepEqual(await onOwners('FCALL', 'one', '0'), Array(4).fill(Buffer.from([255])));
  }
  stand.specify({ ...cache, shards: 3 });
  await stand.passUntil(isHealthy);
  await onOwners(
    'FUNCTION',
    'LOAD',
    Buffer.from(
      "#!lua name=library_code\nredis.register_function('one', function() return '\xff' end)",
      'latin1',
    ),
  );
  stand.specify({ ...cache, shards: 4 });
  await assertCallable();
  Object.assign(stand.kube.kept(resourceTypes.pod)[0]?.metadata ?? {}, {
    deletionTimestamp: new Date().toISOString(),
  });
  await stand.passUntil((plan) => !isHealthy(plan));
  await assertCallable();
});
