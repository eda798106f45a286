import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypeOf } from '../kube/definition.ts';
import { createMemoryKube, type MemoryKube } from '../kube/memory-kube.ts';
import { type KubeObject, resourceTypes } from '../kube/object.ts';
import type { ActContext, Engine, Plan } from './contract.ts';
import { decisionSchema } from './decision.ts';
import { nextStatus } from './next-status.ts';
import { runReconcile } from './reconcile.ts';
import { replay } from './replay.ts';
import { everything, type Scope } from './scope.ts';

interface Spec {
  count: number;
}

const definition = {
  group: 'test.quorate.io',
  version: 'v1',
  kind: 'Counter',
  plural: 'counters',
  singular: 'counter',
  shortNames: [],
  description: 'Wants a number of pods.',
  spec: z.object({ count: z.number().int().max(9) }),
  status: z.object({}),
  printerColumns: [],
};
const type = resourceTypeOf(definition);
const key = { engine: 'counter', namespace: 'default', name: 'one' };

/** Wants pods p1 to p<count>: the smallest engine that observes, plans and acts. */
function counterEngine(change: Partial<Engine<Spec, { pods: string[] }>> = {}): Engine {
  const engine: Engine<Spec, { pods: string[] }> = {
    name: 'counter',
    version: 3,
    resource: definition,
    owned: [resourceTypes.pod],
    async observe({ kube, signal }) {
      const { items } = await kube.list(resourceTypes.pod, { namespace: 'default', signal });
      return { pods: items.map(({ metadata }) => metadata.name).sort() };
    },
    plan(spec, { pods }): Plan {
      if (spec === undefined) return { reason: 'Deleted', message: 'gone', steps: [], status: undefined };
      const wanted = Array.from({ length: spec.count }, (_, index) => `p${index + 1}`);
      const missing = wanted.filter((name) => !pods.includes(name));
      return {
        reason: missing.length === 0 ? 'Healthy' : 'PodsMissing',
        message: `${missing.length} missing`,
        steps: missing.map((name) => ({ step: 'make', why: `${name} is missing`, args: { name } })),
        status: { conditions: [] },
      };
    },
    steps: {
      async make({ name }: { name: string }, context: ActContext) {
        const metadata = { name, namespace: 'default' };
        await context.kube.create(
          resourceTypes.pod,
          { apiVersion: 'v1', kind: 'Pod', metadata },
          context.signal,
        );
        return { outcome: 'done' };
      },
    },
    ...change,
  };
  return engine as Engine;
}

function kubeWith(spec: unknown, metadata: Partial<KubeObject['metadata']> = {}): MemoryKube {
  const kube = createMemoryKube();
  const apiVersion = `${definition.group}/${definition.version}`;
  const named = { name: 'one', namespace: 'default', generation: 4, ...metadata };
  kube.put(type, { apiVersion, kind: definition.kind, metadata: named, spec });
  return kube;
}

function reconcile(
  kube: MemoryKube,
  engine = counterEngine(),
  signal = new AbortController().signal,
  scope: Scope = everything,
) {
  let nowMs = 1_000;
  const now = () => nowMs++;
  const names = { id: 'pass-1', traceId: 't', worker: 'w', wokenBy: ['event-1'], digestKey: 'a key' };
  return runReconcile({ engine, kube, key, scope, now, signal, ...names });
}

test('a reconcile observes, plans and acts, and records that in the published format', async () => {
  const kube = kubeWith({ count: 2 });
  const decision = await reconcile(kube);
  assert.deepEqual(kube.writes, ['create Pod p1', 'create Pod p2']);
  assert.deepEqual(decision.facts, { pods: [] });
  assert.deepEqual(decision.spec, { count: 2 });
  assert.deepEqual(decision.resource, { uid: 'uid-1', generation: 4, resourceVersion: '1' });
  assert.deepEqual(
    decision.steps.map(({ why, outcome }) => `${why}: ${outcome}`),
    ['p1 is missing: done', 'p2 is missing: done'],
  );
  assert.equal(decision.error, undefined);
  assert.deepEqual(decisionSchema.parse(JSON.parse(JSON.stringify(decision))), decision);
});

test('a record says that it has nothing new only if nothing was done, and the status is as it was planned', async () => {
  const kube = kubeWith({ count: 1 });
  const resource = kube.kept(type)[0] ?? assert.fail();
  await reconcile(kube);
  const unwritten = await reconcile(kube);
  assert.equal(unwritten.nothingNew, undefined);
  resource['status'] = nextStatus({}, [unwritten], '2026-12-26T00:00:00Z');
  assert.equal((await reconcile(kube)).nothingNew, true);
  kube.remove(resourceTypes.pod, kube.kept(resourceTypes.pod)[0] ?? assert.fail());
  assert.equal((await reconcile(kube)).nothingNew, undefined, 'its step is told in an Event');
  resource.metadata.generation = 5;
  assert.equal((await reconcile(kube)).nothingNew, undefined, 'a new generation is observed');
});

