import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import { assertInTime, assertReturnsWithTls } from '../../members/testing/tls-migration.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as cassandra } from './index.ts';
import { cassandraSpec } from './resource.ts';
import { cassandraSimulator } from './simulator/simulator.ts';

async function scenarioOf(given: object) {
  const simulator = cassandraSimulator(() => node.disks());
  const node = simulatedNode('cassandra', simulator);
  const scenario = scenarioWith(
    cassandra.connectedTo(simulator.connect) as Engine,
    node,
    cassandraSpec.parse(given),
  );
  await scenario.settle();
  return { ...scenario, simulator };
}

for (const members of [1, 3])
  test(`${members} members reject no client before the new connection details are published`, async () => {
    const { simulator, ...scenario } = await scenarioOf({ members });
    await assertInTime(scenario);
    assert.deepEqual(simulator.violations, []);
  });

test('members return TLS-only after a full outage', async () => {
  await assertReturnsWithTls(await scenarioOf({ members: 3, tls: {} }));
});
