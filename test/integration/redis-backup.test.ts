import assert from 'node:assert/strict';
import { createWriteStream } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { after, test } from 'node:test';
import { Cluster, Redis } from 'ioredis';
import { backupDriver } from '../../libs/engines/redis/backup/index.ts';
import { shareOf } from '../../libs/members/backup/job.ts';
import type { Restore } from '../support/redis.ts';
import { isHealthy, openRedisStand, type RedisStand } from '../support/redis-stand.ts';

/** Backups of real servers, restored into the same or another number of shards. */

const { signal } = new AbortController();
const kept = await mkdtemp(join(tmpdir(), 'quorate-copies-'));
after(() => rm(kept, { recursive: true, force: true }));
const parts: string[] = [];

const restore: Restore = async (folder, share) => {
  if (backupDriver.hasBegun?.(folder)) return;
  await mkdir(join(folder, 'backup'), { recursive: true });
  for (const name of shareOf(parts, share)) await copyFile(join(kept, name), join(folder, 'backup', name));
  await backupDriver.settle?.(folder);
};

const keys = Array.from({ length: 3000 }, (_, index) => `key-${index}`);

/** A cluster client, and one for each primary. */
async function clientOf({ look, password }: RedisStand) {
  const nodes = await look();
  const options = password() === undefined ? {} : { password: password() ?? '' };
  const primaries = nodes
    .filter(({ of }) => of === null)
    .map(({ ip }) => new Redis({ host: ip, ...options }));
  const [first] = primaries;
  if (!first) throw new Error('there is no primary');
  const ipOf = (name: string) => nodes.find((node) => node.name === name)?.ip ?? name;
  const client = nodes.some(({ copy }) => copy)
    ? first
    : new Cluster([{ host: nodes[0]?.ip ?? '' }], {
        redisOptions: options,
        dnsLookup: (name, answer) => answer(null, ipOf(name), 4),
      });
  for (const each of [client, ...primaries]) {
    each.on('error', () => undefined);
    after(() => each.disconnect());
  }
  return { client, primaries };
}

const library = "#!lua name=own\nredis.register_function('one', function() return 1 end)";

test('each shard is backed up from a replica while clients write', async () => {
  const stand = await openRedisStand();
  after(() => stand.servers.stop());
  stand.specify({ shards: 3, replicas: 1, password: {} });
  await stand.passUntil(isHealthy);
  const { client, primaries } = await clientOf(stand);
  await Promise.all(keys.map((key) => client.set(key, key, 'EX', 10_000)));
  for (const primary of primaries) await primary.call('FUNCTION', 'LOAD', library);
  const hosts = (await stand.look()).map(({ ip }) => ip);
  const copy = await backupDriver.copy(hosts, { password: stand.password(), signal });
  for (const { name, open } of copy.parts) {
    await pipeline(open(), createWriteStream(join(kept, name)));
    parts.push(name);
  }
  assert.equal(parts.length, 3);
  const synced = await Promise.all(
    primaries.map(async (primary) => /sync_full:(\d+)/.exec(await primary.info('stats'))?.[1]),
  );
  assert.deepEqual(synced, ['1', '1', '1'], 'the primaries have copied to their replicas alone');

  const without = backupDriver.copy(hosts.slice(0, 1), { password: stand.password(), signal });
  await assert.rejects(without, /slots/, 'what is not whole is not copied');
  await stand.servers.stop();
});

for (const shards of [3, 4, 1])
  test(`the backup is restored into a new cluster: shards: ${shards}`, async () => {
    const stand = await openRedisStand(undefined, undefined, restore);
    after(() => stand.servers.stop());
    stand.specify({ shards, replicas: 1 });
    const hasShards = async () =>
      (await stand.look().catch(() => [])).filter(({ of }) => of === null).length === shards;
    await stand.passUntil(async (plan) => isHealthy(plan) && (await hasShards()));
    const { client, primaries } = await clientOf(stand);
    const found = await Promise.all(keys.map(async (key) => [await client.get(key), await client.ttl(key)]));
    const missing = keys.filter(
      (key, index) => found[index]?.[0] !== key || Number(found[index]?.[1]) < 9000,
    );
    assert.deepEqual(missing, []);
    assert.equal(await primaries[0]?.call('FCALL', 'one', 0), 1);
    await stand.servers.stop();
  });
