import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { after, test } from 'node:test';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { connectBus } from '../../libs/bus/bus.ts';
import type { ReadMessage } from '../../libs/bus/read.ts';
import type { StreamName } from '../../libs/bus/streams.ts';
import { type Decision, readDecision } from '../../libs/reconciler/decision.ts';
import { runFolder } from '../../services/cli/run-folder.ts';
import { type Link, linkTo } from '../faults/run/link.ts';
import { createTestLog } from '../support/log.ts';
import { natsOptionsOf, onPort } from '../support/logins.ts';
import { redisCommand } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';
import type { Stand } from './stand.ts';
import { clusterCount, createStorm } from './storm.ts';

/** Messages between Quorate's services are lost, delayed, duplicated, reordered or malformed. */

/** The first worker's link to NATS. */
let link: Link | undefined;
const openLink = ({ natsUrl }: Stand, port?: number) => {
  const { hostname, port: natsPort } = new URL(natsUrl);
  return linkTo({ host: hostname, port: Number(natsPort) }, port);
};
const stand = await openStand(async (started) => {
  link = await openLink(started);
  return { NATS_URL: onPort(started.natsUrl, link.port) };
});
const storm = await createStorm(stand);
after(async () => {
  await storm.close();
  await link?.close();
});

const workers = ['worker-1', 'worker-2'];

test('NATS loses unconsumed events', async () => {
  for (const name of workers) await stand.process(name).stop();
  const connection = await connect(natsOptionsOf(stand.natsUrl));
  const { streams } = await jetstreamManager(connection);
  const eventCount = async () => (await streams.info('EVENTS')).state.messages;
  const before = await eventCount();
  await storm.changeAll();
  await until('it has an event of each cluster', async () => (await eventCount()) >= before + clusterCount);
  await connection.close();
  await stand.crash('nats-server');
  await rm(runFolder(stand.dir).nats, { recursive: true });
  for (const name of ['nats-server', ...workers]) await stand.process(name).start();
  await storm.settled();
});

test('Redis loses waiting tasks', async () => {
  await until('tasks wait', async () => {
    await storm.changeAll();
    return (await stand.tasks.counts()).waiting > 0;
  });
  await redisCommand({ url: stand.redisUrl }, 'FLUSHALL');
  await storm.settled();
});

test('API watches end, expire, and deliver events twice or out of order', () =>
  storm.around(async () => {
    const watches = { verb: 'watch', allNamespaces: true };
    const gone = { endWatch: true, status: 410, times: 4 };
    for (const fault of [
      { watchEvents: 'doubled' },
      { watchEvents: 'reordered' },
      { endWatch: true },
      gone,
    ]) {
      await stand.setApiFaults([{ ...watches, ...fault }]);
      await storm.changes(10);
    }
    await stand.setApiFaults([]);
  }));

test('a record arrives after that of a later reconcile: the status reflects the later one', async () => {
  const name = 'overtaken';
  const key = `toy/default/${name}`;
  const ask = (value: string) => stand.kube.apply(toyType, toy('default', name, { value }));
  const tells = (value: string) =>
    until(`the status tells ${value}`, async () => {
      const found = await stand.kube.get(toyType, 'default', name);
      return (found?.['status'] as { value?: string } | undefined)?.value === value;
    });
  const recorded = (what: string, isMeant: (decision: Decision) => boolean) =>
    until(what, async () => {
      const records = await stored('decisions', `quorate.decisions.local.toy.default.${name}`);
      return records.some(({ payload }) => isMeant(readDecision(JSON.parse(payload))));
    });
  const [first, second] = [stand.process('worker-1'), stand.process('worker-2')];
  const observer = stand.process('observer');
  await ask('before');
  await tells('before');
  // No record is read until all are stored.
  observer.kill('SIGSTOP');
  await second.stop();
  await link?.close();
  await until(
    'the first worker has noticed',
    async () => (await stand.statusAt(first.name, '/readyz')) === 503,
  );
  await stand.tasks.wake(key, { eventId: 'late' });
  await until('it has had its pass', async () => {
    const { waiting, running } = await stand.tasks.counts();
    return waiting + running === 0;
  });
  first.kill('SIGSTOP');
  await second.start();
  await ask('after');
  await recorded('the later pass', ({ plan }) => plan?.status?.['value'] === 'after');
  link = await openLink(stand, link?.port);
  first.kill('SIGCONT');
  // The record matches the current status, so writing it would trigger no further reconcile.
  await recorded('the late pass', ({ wokenBy }) => wokenBy.includes('late'));
  observer.kill('SIGCONT');
  await tells('after');
});

async function stored(stream: StreamName, filter?: string): Promise<ReadMessage[]> {
  const { signal } = new AbortController();
  const bus = await connectBus({ url: stand.natsUrl, name: 'test', log: createTestLog(), signal });
  try {
    const messages: ReadMessage[] = [];
    for await (const message of bus.read({ stream, ...(filter && { filter }), signal }))
      messages.push(message);
    return messages;
  } finally {
    await bus.close();
  }
}

test('unreadable messages in NATS go to DEAD with the reason, and everything else continues', async () => {
  const event = 'quorate.events.local.toy.default.cluster-1.configmaps.cluster-1';
  const decision = 'quorate.decisions.local.toy.default.cluster-1';
  const poison: [subject: string, payload: string, reason: string][] = [
    [event, 'no json at all', 'not-json'],
    [event, '\u0000\u0001', 'not-json'],
    [event, '{"specversion":"1.0"}', 'not-an-event'],
    [event, '[]', 'not-an-event'],
    [event, 'x'.repeat(1_000_000), 'not-json'],
    ['quorate.events.local.short', '{}', 'unknown-subject'],
    [decision, 'no json at all', 'not-json'],
    [decision, '{"format":999}', 'refused'],
    [decision, `{"format":1,"id":"${'x'.repeat(1_000_000)}"}`, 'refused'],
    ['quorate.decisions.local.short', '{}', 'unknown-subject'],
  ];
  await storm.around(async () => {
    // Our own bus would refuse most of it.
    const nats = await connect(natsOptionsOf(stand.natsUrl));
    for (const [subject, payload] of poison) nats.publish(subject, payload);
    await nats.drain();
  });
  const dead = await until('all of it is in DEAD', async () => {
    const messages = await stored('dead');
    return messages.length >= poison.length && messages;
  });
  const summary = (subject: string | undefined, reason: string | undefined) => `${subject} ${reason}`;
  assert.deepEqual(
    dead.map(({ headers }) => summary(headers['Quorate-Subject'], headers['Quorate-Reason'])).sort(),
    poison.map(([subject, , reason]) => summary(subject, reason)).sort(),
  );
  const huge = dead.filter(({ headers }) => Number(headers['Quorate-Full-Bytes']) > 999_999);
  assert.equal(huge.length, 2, 'a huge one is cut, and says how long it was');
  assert.ok(huge.every(({ payload }) => payload.length <= 256 * 1024));
});
