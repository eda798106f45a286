import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Cluster, Redis } from 'ioredis';
import { type Connect, connectRedis, type RedisNode } from '../../libs/engines/redis/client/client.ts';
import { redisError } from '../../libs/engines/redis/errors.ts';
import { atSource } from '../../libs/engines/redis/source/sessions.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { dataOf } from '../../libs/members/auth/password.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';
import { until } from '../support/wait.ts';

/** A Redis Cluster on real servers. */

/** The worker dies after this many slot migration commands. */
let commandsLeft = Number.POSITIVE_INFINITY;
const cutOff: Connect = (ip, options) => {
  const real = connectRedis(ip, options);
  const counted =
    <Words extends unknown[], Result>(command: (...words: Words) => Promise<Result>) =>
    (...words: Words) => {
      if (commandsLeft-- <= 0) throw redisError('REDIS_UNREACHABLE', 'the worker is gone');
      return command(...words);
    };
  const { openSlot, moveKeys, giveSlot } = real;
  const moves: Partial<RedisNode> = {
    openSlot: counted(openSlot),
    moveKeys: counted(moveKeys),
    giveSlot: counted(giveSlot),
  };
  return { ...real, ...moves };
};
/** Its clock is fast, so that a step moves few slots. */
const { kube, node, servers, act, specify, pass, passUntil, look } = await openRedisStand(cutOff, 20);
after(() => servers.stop());

/** Runs with a client of the cluster as it is now. */
async function withClient<Result>(run: (client: Cluster) => Promise<Result>): Promise<Result> {
  const client = new Cluster(node.running().map(({ ip }) => ({ host: ip, port: 6379 })));
  try {
    return await run(client);
  } finally {
    client.disconnect();
  }
}

const config = { maxmemory: '1gb', 'hash-max-listpack-entries': 64 };
const size = { shards: 3, replicas: 1 };
const keys = Array.from({ length: 3000 }, (_, index) => `key-${index}`);

const assertAllThere = () =>
  withClient(async (client) => {
    const values = await Promise.all(keys.map((each) => client.get(each)));
    assert.deepEqual(
      values.filter((value, index) => value !== keys[index]),
      [],
    );
  });

test('it bootstraps', async () => {
  specify(size);
  await passUntil(isHealthy);
  await withClient((client) => Promise.all(keys.map((each) => client.set(each, each))));
});

test('a slot migration resumes after an interruption at any command', async () => {
  const [from, to, third] = (await look()).filter(({ of }) => of === null);
  assert.ok(from && to && third);
  const slot = from.slots[0]?.[0] ?? 0;
  const ends = { from: { id: from.id, ip: from.ip }, to: [{ id: to.id, ip: to.ip }] };
  const move = (first: number) => act('moveSlots', { ...ends, slots: [[first, first]], others: [third.ip] });
  for (let commands = 0; commands < 7; commands++) {
    commandsLeft = commands;
    await move(slot + commands).catch(() => undefined);
    commandsLeft = Number.POSITIVE_INFINITY;
    await passUntil(isHealthy);
    assert.deepEqual(
      (await look()).flatMap(({ moving }) => moving),
      [],
      `after ${commands} commands`,
    );
  }
  await assertAllThere();
});

test("a key leaves its shard only once the receiver's replica has it", async (t) => {
  const all = await look();
  const [from, to, third] = all.filter(({ of }) => of === null);
  const replica = all.find(({ of }) => of === to?.id);
  assert.ok(from && to && third && replica);
  const [source, target, copy] = [from, to, replica].map(({ ip }) => new Redis({ host: ip, port: 6379 }));
  assert.ok(source && target && copy);
  t.after(() => [source, target, copy].map((each) => each.disconnect()));
  const key = (await source.randomkey()) ?? assert.fail();
  const slot = Number(await source.cluster('KEYSLOT', key));
  const counts = () =>
    Promise.all([source, target, copy].map((each) => each.cluster('COUNTKEYSINSLOT', slot)));
  // A key that has expired stays on the slot's list until Redis comes across it.
  await source.set(`{${key}}brief`, '', 'PX', 1);
  const ends = { from: { id: from.id, ip: from.ip }, to: [{ id: to.id, ip: to.ip }] };
  const move = () => act('moveSlots', { ...ends, slots: [[slot, slot]], others: [third.ip] });

  // A paused replica applies nothing, so it falls behind only with this migration.
  await copy.call('CLIENT', 'PAUSE', 60_000, 'WRITE');
  await move();
  const [kept = 0, ...moved] = await counts();
  assert.deepEqual([kept > 0, moved], [true, [0, 0]]);
  assert.equal(await source.set(key, key), 'OK');

  await copy.call('CLIENT', 'UNPAUSE');
  await until('the slot has moved', async () => Object(await move()).outcome === 'done');
  const [left, arrived = 0, replicated] = await counts();
  assert.deepEqual([left, arrived > 0, replicated], [0, true, arrived]);
  await passUntil(isHealthy);
  await assertAllThere();
});

test('it never becomes one primary with replicas', async () => {
  specify({ ...size, shards: 1 });
  const { blocked, steps } = await pass();
  assert.match(blocked?.action ?? '', /set spec.shards back to its previous value/);
  // The supporting objects are still reconciled.
  assert.deepEqual(
    steps.filter(({ step }) => step !== 'applyBinding'),
    [],
  );
  specify(size);
  await passUntil(isHealthy);
});