test('a resource that is left to another operator is read, and nothing else is done or said', async () => {
  const clusterWide = { annotation: 'example.com/scope', value: 'clusterwide' };
  const engine = counterEngine({
    resource: { ...definition, clusterWide },
    observe: () => assert.fail('it is none of ours'),
  });
  const annotations = { 'example.com/scope': 'clusterwide' };
  const kube = kubeWith({ count: 2 }, { annotations });
  const decision = await reconcile(kube, engine, undefined, {
    namespaces: ['default'],
    annotatedOnly: false,
  });
  assert.deepEqual(kube.writes, []);
  assert.deepEqual([decision.plan?.reason, decision.plan?.status], ['NotOurs', undefined]);
  assert.equal(decision.error, undefined);
  assert.match(decision.resource?.leftAlone ?? '', /example\.com\/scope/);
  assert.deepEqual(decisionSchema.parse(JSON.parse(JSON.stringify(decision))), decision);
  assert.deepEqual(replay(engine, decision), { outcome: 'equal' });
});

test('what a deleted resource has left is not touched by the release of another channel', async () => {
  const engine = counterEngine({ observe: () => assert.fail('it is none of ours') });
  const decision = await reconcile(createMemoryKube(), engine, undefined, { ...everything, channel: 'next' });
  assert.deepEqual([decision.plan, decision.error], [undefined, undefined]);
});

test('the recorded facts are the very ones that were planned with, so the record can be replayed', async () => {
  let planned: unknown;
  const engine = counterEngine({
    observe: async () => ({ pods: [], dropped: undefined, at: new Date(0) }) as never,
    plan(_, facts) {
      planned = facts;
      return { reason: 'Healthy', message: '', steps: [], status: undefined };
    },
  });
  const decision = await reconcile(kubeWith({ count: 1 }), engine);
  assert.deepEqual(decision.facts, { pods: [], at: '1970-01-01T00:00:00.000Z' });
  assert.deepEqual(planned, decision.facts);
});

test('an invalid spec is reported field by field, and nothing is done', async () => {
  const kube = kubeWith({ count: 'three' });
  const decision = await reconcile(kube);
  assert.deepEqual(kube.writes, []);
  assert.equal(decision.plan?.reason, 'InvalidSpec');
  assert.match(decision.plan?.blocked?.evidence ?? '', /^spec\.count: /);
  assert.deepEqual(decision.spec, { count: 'three' });
});

