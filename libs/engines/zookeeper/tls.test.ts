import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  assertInTime,
  assertIssuedByAnother,
  assertReturnsWithTls,
  type Engine,
  renewals,
  scenarioWith,
  simulatedNode,
} from '../../sdk/testing/index.ts';
import { engine as zookeeper } from './index.ts';
import { zookeeperSpec } from './resource.ts';
import { zookeeperSimulator } from './simulator/simulator.ts';

async function scenarioOf(given: object) {
  const simulator = zookeeperSimulator(() => node.disks());
  const node = simulatedNode('zookeeper', simulator);
  const scenario = scenarioWith(
    zookeeper.connectedTo(simulator.connect) as Engine,
    node,
    zookeeperSpec.parse(given),
  );
  await scenario.settle();
  return { ...scenario, simulator };
}

for (const [what, holds] of Object.entries(renewals))
  test(what, async () => holds(await scenarioOf({ members: 3, tls: {} })));

for (const members of [1, 3])
  test(`${members} members reject no client before the new connection details are published`, async () => {
    const { simulator, ...scenario } = await scenarioOf({ members });
    await assertInTime(scenario);
    assert.deepEqual(simulator.violations(), []);
  });

test('a cert-manager issuer provides the certificate until no member uses TLS', async () => {
  const { simulator, ...scenario } = await scenarioOf({ members: 3 });
  await assertIssuedByAnother(scenario);
  assert.deepEqual(simulator.violations(), []);
});

test('members return TLS-only after a full outage', async () => {
  await assertReturnsWithTls(await scenarioOf({ members: 3, tls: {} }));
});
