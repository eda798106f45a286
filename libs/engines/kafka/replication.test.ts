import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { flawedPods, flawsIn } from '../../members/testing/flaws.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Connect } from './client/client.ts';
import type { MemberFact } from './facts.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

type Change = (fact: MemberFact) => MemberFact;

const deposed: Change = (fact) => (fact.role === 'leader' ? { role: 'follower' } : fact);

async function healthy(spec: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  let answer = (fact: MemberFact) => fact;
  const connect: Connect = (...at) => {
    const member = simulator.connect(...at);
    return { ...member, look: async () => answer(await member.look()) };
  };
  const scenario = scenarioWith(kafka.connectedTo(connect) as Engine, node, kafkaSpec.parse(spec));
  await scenario.settle();
  const answerWith = (change: Change) => {
    answer = change;
  };
  return { ...scenario, answerWith };
}

/** The status of a healthy cluster once its members' answers change. */
async function statusAfter(spec: object, change: Change) {
  const { pass, answerWith } = await healthy(spec);
  answerWith(change);
  return (await pass()).status;
}

for (const [layout, spec] of Object.entries({
  combined: { members: 3 },
  dedicated: { members: 3, controllers: { members: 1 } },
})) {
  test(`a fenced ${layout} broker is not ready, though it answers`, async () => {
    const status = await statusAfter(spec, ({ ofBrokers, ...fact }) => ({
      ...fact,
      ...(ofBrokers && { ofBrokers: { ...ofBrokers, brokers: ofBrokers.brokers.filter((id) => id !== 3) } }),
    }));
    assert.partialDeepStrictEqual(status?.conditions, [
      { type: 'Available', status: 'True' },
      { type: 'Recovering', status: 'True', message: 'not ready: example-3' },
    ]);
  });

  test(`a cluster whose ${layout} controllers answer but have no leader is not Available`, async () => {
    const status = await statusAfter(spec, deposed);
    assert.partialDeepStrictEqual(status?.conditions, [{ type: 'Available', status: 'False' }]);
  });
}

test('a member that a bad edit keeps down falls back once the others have no leader', async () => {
  const { node, edit, until, pods, pass, skip, answerWith } = await healthy({ members: 3 });
  node.disturbances.flawOf = flawsIn(node);
  edit({ pod: flawedPods.ignored });
  await until('a pod has the edit', () => pods().some(({ spec }) => Object(spec).schedulerName));
  skip(90_000);
  assert.partialDeepStrictEqual(await pass(), {
    reason: 'MembersNotReady',
    status: { conditions: [{ type: 'Degraded', reason: 'PodNotStarting' }] },
  });
  answerWith(deposed);
  assert.partialDeepStrictEqual(await pass(), {
    reason: 'PodSpecRefused',
    status: { conditions: [{ type: 'Available', status: 'False' }] },
  });
});
