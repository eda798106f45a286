import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as mongodb } from './index.ts';
import { mongodbSpec } from './resource.ts';
import { mongodbSimulator } from './simulator/simulator.ts';

test('a secondary that does not see the primary is not ready, and holds up a rolling update', async () => {
  const simulator = mongodbSimulator(() => node.disks());
  const node = simulatedNode('mongodb', simulator);
  const isolated = new Set<string>();
  const engine = mongodb.connectedTo((ip, ...rest) => {
    const member = simulator.connect(ip, ...rest);
    return {
      ...member,
      look: async () => ({ ...(await member.look()), ...(isolated.has(ip) && { primary: null }) }),
    };
  });
  const { settle, pass, edit, pods } = scenarioWith(engine as Engine, node, mongodbSpec.parse({}));
  await settle();
  isolated.add(Object(pods()[1]?.['status']).podIP);
  edit({ pod: { priorityClassName: 'high' } });
  for (let count = 0; count < 10; count++) await pass();
  assert.partialDeepStrictEqual(await pass(), {
    reason: 'MembersNotReady',
    status: { members: { ready: ['example-1', 'example-3'], unready: ['example-2'] } },
  });
  assert.doesNotMatch(JSON.stringify(pods()), /priorityClassName/);
});
