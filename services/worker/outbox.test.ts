import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type Decision, readDecision } from '../../libs/reconciler/decision.ts';
import { createTestLog } from '../../test/support/log.ts';
import { until } from '../../test/support/wait.ts';
import { type Outbox, openOutbox } from './outbox.ts';

const key = { engine: 'etcd', namespace: 'default', name: 'a' };
const reconcile = (id: string, seen: number, name = 'a'): Decision =>
  readDecision({
    format: 1,
    id,
    kube: 'local',
    key: `etcd/default/${name}`,
    engine: { name: 'etcd', version: 2 },
    worker: 'w',
    wokenBy: [],
    traceId: 't',
    time: '2026-01-01T00:00:00.000Z',
    nowMs: 1,
    spec: {},
    facts: { seen },
    steps: [],
    durationMs: { observe: 1, plan: 1, act: 1 },
  });

const held = new AbortController().signal;

/** Sends without waiting for the result. */
const send = (outbox: Outbox, decision: Decision, name = 'a') =>
  void outbox.send({ ...key, name }, decision, held);

/** A bus that stores what it is sent while it is there. */
function bus() {
  const stored: string[] = [];
  const restored: (() => void)[] = [];
  const state = { isThere: true };
  const check = () => {
    if (!state.isThere) throw new QuorateError('BUS_UNREACHABLE', 'away');
  };
  return {
    stored,
    state,
    restore: () => {
      for (const listener of restored) listener();
    },
    onRestored(listener: () => void) {
      restored.push(listener);
      return () => {};
    },
    async publishDecision(_kube: string, _key: object, id: string) {
      check();
      stored.push(id);
      return 'stored' as const;
    },
  };
}

test('records are buffered in order while NATS is down', async () => {
  const nats = bus();
  const outbox = openOutbox(nats, async () => {}, createTestLog());
  nats.state.isThere = false;
  for (const decision of [
    reconcile('one', 1),
    reconcile('the same', 1),
    reconcile('two', 2),
    reconcile('three', 1),
  ])
    send(outbox, decision);
  nats.state.isThere = true;
  await until('all is stored', () => nats.stored.length === 3);
  assert.deepEqual(nats.stored, ['one', 'two', 'three']);
  await outbox.close();
});

test('a record that is too large is stored without spec and facts, and refused only if that is too large as well', async () => {
  const stored: Decision[] = [];
  const publishDecision = async (_kube: string, _key: object, _id: string, record: object) => {
    if (JSON.stringify(record).length > 1000) throw new QuorateError('BUS_TOO_LARGE', 'over 1000 bytes');
    stored.push(readDecision(record));
    return 'stored' as const;
  };
  const outbox = openOutbox({ ...bus(), publishDecision }, async () => {}, createTestLog());
  const long = 'x'.repeat(1000);
  const plan = { reason: 'Well', message: 'all serve', steps: [], status: { conditions: [] } };
  assert.equal(await outbox.send(key, { ...reconcile('long facts', 1), facts: { long }, plan }, held), true);
  assert.equal(
    await outbox.send(key, { ...reconcile('long plan', 2), plan: { ...plan, message: long } }, held),
    true,
  );
  assert.deepEqual(stored, [
    { ...reconcile('long facts', 1), sequence: 1, spec: null, facts: null, cut: true, plan },
  ]);
  await outbox.close();
});

test('after the streams were lost, a repeated reconcile is recorded again', async () => {
  const nats = bus();
  const outbox = openOutbox(nats, async () => {}, createTestLog());
  send(outbox, reconcile('one', 1));
  send(outbox, reconcile('two', 1));
  nats.restore();
  send(outbox, reconcile('three', 1));
  await until('all is stored', () => nats.stored.length === 2);
  assert.deepEqual(nats.stored, ['one', 'three']);
  await outbox.close();
});

test('clusters are sent concurrently, with one record in flight each', async () => {
  const nats = bus();
  const sent: string[] = [];
  const { promise: answered, resolve: answer } = Promise.withResolvers<void>();
  const publishDecision = async (_kube: string, _key: object, id: string) => {
    sent.push(id);
    await answered;
    return 'stored' as const;
  };
  const outbox = openOutbox({ ...nats, publishDecision }, async () => {}, createTestLog());
  send(outbox, reconcile('a one', 1));
  send(outbox, reconcile('a two', 2));
  send(outbox, reconcile('b one', 1, 'b'), 'b');
  await until('records are on their way', () => sent.length > 0);
  assert.deepEqual(sent, ['a one', 'b one']);
  answer();
  await until('all is sent', () => sent.length === 3);
  assert.equal(sent[2], 'a two');
  await outbox.close();
});

