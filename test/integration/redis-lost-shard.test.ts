import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Cluster, Redis } from 'ioredis';
import { redisResource } from '../../libs/engines/redis/resource.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { acceptLossAnnotation } from '../../libs/reconciler/blocked.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';

/** Redis Cluster shards are permanently lost, on real servers, and the user accepts the loss. */

const { kube, node, servers, specify, pass, passUntil, look } = await openRedisStand();
after(() => servers.stop());

const keys = Array.from({ length: 3000 }, (_, index) => `key-${index}`);

/** Thousands of slots migrate, each with several round trips. That takes minutes on a busy machine. */
const movedWithinMs = 9 * 60_000;
const timeout = 10 * 60_000;

async function withClient<Result>(run: (client: Cluster) => Promise<Result>): Promise<Result> {
  const client = new Cluster(node.running().map(({ ip }) => ({ host: ip, port: 6379 })));
  try {
    return await run(client);
  } finally {
    client.disconnect();
  }
}

/** The keys that these nodes have. */
async function keysAt(ips: string[]): Promise<string[]> {
  const found = ips.map(async (host) => {
    const client = new Redis({ host, port: 6379 });
    return client.keys('*').finally(() => client.disconnect());
  });
  return (await Promise.all(found)).flat();
}

test('it bootstraps', async () => {
  specify({ shards: 3, replicas: 1 });
  await passUntil(isHealthy);
});

test("a slot that every node takes for another's is reported, and goes to the primary with its keys", async () => {
  await withClient((client) => client.set('{orphan}key', 'kept'));
  const primaries = (await look()).filter(({ of }) => of === null);
  const clients = primaries.map(({ ip }) => new Redis({ host: ip, port: 6379 }));
  const held = await Promise.all(clients.map((client) => client.keys('{orphan}*')));
  const owner = held.findIndex(({ length }) => length > 0);
  const slot = String(await clients[0]?.cluster('KEYSLOT', 'orphan'));
  const other = primaries.at(owner - 1)?.id ?? '';
  const disown = [
    ['cluster', 'DELSLOTS', slot],
    ['cluster', 'SETSLOT', slot, 'NODE', other],
  ];
  await clients[owner]?.multi(disown).exec();
  for (const client of clients) client.disconnect();

  const { reason, status } = await pass();
  assert.equal(reason, 'NodesDisagree');
  assert.equal(status?.conditions.find(({ type }) => type === 'Recovering')?.status, 'True');
  await passUntil(isHealthy);
  assert.equal(await withClient((client) => client.getdel('{orphan}key')), 'kept');
});

for (const count of [1, 2])
  test(`${count} of 3 shards lost: no slot is reassigned until the user accepts the loss, and then all are served`, {
    timeout,
  }, async () => {
    await withClient((client) => Promise.all(keys.map((each) => client.set(each, each))));
    const nodes = await look();
    const primaries = nodes.filter(({ of }) => of === null);
    const lost = primaries.slice(0, count);
    const kept = await keysAt(primaries.slice(count).map(({ ip }) => ip));
    const gone = nodes.filter(({ id, of }) => lost.some((each) => each.id === id || each.id === of));
    for (const object of [...kube.kept(resourceTypes.pod), ...kube.kept(resourceTypes.claim)])
      if (gone.some(({ name }) => name === object.metadata.name))
        object.metadata.deletionTimestamp = new Date().toISOString();

    await passUntil(({ blocked }) => blocked?.evidence.includes('errors for all keys') === true);
    const { blocked, steps } = await pass();
    assert.deepEqual(steps, []);
    for (const { name } of gone) assert.match(blocked?.evidence ?? '', RegExp(name));
    const annotations = { [acceptLossAnnotation]: blocked?.loss };
    await kube.patch(resourceTypeOf(redisResource), 'default', 'example', { metadata: { annotations } });

    await passUntil(isHealthy, movedWithinMs);
    assert.equal(node.running().length, 6);
    const values = await withClient((client) => Promise.all(keys.map((each) => client.get(each))));
    assert.ok(kept.length > 0);
    assert.deepEqual(values.filter((value) => value !== null).toSorted(), kept.toSorted());
  });