test('a resource that is being deleted is deleted, whatever its spec says', async () => {
  const decision = await reconcile(
    kubeWith({ count: 'three' }, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
  );
  assert.equal(decision.plan?.reason, 'Deleted');
});

test('a resource that is gone is planned for without a spec, and its record names no resource', async () => {
  const decision = await reconcile(createMemoryKube());
  assert.equal(decision.plan?.reason, 'Deleted');
  assert.equal(decision.resource, undefined);
});

test('a failed precondition skips the remaining steps, without an error', async () => {
  const engine = counterEngine({
    steps: { make: async () => ({ outcome: 'moved', detail: 'another came' }) },
  });
  const decision = await reconcile(kubeWith({ count: 3 }), engine);
  assert.deepEqual(
    decision.steps.map(({ outcome }) => outcome),
    ['moved', 'skipped', 'skipped'],
  );
  assert.equal(decision.error, undefined);
});

test('a step that fails is recorded with its reason, and the rest is skipped', async () => {
  const make = async ({ name }: { name: string }) => {
    if (name === 'p2') throw new QuorateError('KUBE_REFUSED', 'no quota left');
    return { outcome: 'nothing' as const, detail: 'it exists already' };
  };
  const decision = await reconcile(kubeWith({ count: 3 }), counterEngine({ steps: { make } }));
  assert.deepEqual(
    decision.steps.map(({ outcome }) => outcome),
    ['nothing', 'failed', 'skipped'],
  );
  assert.match(decision.steps[1]?.detail ?? '', /no quota left/);
  assert.equal(decision.error?.code, 'KUBE_REFUSED');
  assert.equal(decision.error?.retryable, false);
});

test('later steps run even if an independent step fails', async () => {
  const make = async ({ name }: { name: string }) => {
    if (name === 'p1') throw new QuorateError('KUBE_REFUSED', 'no quota left');
    return { outcome: 'done' as const };
  };
  const usual = counterEngine({ steps: { make } });
  const plan: typeof usual.plan = (...given) => {
    const { steps, ...rest } = usual.plan(...given);
    return { ...rest, steps: steps.map((step) => ({ ...step, independent: true })) };
  };
  const decision = await reconcile(kubeWith({ count: 2 }), { ...usual, plan });
  assert.deepEqual(
    decision.steps.map(({ outcome }) => outcome),
    ['failed', 'done'],
  );
  assert.equal(decision.error?.code, 'KUBE_REFUSED');
});

test('a step that no engine knows is an error of the record, not a crash', async () => {
  const decision = await reconcile(kubeWith({ count: 1 }), counterEngine({ steps: {} }));
  assert.match(decision.error?.message ?? '', /no step make/);
});

test('an error in observing or planning is recorded, and nothing is done', async () => {
  const kube = kubeWith({ count: 1 });
  const observe = () => Promise.reject(new QuorateError('KUBE_UNREACHABLE', 'timed out'));
  const blind = await reconcile(kube, counterEngine({ observe }));
  assert.deepEqual(
    [blind.error?.code, blind.error?.retryable, blind.plan],
    ['KUBE_UNREACHABLE', true, undefined],
  );
  const plan = () => {
    throw new Error('a mistake in the plan');
  };
  const broken = await reconcile(kube, counterEngine({ plan }));
  assert.equal(broken.error?.code, 'UNEXPECTED');
  assert.deepEqual(broken.facts, { pods: [] });
  assert.deepEqual(kube.writes, []);
});

test('an aborted reconcile writes nothing, and records that', async () => {
  const kube = kubeWith({ count: 2 });
  const controller = new AbortController();
  const lost = new Error('the lock is lost');
  const engine = counterEngine({
    async observe() {
      controller.abort(lost);
      return { pods: [] };
    },
  });
  const decision = await reconcile(kube, engine, controller.signal);
  assert.equal(decision.error?.code, 'TASK_LOST');
  assert.match(decision.error.message, /the lock is lost/);
  assert.equal(decision.plan, undefined);
  assert.deepEqual(kube.writes, []);
});

test('an aborted reconcile ends although its observation never does', async () => {
  const controller = new AbortController();
  const observe = () => new Promise<never>(() => setImmediate(() => controller.abort()));
  const decision = await reconcile(kubeWith({ count: 2 }), counterEngine({ observe }), controller.signal);
  assert.equal(decision.error?.code, 'TASK_LOST');
});

test('a reconcile that is aborted between two steps does not start the second', async () => {
  const kube = kubeWith({ count: 2 });
  const controller = new AbortController();
  const begun: string[] = [];
  const make = async ({ name }: { name: string }) => {
    begun.push(name);
    controller.abort(new Error('the lock is lost'));
    return { outcome: 'done' as const };
  };
  const decision = await reconcile(kube, counterEngine({ steps: { make } }), controller.signal);
  assert.deepEqual(begun, ['p1']);
  assert.deepEqual(
    decision.steps.map(({ outcome }) => outcome),
    ['done', 'failed'],
  );
  assert.equal(decision.error?.code, 'TASK_LOST');
});

test('a secret reaches the plan, the steps and Kubernetes, but never the record', async () => {
  const canary = 'canary-7c1f90';
  const spec = { count: 1, someEnv: [{ name: 'PASSWORD', value: canary }] };
  const made: unknown[] = [];
  const engine = counterEngine({
    resource: { ...definition, spec: z.looseObject({ count: z.number() }) },
    observe: async () => ({ pods: [], env: spec.someEnv }) as never,
    plan: (given, facts) => ({
      reason: 'PodsMissing',
      message: '',
      status: undefined,
      steps: [
        { step: 'make', why: 'it is missing', args: { given, facts } },
        { step: 'refuse', why: 'to hear why', args: {} },
      ],
    }),
    steps: {
      async make(args: unknown) {
        made.push(args);
        return { outcome: 'done' };
      },
      async refuse() {
        throw new QuorateError('KUBE_REFUSED', `the value "${canary}" is too long`);
      },
    },
  });
  const decision = await reconcile(kubeWith(spec), engine);
  assert.deepEqual(made, [{ given: spec, facts: { pods: [], env: spec.someEnv } }]);
  assert.match(decision.steps[1]?.detail ?? '', /the value "\(secret\)" is too long/);
  assert.match(decision.error?.message ?? '', /the value "\(secret\)" is too long/);
  assert.doesNotMatch(JSON.stringify(decision), RegExp(canary));
  assert.deepEqual(replay(engine, decision), { outcome: 'equal' });
});