test('a reconcile learns whether its record was stored in time, and a late record triggers another', async () => {
  const nats = bus();
  /** What was stored at each requeue. */
  const triggered = new Map<string, string[]>();
  const wake = async (each: string) => void triggered.set(each, [...nats.stored]);
  const outbox = openOutbox(nats, wake, createTestLog());
  assert.equal(await outbox.send(key, reconcile('one', 1), held), true);
  nats.state.isThere = false;
  assert.equal(await outbox.send(key, reconcile('two', 2), held), false);
  // While it waits, the same found again is no better known; nor what is found of other clusters.
  assert.equal(await outbox.send(key, reconcile('three', 2), held), false);
  assert.equal(await outbox.send({ ...key, name: 'b' }, reconcile('b one', 1, 'b'), held), false);
  assert.equal(triggered.size, 0);
  nats.state.isThere = true;
  await until('both clusters are woken', () => triggered.size === 2);
  assert.ok(triggered.get('etcd/default/a')?.includes('two'));
  assert.ok(triggered.get('etcd/default/b')?.includes('b one'));
  assert.ok(!nats.stored.includes('three'));
  assert.equal(await outbox.send(key, reconcile('four', 2), held), true);
  await outbox.close();
});

test('a record is late if NATS is slow, or the lock is lost', async (t) => {
  const nats = bus();
  const { promise: answered, resolve: answer } = Promise.withResolvers<void>();
  const publishDecision: typeof nats.publishDecision = async (...record) => {
    await answered;
    return nats.publishDecision(...record);
  };
  const triggered: string[] = [];
  const wake = async (each: string) => void triggered.push(each);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const outbox = openOutbox({ ...nats, publishDecision }, wake, createTestLog());
  const silent = outbox.send(key, reconcile('one', 1), held);
  t.mock.timers.tick(5000);
  assert.equal(await silent, false);
  const stop = new AbortController();
  const lost = outbox.send({ ...key, name: 'b' }, reconcile('b one', 1, 'b'), stop.signal);
  stop.abort();
  assert.equal(await lost, false);
  assert.deepEqual(triggered, []);
  t.mock.timers.reset();
  answer();
  await until('both clusters are woken', () => triggered.length === 2);
  assert.deepEqual(nats.stored, ['one', 'b one']);
  await outbox.close();
});

test('a rejected record does not block the others', async () => {
  const nats = bus();
  let isTaken = false;
  const publishDecision: typeof nats.publishDecision = async (...record) => {
    if (record[2] === 'stuck' && !isTaken) throw new QuorateError('BUS_UNREACHABLE', 'this one not');
    return nats.publishDecision(...record);
  };
  const triggered: string[] = [];
  const wake = async (each: string) => void triggered.push(each);
  const outbox = openOutbox({ ...nats, publishDecision }, wake, createTestLog());
  assert.equal(await outbox.send(key, reconcile('stuck', 1), held), false);
  const next = (seen: number) => outbox.send({ ...key, name: 'b' }, reconcile(`b ${seen}`, seen, 'b'), held);
  assert.equal(await next(1), false);
  await until('that one is stored', () => nats.stored.includes('b 1'));
  let seen = 2;
  await until('the next is in time', () => next(seen++));
  isTaken = true;
  await until('the first is stored', () => triggered.includes('etcd/default/a'));
  await outbox.close();
});

test('a full buffer drops the oldest records, and their clusters are reconciled when NATS is back', async () => {
  const nats = bus();
  const triggered: string[] = [];
  const wake = async (each: string) => void triggered.push(each);
  const log = createTestLog();
  const outbox = openOutbox(nats, wake, log);
  nats.state.isThere = false;
  const names = Array.from({ length: 1100 }, (_, index) => `c${index}`);
  await Promise.all(names.map((name) => outbox.send({ ...key, name }, reconcile(name, 1, name), held)));
  nats.state.isThere = true;
  await until('every cluster is woken', () => triggered.length === names.length);
  assert.deepEqual(triggered.sort(), names.map((name) => `etcd/default/${name}`).sort());
  const [line] = log.lines;
  assert.equal(line?.message, 'decision records were dropped while NATS was down');
  assert.equal(line.fields['records'], names.length - nats.stored.length);
  await outbox.close();
});
