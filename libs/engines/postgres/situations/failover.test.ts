import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, labels } from '../../../kube/object.ts';
import { scenarioOf } from '../testing/scenario.ts';

const isPrimary = ({ metadata }: KubeObject) => metadata.labels?.[labels.role] === 'primary';

test('failover does not wait for a terminating primary to finish its shutdown', async () => {
  const scenario = await scenarioOf({ members: 3 });
  const pod = scenario.pods().find(isPrimary);
  const process = scenario.node.running().find(({ name }) => name === pod?.metadata.name);
  assert.ok(pod && process);
  // The primary rejects connections, but its replicas still stream.
  process.hiddenTicks = Number.POSITIVE_INFINITY;
  assert.match((await scenario.pass()).message, /is unreachable, but .* still streams from it/);
  pod.metadata.deletionTimestamp = new Date(0).toISOString();
  for (let count = 0; count < 10; count++) await scenario.pass();
  const [candidate, ...others] = scenario.pods().filter(isPrimary);
  assert.deepEqual(others, []);
  assert.notEqual(candidate?.metadata.name, pod.metadata.name);
  assert.deepEqual(scenario.simulator.violations(), []);
  assert.ok(scenario.node.running().includes(process), 'the old primary is still running');
});
