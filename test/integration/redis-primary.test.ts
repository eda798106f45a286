import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { ownClientName } from '../../libs/engines/redis/client/client-sessions.ts';
import { redisResource } from '../../libs/engines/redis/resource.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { labels, resourceTypes } from '../../libs/kube/object.ts';
import { stateAnnotation } from '../../libs/members/state/stored.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';
import { until } from '../support/wait.ts';

/** One primary with its replicas on real servers, without Redis Cluster. */

const { act, kube, node, servers, specify, pass, passUntil, look, password } = await openRedisStand();
after(() => servers.stop());

const size = { shards: 1, replicas: 2, password: {} };

const primary = async () => (await look()).find(({ of }) => of === null);
const found = () =>
  kube
    .kept(resourceTypes.pod)
    .filter(({ metadata }) => metadata.labels?.[labels.role] === 'primary')
    .map(({ metadata }) => metadata.name);

const connect = (ip: string) => {
  const client = new Redis({
    host: ip,
    port: 6379,
    password: password() ?? '',
    commandTimeout: 1000,
    retryStrategy: () => 50,
  });
  client.on('error', () => undefined);
  return client;
};

const isRefused = (error: unknown): boolean => /NOREPLICAS/.test(messageOf(error));

interface Written {
  /** Answered with OK. */
  answered: string[];
  /** Also acknowledged by a replica. */
  confirmed: string[];
}

interface Writers {
  /** Waits until a replica has acknowledged a write to this server. */
  confirms(name: string): Promise<unknown>;
  /** Stops the writers and returns their results. */
  stop(): Promise<Written>;
}

/** Clients write to every server, primary or not. */
function startWriters(): Writers {
  const written: Written = { answered: [], confirmed: [] };
  let isOver = false;
  const writers = node.running().map(async ({ name }) => {
    // The pod may have been recreated.
    const ipOf = () => node.running().find((each) => each.name === name)?.ip ?? '';
    let ip = ipOf();
    let client = connect(ip);
    for (let count = 0; !isOver; count++) {
      if (ip !== ipOf()) {
        client.disconnect();
        ip = ipOf();
        client = connect(ip);
      }
      const key = `${name}-${count}-${performance.now()}`;
      try {
        await client.set(key, key);
        written.answered.push(key);
        if ((await client.wait(1, 300)) > 0) written.confirmed.push(key);
      } catch {
        // A replica, or a primary with too few replicas, rejects the write.
      }
      await sleep(2);
    }
    client.disconnect();
  });
  const stop = async () => {
    isOver = true;
    await Promise.all(writers);
    return written;
  };
  // Also stop them if a test fails.
  after(stop);
  return {
    stop,
    confirms: (name) =>
      until(`a write to ${name} is confirmed`, () =>
        written.confirmed.some((key) => key.startsWith(`${name}-`)),
      ),
  };
}

async function missing(keys: string[]): Promise<string[]> {
  const client = connect((await primary())?.ip ?? '');
  const values = keys.length > 0 ? await client.mget(keys) : [];
  client.disconnect();
  return keys.filter((_, index) => values[index] === null);
}

test('one member is primary, the others replicate from it, and any client can use it', async () => {
  specify(size);
  await passUntil(isHealthy);
  const leader = await primary();
  assert.ok(leader);
  assert.deepEqual(found(), [leader.name]);
  const client = connect(leader.ip);
  after(() => client.disconnect());
  await client.select(3);
  const answers = await client.multi().set('one', 1).set('another', 2).mget('one', 'another').exec();
  assert.deepEqual(answers?.at(-1)?.[1], ['1', '2']);
  assert.equal(await client.wait(2, 5000), 2);
});

test('it never becomes a Redis Cluster', async () => {
  specify({ ...size, shards: 3 });
  await passUntil(({ blocked }) => /set spec.shards back to 1/.test(blocked?.action ?? ''));
  assert.equal(node.running().length, 3);
  specify(size);
  await passUntil(isHealthy);
});

test("a replica ends the sessions of clients, but not Quorate's or its link, and a primary ends none", async (t) => {
  for (const { name, ip, of } of await look()) {
    const [client, own] = [connect(ip), connect(ip)];
    for (const each of [client, own]) t.after(() => each.disconnect());
    await own.client('SETNAME', ownClientName);
    const spared = async () => [
      await own.client('ID'),
      String(await own.client('LIST', 'TYPE', 'MASTER')).split(' ')[0],
    ];
    const [id, before] = [await client.client('ID'), await spared()];
    const { uid } = (await kube.get(resourceTypes.pod, 'default', name))?.metadata ?? {};
    await act('endSessions', { name, uid, ip, departure: { role: 'primary', atMs: 0 }, isLast: true });
    assert.equal((await client.client('ID')) === id, of === null);
    assert.deepEqual(await spared(), before);
  }
});

test('a switchover to a replica that does not catch up ends no session, and writes go on', async (t) => {
  const [leader, replica] = [await primary(), (await look()).find(({ of }) => of !== null)];
  assert.ok(leader && replica);
  const [client, lagging] = [connect(leader.ip), connect(replica.ip)];
  for (const each of [client, lagging]) t.after(() => each.disconnect());
  await lagging.client('PAUSE', 60_000, 'WRITE');
  await client.set('late', 1);
  const id = await client.client('ID');
  assert.partialDeepStrictEqual(await act('letLead', { ...leader, to: replica }), { outcome: 'moved' });
  await lagging.client('UNPAUSE');
  assert.deepEqual([await client.set('late', 2), await client.client('ID')], ['OK', id]);
  await passUntil(isHealthy);
});