test('a changed setting is applied without a restart, and one that Redis rejects changes nothing', async () => {
  const uids = () => kube.kept(resourceTypes.pod).map(({ metadata }) => metadata.uid);
  const before = uids();
  specify({ ...size, config });
  await passUntil(isHealthy);
  const [any] = node.running();
  const client = new Redis({ host: any?.ip ?? '', port: 6379 });
  after(() => client.disconnect());
  assert.deepEqual(await client.config('GET', 'maxmemory'), ['maxmemory', String(2 ** 30)]);
  specify({ ...size, config: { maxmemory: '2gb', 'hash-max-listpack-entries': 'many' } });
  await assert.rejects(pass(), /hash-max-listpack-entries/);
  assert.deepEqual(await client.config('GET', 'maxmemory'), ['maxmemory', String(2 ** 30)]);
  specify({ ...size, config });
  await passUntil(isHealthy);
  assert.deepEqual(uids(), before);
});

test('a node at maxclients is busy, and not unreachable', async (t) => {
  const [{ ip } = assert.fail('no node runs')] = node.running();
  const own = new Redis({ host: ip });
  t.after(() => own.config('SET', 'maxclients', 10_000).finally(() => own.disconnect()));
  await own.config('SET', 'maxclients', 1);
  // The server closes the connection at once, which races with the client's handshake.
  for (let attempt = 0; attempt < 20; attempt++) {
    const { signal } = t;
    const member = connectRedis(ip, { timeoutMs: 30_000, signal, password: 'any' });
    await assert.rejects(member.look().finally(member.close), { code: 'REDIS_TOO_BUSY' });
    const source = { server: { host: ip, port: 6379, username: undefined, password: 'any', tls: undefined } };
    await assert.rejects(
      atSource(source, ({ call }) => call('PING')),
      { code: 'REDIS_TOO_BUSY' },
    );
  }
});

test('all nodes come back at new addresses at once, and find each other', async () => {
  for (const pod of kube.kept(resourceTypes.pod)) pod.metadata.deletionTimestamp = new Date().toISOString();
  await passUntil(isHealthy);
  await assertAllThere();
});

test('a fourth shard is added, then drained and removed with its replica', async () => {
  specify({ ...size, shards: 4, config });
  await passUntil(async () => {
    // A node that has just started does not respond yet.
    const nodes = await look().catch(() => []);
    return nodes.filter(({ of, slots }) => of === null && slots.length > 0).length === 4;
  });
  await passUntil(({ reason }) => reason === 'SlotsMoving');
  specify({ ...size, config });
  await passUntil(isHealthy);
  assert.equal(node.running().length, 6);
  await assertAllThere();
});

test('each shard gains a synced replica, which is then removed', async () => {
  specify({ ...size, replicas: 2, config });
  await passUntil(isHealthy);
  const replicas = (await look()).filter(({ of }) => of !== null);
  const perPrimary = [...Map.groupBy(replicas, ({ of }) => of).values()].map(({ length }) => length);
  assert.deepEqual(perPrimary, [2, 2, 2]);
  assert.ok(replicas.every(({ isLinked }) => isLinked));
  specify({ ...size, config });
  await passUntil(isHealthy);
  assert.equal(node.running().length, 6);
  await assertAllThere();
});

test('a password is generated and rotated while clients connect', async () => {
  const entries = (name: string) =>
    entriesOf(kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === name));
  const current = () => entries('example-password');
  /** The response to a new client with this password. */
  const greet = async (password: string | undefined) => {
    const client = new Redis({
      host: node.running()[0]?.ip ?? '',
      port: 6379,
      retryStrategy: () => null,
      ...(password !== undefined && { password }),
    });
    client.on('error', () => undefined);
    return client
      .ping()
      .catch(({ message }: Error) => message)
      .finally(() => client.disconnect());
  };
  specify({ ...size, config, password: {} });
  await passUntil(isHealthy);
  const { password: first = '' } = current();
  assert.match(first, /^[0-9a-f]{32}$/);
  assert.match(await greet(undefined), /NOAUTH/);

  const second = 'any "byte" \\ may $be in `it`';
  const metadata = { namespace: 'default', name: 'chosen' };
  kube.put(resourceTypes.secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata,
    data: dataOf({ password: second }),
  });
  specify({ ...size, config, password: { secret: 'chosen' } });
  await passUntil(async (plan) => {
    assert.equal(await greet(current()['password']), 'PONG');
    assert.equal(await greet(entries('example-app')['password']), 'PONG');
    return isHealthy(plan);
  });
  assert.deepEqual(current(), { password: second });
  assert.equal(entries('example-app')['password'], second);
  assert.match(await greet(first), /WRONGPASS/);

  const [killed] = node.running();
  node.kill(killed?.name ?? '');
  await passUntil(async (plan) => isHealthy(plan) && (await greet(second)) === 'PONG');
  assert.match(await greet(first), /WRONGPASS/);

  const secret = kube
    .kept(resourceTypes.secret)
    .find(({ metadata: { name } }) => name === 'example-password');
  assert.ok(secret);
  kube.remove(resourceTypes.secret, secret);
  const restoring = await pass();
  assert.equal(restoring.reason, 'PasswordRestored');
  assert.doesNotMatch(JSON.stringify(restoring.status), /NOAUTH|LoginRefused/);
  await passUntil(async (plan) => isHealthy(plan) && (await greet(second)) === 'PONG');

  for (const each of kube.kept(resourceTypes.secret))
    if (each.metadata.name.startsWith('example-password')) kube.remove(resourceTypes.secret, each);
  assert.match((await pass()).blocked?.action ?? '', /recreate it/);
  const again = { namespace: 'default', name: 'example-password' };
  kube.put(resourceTypes.secret, { ...secret, metadata: again });
  await passUntil(isHealthy);
});
