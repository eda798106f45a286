import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { AckPolicy, jetstream, jetstreamManager, RetentionPolicy, StorageType } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { backupDriver } from '../../libs/engines/nats/backup/index.ts';
import { contentsDriver } from '../../libs/engines/nats/contents.ts';
import { ports } from '../../libs/engines/nats/rules.ts';
import { checkKnown } from '../../libs/members/contents/known.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import {
  allBytes,
  assertEqual,
  countKnown,
  differences,
  inMemory,
  knownAround,
  numbers,
  routedTo,
} from './copying.ts';

async function serve(t: TestContext, host: string, port: number) {
  await scriptedMember(t, host).start(
    `exec nats-server -a ${host} -p ${port} -m ${ports.monitor} -js -sd /data`,
    [],
    {},
  );
  const client = await until('it serves', () =>
    connect({ servers: `${host}:${port}`, reconnect: false }).catch(() => undefined),
  );
  t.after(() => client.close());
  return { manager: await jetstreamManager(client), streams: jetstream(client) };
}

test('every kind of stream is restored and compared', async (t) => {
  const [from = '', to = ''] = loopbackHosts(2);
  const foreign = { foreign: { port: 4333, username: undefined }, signal: t.signal };
  const [old, fresh] = [await serve(t, from, 4333), await serve(t, to, ports.client)];
  const kinds = {
    plain: { description: 'é' },
    queue: { retention: RetentionPolicy.Workqueue },
    interest: { retention: RetentionPolicy.Interest },
    aging: { max_age: 86_400e9 },
    KV_bucket: { max_msgs_per_subject: 1, allow_rollup_hdrs: true, allow_direct: true },
    memory: { storage: StorageType.Memory },
  };
  const repeated = headers();
  for (const value of ['1', 'é']) repeated.append('Name', value);
  for (const [name, config] of Object.entries(kinds)) {
    await old.manager.streams.add({ name, subjects: [`${name}.>`], ...config });
    await old.manager.consumers.add(name, { durable_name: 'billing', ack_policy: AckPolicy.Explicit });
    await old.streams.publish(`${name}.large`, Buffer.alloc(1_000_000, allBytes), { headers: repeated });
    for (const n of numbers(99)) await old.streams.publish(`${name}.${n % 9}`, allBytes.subarray(0, n));
  }
  await old.manager.streams.add({ name: 'empty' });
  await old.manager.streams.add({ name: 'mirror', mirror: { name: 'aging' } });
  await until('it mirrors', async () => (await old.manager.streams.info('mirror')).state.messages === 100);

  await backupDriver.fill?.([to], await inMemory(await backupDriver.copy([from], foreign)), {
    signal: t.signal,
  });
  const dump = ({ manager }: typeof old, name: string) =>
    Promise.all(
      numbers(101).map(async (n) => {
        const { subject, data, timestamp, header } =
          (await manager.streams.getMessage(name, { seq: n + 1 })) ?? {};
        return [subject, data, timestamp, header?.values('Name')];
      }),
    );
  for (const name of ['mirror', ...Object.keys(kinds).slice(0, -1)])
    assert.deepEqual(await dump(fresh, name), await dump(old, name));

  const source = await contentsDriver.open([from], foreign);
  const copy = await contentsDriver.open(['localhost'], { route: routedTo(to), signal: t.signal });
  await assertEqual(source, copy);
  await fresh.streams.publish('KV_bucket.1', 'changed');
  await fresh.streams.publish('queue.1', 'extra');
  await fresh.manager.streams.deleteMessage('plain', 50);
  await fresh.manager.consumers.delete('aging', 'billing');
  await fresh.manager.streams.update('empty', { max_msg_size: 5 });
  assert.deepEqual(await differences(source, copy), [
    'consumer aging.billing is missing in the copy',
    'stream KV_bucket has other contents in the copy',
    'stream empty is different in the copy',
    'stream plain has at least 1 fewer in the copy',
    'stream queue has at least 1 more in the copy',
  ]);
});

test('a drill compares the messages of busy streams, until they expire', async (t) => {
  const [from = '', to = ''] = loopbackHosts(2);
  const access = { signal: t.signal };
  const [old, fresh] = [await serve(t, from, ports.client), await serve(t, to, ports.client)];
  const kinds = { aging: { max_age: 86_400e9 }, limited: { max_msgs: 30 }, plain: {} };
  for (const [name, config] of Object.entries({ ...kinds, quiet: kinds.aging })) {
    await old.manager.streams.add({ name, ...config });
    for (const n of numbers(30)) await old.streams.publish(name, String(n));
  }
  const write = () => Promise.all(Object.keys(kinds).map((name) => old.streams.publish(name, 'more')));
  const known = await knownAround(await contentsDriver.open([from], access), async () => {
    await write();
    await backupDriver.fill?.([to], await inMemory(await backupDriver.copy([from], access)), access);
    await write();
  });
  const busy = Object.keys(kinds).map((name) => `stream ${name}`);
  assert.deepEqual(
    [...busy, 'stream quiet'].map((name) => countKnown(known, name)),
    [30, 21, 30, 30],
  );
  const copy = await contentsDriver.open([to], access);
  const { differences, equal, unknown } = await checkKnown(known, copy);
  assert.deepEqual([differences, equal, unknown.sort()], [[], known.ranges.length, busy]);

  await fresh.manager.streams.deleteMessage('quiet', 1);
  await fresh.manager.streams.deleteMessage('plain', 30);
  const lost = ['plain', 'quiet'].map((name) => `stream ${name} has at least 1 fewer in the copy`);
  assert.deepEqual((await checkKnown(known, copy)).differences, lost);
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 86_400_000 });
  const late = await checkKnown(known, copy);
  assert.deepEqual([late.differences, late.unknown.at(-1)], [lost.slice(0, 1), 'stream quiet']);
});