test('a primary that reaches neither a replica nor Quorate ends its sessions', async (t) => {
  await passUntil(isHealthy);
  const { ip = '' } = (await primary()) ?? {};
  const replicas = (await look()).filter(({ of }) => of !== null);
  const client = connect(ip);
  t.after(() => client.disconnect());
  const session = await client.client('ID');
  for (const { name } of replicas) servers.signal(name, 'SIGSTOP');
  const isEnded = async () => (await client.client('ID').catch(() => undefined)) !== session;
  await until('the session is ended', isEnded, 60_000).finally(() => {
    for (const { name } of replicas) servers.signal(name, 'SIGCONT');
  });
  await passUntil(isHealthy);
  assert.equal((await primary())?.ip, ip);
});

test('a frozen primary is failed over and rejoins as a replica: no replicated write is lost', async () => {
  const before = await primary();
  assert.ok(before);
  const { confirms, stop } = startWriters();
  await confirms(before.name);
  servers.signal(before.name, 'SIGSTOP');
  await passUntil(() => found().length === 1 && found()[0] !== before.name);
  await sleep(300);
  servers.signal(before.name, 'SIGCONT');
  await passUntil(isHealthy);
  const candidate = await primary();
  assert.deepEqual([candidate?.name], found());
  assert.notEqual(candidate?.name, before.name);
  await confirms(candidate?.name ?? '');
  const { confirmed } = await stop();
  assert.deepEqual(await missing(confirmed), []);
});

test('a killed primary is failed over, but not when stale stored state is restored', async () => {
  const before = await primary();
  const notes = () => kube.kept(resourceTypeOf(redisResource))[0]?.metadata.annotations ?? {};
  const earlier = notes()[stateAnnotation] ?? '';
  const { confirms, stop } = startWriters();
  await confirms(before?.name ?? '');
  node.kill(before?.name ?? '');
  await passUntil(async (plan) => isHealthy(plan) && (await primary())?.name !== before?.name);
  const target = await primary();
  notes()[stateAnnotation] = earlier;
  node.kill(before?.name ?? '');
  await passUntil(isHealthy);
  assert.equal((await primary())?.name, target?.name);
  const { confirmed } = await stop();
  assert.deepEqual(await missing(confirmed), []);
});

test('a changed setting restarts all members, with a switchover: no acknowledged write is lost', async () => {
  const before = await primary();
  const { stop } = startWriters();
  specify({ ...size, config: { 'tcp-backlog': 128 } });
  await passUntil(isHealthy);
  const { answered } = await stop();
  assert.notEqual((await primary())?.name, before?.name);
  assert.ok(answered.length > 100);
  assert.deepEqual(await missing(answered), []);
});

test('writes continue while the only replica is down, and it is not promoted until it has caught up', async () => {
  const config = { 'tcp-backlog': 128 };
  specify({ ...size, replicas: 1, config });
  await passUntil(isHealthy);
  const leader = await primary();
  const replica = (await look()).find(({ of }) => of !== null);
  assert.ok(leader && replica);
  const client = connect(leader.ip);
  after(() => client.disconnect());
  servers.signal(replica.name, 'SIGSTOP');
  await passUntil(({ reason }) => reason === 'PrimaryAlone');
  assert.equal(await client.set('alone', 'yes'), 'OK');
  servers.signal(replica.name, 'SIGCONT');
  node.kill(replica.name);
  await passUntil(isHealthy);
  assert.equal((await primary())?.name, leader.name);
  await until('it copies again', async () => (await client.wait(1, 1000)) === 1);
});

test('while Quorate is down, writes resume after the only replica restarts', async () => {
  const leader = await primary();
  const replica = (await look()).find(({ of }) => of !== null);
  assert.ok(leader && replica);
  const client = connect(leader.ip);
  after(() => client.disconnect());
  servers.signal(replica.name, 'SIGKILL');
  await until('writes are refused', () => client.set('away', 'no').then(() => false, isRefused));
  node.kill(replica.name);
  node.tick();
  await until('writes go on', () =>
    client.set('away', 'yes').then(
      () => true,
      () => false,
    ),
  );
  await passUntil(isHealthy);
  assert.equal((await primary())?.name, leader.name);
  await until('it copies again', async () => (await client.wait(1, 1000)) === 1);
});

test('a replica that may lack writes is promoted only on request', async () => {
  const leader = await primary();
  const replica = (await look()).find(({ of }) => of !== null);
  assert.ok(leader && replica);
  servers.signal(replica.name, 'SIGSTOP');
  await passUntil(({ reason }) => reason === 'PrimaryAlone');
  for (const type of [resourceTypes.pod, resourceTypes.claim])
    for (const { metadata } of kube.kept(type))
      if (metadata.name === leader.name) metadata.deletionTimestamp = new Date().toISOString();
  servers.signal(replica.name, 'SIGCONT');
  await passUntil(({ blocked }) => blocked !== undefined);
  const { blocked, steps } = await pass();
  assert.match(blocked?.action ?? '', /kubectl -n \S+ label pod \S+-\d quorate.io\/role=primary/);
  assert.deepEqual(steps, []);
  const pod = kube.kept(resourceTypes.pod).find(({ metadata }) => metadata.name === replica.name);
  Object.assign(pod?.metadata.labels ?? {}, { [labels.role]: 'primary' });
  await passUntil(isHealthy);
  assert.deepEqual([(await primary())?.name], [replica.name]);
});
