import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { queryOnce } from '../../libs/members/client/member-client.ts';
import { anyProgram } from '../../libs/members/simulator/any-program.ts';
import { simulatedNode } from '../../libs/members/simulator/node.ts';
import { scenarioWith } from '../../libs/members/testing/scenario.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import * as sdk from '../../libs/sdk/engine.ts';
import * as planning from '../../libs/sdk/plan.ts';

/** Connections of an engine from outside, which ignore their signal. */

const never = (): Promise<never> => new Promise(() => undefined);

const spec = z.object({ version: z.string().default('1.0'), members: z.number().default(3) });
type Spec = z.infer<typeof spec>;

const rules: planning.Rules<Spec, planning.Answer<string>> = {
  name: 'idler',
  resource: planning.ownKind({ kind: 'Idler', plural: 'idlers', description: 'Does nothing.', spec }),
  firstNumber: 0,
  mostMembers: 3,
  isGapless: true,
  template: (given) => ({
    ...{ ...given, paused: false, pod: {}, ports: { client: 80 }, paths: planning.ownPaths },
    imageOf: (tag) => `busybox:${tag}`,
  }),
  process: () => ({ command: ['sleep', '86400'], dataFolder: '/data' }),
  serves: ({ ok }) => ok,
};

test('a look() that never settles ends no reconcile: the status names it, and the update goes on later', async (t) => {
  const { ensuringObjects, starting, waiting, rollingUpdate, healthy, plannerFor, planBy } = planning;
  const runbook = ensuringObjects([starting, waiting, rollingUpdate, healthy]);
  let hung: string | undefined;
  function hang(): Promise<never> {
    setImmediate(() => t.mock.timers.tick(60_000));
    return never();
  }
  const client = sdk.memberClient((ip) => ({ look: async () => (ip === hung ? hang() : 'well') }));
  const engine = sdk.defineEngine({
    planner: plannerFor(rules, 1, planBy({ rules, runbook })),
    rules,
    client,
  });
  const cluster = scenarioWith(engine as Engine, simulatedNode('idler', anyProgram()), spec.parse({}));
  await cluster.settle();

  t.mock.timers.enable({ apis: ['setTimeout'] });
  cluster.edit({ version: '1.1' });
  hung = Object(cluster.pods()[0]?.['status']).podIP;
  const { status } = await cluster.pass();
  assert.equal(status?.['readyMembers'], 2);
  cluster.skip(120_000);
  assert.match(JSON.stringify((await cluster.pass()).status?.conditions), /look\(\) has a limit of/);
  hung = undefined;
  await cluster.settle();
  assert.ok(cluster.pods().every((pod) => JSON.stringify(pod['spec']).includes('busybox:1.1')));
});

test('a member that answers is healthy, although its disk and volume never do', async () => {
  let isClosed = false;
  const close = (): void => {
    isClosed = true;
  };
  const member = { look: async () => 'well', disk: never, volume: never, close };
  assert.deepEqual(await queryOnce(() => member, 'one', 1), { ok: true, value: 'well' });
  assert.ok(isClosed);
});
