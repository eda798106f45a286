import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

async function begun(spec: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const scenario = scenarioWith(kafka.connectedTo(simulator.connect) as Engine, node, kafkaSpec.parse(spec));
  await scenario.settle();
  const groups = () =>
    scenario
      .pods()
      .map(({ metadata }) => `${metadata.name.slice(-1)} ${metadata.labels?.[labels.group]}`)
      .sort();
  return { ...scenario, groups, simulator };
}

const lose = (...objects: KubeObject[]) => {
  for (const { metadata } of objects) metadata.deletionTimestamp = new Date(0).toISOString();
};

test('a change to the controller pods restarts no broker', async () => {
  const { edit, settle, pods } = await begun({ members: 2, controllers: { members: 1 } });
  const before = pods().map(({ metadata }) => metadata.uid);
  edit(kafkaSpec.parse({ members: 2, controllers: { members: 1, pod: { priorityClassName: 'high' } } }));
  await settle();
  const changed = pods().filter(({ metadata }) => !before.includes(metadata.uid));
  assert.partialDeepStrictEqual(changed, [
    { metadata: { name: 'example-1' }, spec: { priorityClassName: 'high' } },
  ]);
  assert.equal(changed.length, 1);
});

test('without an active controller, a dedicated broker restarts and a voter keeps waiting', async () => {
  const { pods } = await begun({ members: 1, controllers: { members: 1 } });
  const timeout = pods().map(({ metadata, spec }) => [
    metadata.labels?.[labels.group],
    /registration_timeout_ms=(\d+)/.exec(JSON.stringify(spec))?.[1],
  ]);
  assert.deepEqual(Object.fromEntries(timeout), { controller: '86400000', broker: '120000' });
});

test('relabelling a member does not change its group', async () => {
  const { settle, pods, groups } = await begun({ members: 1, controllers: { members: 1 } });
  for (const { metadata } of pods()) Object.assign(metadata.labels ?? {}, { [labels.group]: 'broker' });
  await settle();
  assert.deepEqual(groups(), ['1 controller', '2 broker']);
});

test('adding or removing spec.controllers later is reported and changes nothing', async () => {
  for (const [before, after] of [
    [undefined, {}],
    [{}, undefined],
  ]) {
    const { edit, pass } = await begun({ controllers: before });
    edit({ controllers: kafkaSpec.parse({ controllers: after }).controllers });
    const { blocked, steps } = await pass();
    assert.match(blocked?.action ?? '', /^revert spec.controllers/);
    assert.deepEqual(steps, []);
  }
});

test('if all brokers and their disks are lost, a new broker reports the lost partitions', async () => {
  const { node, pods, until } = await begun({ members: 2, controllers: { members: 1 } });
  const all = [...pods(), ...node.kube.kept(resourceTypes.claim)];
  lose(...all.filter(({ metadata }) => metadata.labels?.[labels.group] === 'broker'));
  const { blocked } = await until('the plan is blocked', ({ reason }) => reason === 'PartitionsLost');
  assert.match(blocked?.evidence ?? '', /^4 partitions have no leader/);
});

test('removing a broker waits while reassignment is paused, then completes', async () => {
  const { edit, until, settle, groups, simulator } = await begun({ members: 4, controllers: { members: 1 } });
  edit({ members: 3 });
  await until('partitions move', ({ steps }) => steps.some(({ step }) => step === 'movePartitions'));
  edit({ moveRate: '0' });
  await until('it is paused', ({ message }) =>
    /^example-5: 4 brokers, 3 wanted: reassigning \d partition replicas .* paused/.test(message),
  );
  edit({ topics: [{ name: 'new', partitions: 1 }] });
  await until('other work continues', ({ steps }) => steps.some(({ step }) => step === 'changeTopics'));
  edit({ moveRate: '1Mi' });
  await settle();
  assert.deepEqual(groups(), ['1 controller', '2 broker', '3 broker', '4 broker']);
  assert.deepEqual(simulator.violations, []);
});
