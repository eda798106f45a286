import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Connect } from './client/client.ts';
import type { MemberFact } from './facts.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

/** The status of a healthy cluster once its members' answers change. */
async function statusAfter(spec: object, change: (fact: MemberFact) => MemberFact) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  let answer = (fact: MemberFact) => fact;
  const connect: Connect = (...at) => {
    const member = simulator.connect(...at);
    return { ...member, look: async () => answer(await member.look()) };
  };
  const { settle, pass } = scenarioWith(kafka.connectedTo(connect) as Engine, node, kafkaSpec.parse(spec));
  await settle();
  answer = change;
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
    const status = await statusAfter(spec, (fact) => (fact.role === 'leader' ? { role: 'follower' } : fact));
    assert.partialDeepStrictEqual(status?.conditions, [{ type: 'Available', status: 'False' }]);
  });
}
