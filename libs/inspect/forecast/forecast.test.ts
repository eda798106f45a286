import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engine as app } from '../../engines/app/index.ts';
import { appSpec } from '../../engines/app/resource.ts';
import { clusterOf } from '../../engines/etcd/testing/cluster.ts';
import { engine as redis } from '../../engines/redis/index.ts';
import { groupSimulator } from '../../engines/redis/primary/simulator.ts';
import { redisSpec } from '../../engines/redis/resource.ts';
import { redisSimulator } from '../../engines/redis/simulator/simulator.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { anyProgram } from '../../members/simulator/any-program.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { forecastEdit } from './forecast.ts';

/** The forecast and the number of polls, given the unresponsive members of each poll. */
async function forecastOf(...looks: string[][]) {
  const { key, node, engine, observe } = await clusterOf();
  const { kube, nowMs: now } = node;
  const { resource: object } = await observe();
  assert.ok(object);
  let looked = 0;
  const looking: Engine['observe'] = (context) => {
    const silent = looks[looked++] ?? assert.fail('it is polled once too often');
    for (const process of node.running()) process.hiddenTicks = silent.includes(process.name) ? 1 : 0;
    return engine.observe(context);
  };
  const manifest = { engine: { ...engine, observe: looking } as Engine, key, object };
  const { signal } = new AbortController();
  const { forecast, notes } = await forecastEdit(
    { kube, dryKube: kube, now, signal, maxCpuSeconds: Infinity },
    manifest,
  );
  return { away: forecast.margin?.away, notes, looked };
}

test('a member that misses one poll is polled again, and a healthy cluster only once', async () => {
  assert.deepEqual(await forecastOf([]), { away: [], notes: [], looked: 1 });
  assert.deepEqual(await forecastOf(['example-3'], []), { away: [], notes: [], looked: 2 });
});

test('a member that misses two polls is reported as unresponsive', async () => {
  const { away, notes, looked } = await forecastOf(['example-3'], ['example-3']);
  assert.deepEqual([away, looked], [['example-3'], 2]);
  assert.match(notes.join(), /example-3: does not respond/);
});

type Actions = ReturnType<typeof scenarioWith>;

function redisOf(asked: object): Actions {
  const spec = redisSpec.parse({ version: '7.0.15', ...asked });
  const simulator = spec.shards === 1 ? groupSimulator() : redisSimulator();
  const node = simulatedNode('redis', simulator);
  return scenarioWith(redis.connectedTo(simulator.connect, node.nowMs) as Engine, node, spec);
}

/** The forecast steps of an edit. The cluster must be healthy before and after. */
async function stepsFor({ engine, node, nowMs, settle }: Actions, edit: object) {
  await settle();
  const { kube } = node;
  const type = resourceTypeOf(engine.resource);
  const [present] = kube.kept(type);
  assert.ok(present);
  const { namespace = '', name } = present.metadata;
  const dryKube = createMemoryKube();
  dryKube.put(type, structuredClone(present));
  const object = { ...present, spec: { ...(present['spec'] as object), ...edit } };
  const key = { engine: engine.name, namespace, name };
  const { signal } = new AbortController();
  const { forecast } = await forecastEdit(
    { kube, dryKube, now: nowMs, signal, maxCpuSeconds: Infinity },
    { engine, key, object },
  );
  assert.deepEqual([forecast.end, forecast.reason], ['rests', 'Healthy'], forecast.message);
  return (step: string) => forecast.steps.flatMap((each) => (each.step === step ? [each.subject ?? ''] : []));
}

test('Redis: an upgrade switches over each shard once, and new shards get nodes and slots', async () => {
  const shards = { shards: 3, replicas: 1 };
  const upgrade = await stepsFor(redisOf(shards), { version: '8.0.2' });
  assert.equal(new Set(upgrade('setImage')).size, 6);
  assert.equal(new Set(upgrade('handOver')).size, 3);
  const grown = await stepsFor(redisOf(shards), { shards: 4 });
  assert.deepEqual(grown('createPod'), ['example-7', 'example-8']);
  assert.ok(grown('moveSlots').length > 0);
  const copied = await stepsFor(redisOf(shards), { replicas: 2 });
  assert.deepEqual(copied('createPod'), ['example-7', 'example-8', 'example-9']);
  const ofOnePrimary = await stepsFor(redisOf({ shards: 1, replicas: 1 }), { version: '8.0.2' });
  assert.deepEqual(ofOnePrimary('letLead'), ['example-2']);
});

test('App: restarts and scale-in start with the last member, and PVCs are expanded', async () => {
  const spec = appSpec.parse({ image: 'nginx:1', members: 3, storage: { size: '1Gi' } });
  const forecast = (edit: object) =>
    stepsFor(scenarioWith(app as Engine, simulatedNode('app', anyProgram()), spec), edit);
  const members = ['example-0', 'example-1', 'example-2'];
  assert.deepEqual((await forecast({ image: 'nginx:2' }))('setImage'), members.toReversed());
  assert.deepEqual((await forecast({ members: 4 }))('createPod'), ['example-3']);
  assert.deepEqual((await forecast({ members: 2 }))('deletePod'), ['example-2']);
  assert.deepEqual((await forecast({ storage: { size: '2Gi' } }))('growClaim'), members);
});

test('App: a command that is only in the edit never runs in a pod', async () => {
  for (const commands of [{}, { role: ['role'], leave: ['leave'] }]) {
    const ran = new Set<string>();
    const node = simulatedNode('app', {
      ...anyProgram(),
      exec(_, command) {
        ran.add(command.join(' '));
        return { exitCode: 0, output: '' };
      },
    });
    const scenario = scenarioWith(app as Engine, node, appSpec.parse({ image: 'nginx:1', ...commands }));
    const steps = await stepsFor(scenario, { members: 2, role: ['rm', 'this'], leave: ['rm', 'that'] });
    assert.deepEqual(steps('deletePod'), ['example-2']);
    assert.deepEqual([...ran], Object.keys(commands));
  }
});
