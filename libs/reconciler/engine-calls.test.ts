import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { z } from 'zod';
import { resourceTypeOf } from '../kube/definition.ts';
import { createMemoryKube } from '../kube/memory-kube.ts';
import { resourceTypes } from '../kube/object.ts';
import type { ActContext, Engine } from './contract.ts';
import type { Decision } from './decision.ts';
import { digest } from './digest.ts';
import { limits, mebibyte } from './limits.ts';
import { nextStatus } from './next-status.ts';
import { changedSince } from './poll.ts';
import { runReconcile } from './reconcile.ts';
import { everything } from './scope.ts';

/** Engines that ignore their signal and every limit. */

const resource = {
  ...{ group: 'test.quorate.io', version: 'v1', kind: 'Rude', plural: 'rudes', singular: 'rude' },
  ...{ shortNames: [], description: '', spec: z.object({}), status: z.object({}), printerColumns: [] },
};

const engineWith = (change: Partial<Engine>): Engine => ({
  ...{ name: 'rude', version: 1, resource, owned: [], observe: async () => ({}) },
  plan: () => ({
    ...{ reason: 'Healthy', message: '', status: { conditions: [] } },
    steps: [{ step: 'work', subject: 'one-0', why: '', args: {} }],
  }),
  steps: { work: async () => ({ outcome: 'done' }) },
  ...change,
});

const { signal } = new AbortController();

function reconcile(change: Partial<Engine>, kube = createMemoryKube()): Promise<Decision> {
  const key = { engine: 'rude', namespace: 'default', name: 'one' };
  const metadata = { namespace: 'default', name: 'one' };
  kube.put(resourceTypeOf(resource), { apiVersion: 'test.quorate.io/v1', kind: 'Rude', metadata, spec: {} });
  const names = { id: 'pass', traceId: 't', worker: 'w', wokenBy: [], digestKey: 'a key' };
  return runReconcile({
    engine: engineWith(change),
    kube,
    key,
    scope: everything,
    now: Date.now,
    signal,
    ...names,
  });
}

function blockedBy(decision: Decision): string {
  const { conditions = [] } = nextStatus({}, [decision], '2027-01-01T00:00:00Z') ?? {};
  const blocked = conditions.find(({ type, status }) => type === 'Blocked' && status === 'True');
  return `${blocked?.reason}: ${blocked?.message}`;
}

/** Never settles, and moves the clock to its deadline. */
function hanging(t: TestContext, limitMs: number): () => Promise<never> {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  return () => new Promise(() => setImmediate(() => t.mock.timers.tick(limitMs)));
}

test('a step that reads without end fails with the limit', async (t) => {
  const block = Buffer.alloc(mebibyte);
  const endless = (): Readable =>
    new Readable({
      read() {
        this.push(block);
      },
    });
  const server = createServer((socket) => endless().pipe(socket.on('error', () => undefined)));
  t.after(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const read = () => buffer(connect((server.address() as AddressInfo).port, '127.0.0.1'));
  const decision = await reconcile({ steps: { work: () => read().then(() => ({ outcome: 'done' })) } });
  assert.equal(decision.steps[0]?.outcome, 'failed');
  assert.match(blockedBy(decision), /^AnswerTooLarge: .*limit of 32 MiB for a connection/);
});

test('facts beyond the limit are not recorded', async () => {
  const decision = await reconcile({ observe: async () => 'x'.repeat(limits.factsBytes) });
  assert.equal(decision.facts, null);
  assert.match(blockedBy(decision), /^AnswerTooLarge: .*the facts of an observation is 32 MiB/);
});

test("a server's long error message is cut", async () => {
  const fail = () => Promise.reject(new Error('no '.repeat(100_000)));
  for (const change of [{ observe: fail }, { steps: { work: fail } }])
    assert.equal((await reconcile(change)).error?.message.length, limits.messageLength + 1);
});

test('an observation that never settles is abandoned, and the status says so', async (t) => {
  const decision = await reconcile({ observe: hanging(t, limits.observeMs) });
  assert.match(blockedBy(decision), /^DeadlineExceeded: .*the observation has a limit of 90 s/);
});

test('a step that never settles is abandoned, and can write nothing afterwards', async (t) => {
  const [kube, hang] = [createMemoryKube(), hanging(t, limits.stepMs)];
  const contexts: ActContext[] = [];
  function work(_args: unknown, context: ActContext): Promise<never> {
    contexts.push(context);
    return hang();
  }
  const decision = await reconcile({ steps: { work } }, kube);
  assert.match(blockedBy(decision), /^DeadlineExceeded: .*the step work on one-0 has a limit of 480 s/);
  const [late = assert.fail()] = contexts;
  assert.ok(late.signal.aborted);
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'default', name: 'late' } };
  for (const passed of [undefined, signal])
    await assert.rejects(late.kube.create(resourceTypes.pod, pod, passed), { code: 'DEADLINE_EXCEEDED' });
  assert.deepEqual(kube.kept(resourceTypes.pod), []);
});

test('a poll that never settles leads to a reconcile', async (t) => {
  const engine = engineWith({ look: { answers: () => ({}), ask: hanging(t, limits.pollMs) } });
  const baseline = { members: { 'one-0': { address: 'one-0', said: digest('well') } } };
  assert.partialDeepStrictEqual(await changedSince(engine, baseline, signal), [{ name: 'one-0' }]);
});
