import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { storyWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaLikeness } from './simulator/simulator.ts';

async function begun(spec: object) {
  const likeness = kafkaLikeness(() => node.disks());
  const node = simulatedNode('kafka', likeness);
  const story = storyWith(kafka.connectedTo(likeness.connect) as Engine, node, kafkaSpec.parse(spec));
  await story.settle();
  const groups = () =>
    story
      .pods()
      .map(({ metadata }) => `${metadata.name.slice(-1)} ${metadata.labels?.[labels.group]}`)
      .sort();
  return { ...story, groups, likeness };
}

const lose = (...objects: KubeObject[]) => {
  for (const { metadata } of objects) metadata.deletionTimestamp = new Date(0).toISOString();
};

test('a change of the pods of controllers restarts no broker', async () => {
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

test('a broker alone that finds no leader starts anew; whoever votes waits for the others', async () => {
  const { pods } = await begun({ members: 1, controllers: { members: 1 } });
  const patience = pods().map(({ metadata, spec }) => [
    metadata.labels?.[labels.group],
    /registration_timeout_ms=(\d+)/.exec(JSON.stringify(spec))?.[1],
  ]);
  assert.deepEqual(Object.fromEntries(patience), { controller: '86400000', broker: '120000' });
});

test('a member stays in its group, whatever label somebody gives it', async () => {
  const { settle, pods, groups } = await begun({ members: 1, controllers: { members: 1 } });
  for (const { metadata } of pods()) Object.assign(metadata.labels ?? {}, { [labels.group]: 'broker' });
  await settle();
  assert.deepEqual(groups(), ['1 controller', '2 broker']);
});

test('controllers get no pods of their own later, and lose none: it is said, and nothing is touched', async () => {
  for (const [before, after] of [
    [undefined, {}],
    [{}, undefined],
  ]) {
    const { edit, pass } = await begun({ controllers: before });
    edit({ controllers: kafkaSpec.parse({ controllers: after }).controllers });
    const { blocked, steps } = await pass();
    assert.match(blocked?.action ?? '', /^put spec.controllers back/);
    assert.deepEqual(steps, []);
  }
});

test('when all brokers are gone with their disks, a new one tells which partitions are lost', async () => {
  const { node, pods, until } = await begun({ members: 2, controllers: { members: 1 } });
  const all = [...pods(), ...node.kube.kept(resourceTypes.claim)];
  lose(...all.filter(({ metadata }) => metadata.labels?.[labels.group] === 'broker'));
  const { blocked } = await until('a person is asked', ({ reason }) => reason === 'PartitionsLost');
  assert.match(blocked?.evidence ?? '', /^4 partitions have no leader/);
});

test('a broker that is to leave stays while moves are paused, and leaves when they go on', async () => {
  const { edit, until, settle, groups, likeness } = await begun({ members: 4, controllers: { members: 1 } });
  edit({ members: 3 });
  await until('partitions move', ({ steps }) => steps.some(({ step }) => step === 'movePartitions'));
  edit({ moveRate: '0' });
  await until('it is paused', ({ message }) =>
    /^example-5: 4 brokers, 3 wanted: \d copies .* paused/.test(message),
  );
  edit({ topics: [{ name: 'new', partitions: 1 }] });
  await until('all else goes on', ({ steps }) => steps.some(({ step }) => step === 'changeTopics'));
  edit({ moveRate: '1Mi' });
  await settle();
  assert.deepEqual(groups(), ['1 controller', '2 broker', '3 broker', '4 broker']);
  assert.deepEqual(likeness.violations, []);
});
