import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as mongodb } from './index.ts';
import { mongodbSpec } from './resource.ts';
import { mongodbSimulator } from './simulator/simulator.ts';

/** The time from the Secret's change until members reject plaintext clients. */
async function gracePeriodMs(tls: object) {
  const simulator = mongodbSimulator(() => node.disks());
  const node = simulatedNode('mongodb', simulator);
  const { until, edit } = scenarioWith(
    mongodb.connectedTo(simulator.connect) as Engine,
    node,
    mongodbSpec.parse({}),
  );
  await until('the cluster is healthy', ({ reason }) => reason === 'Healthy');
  edit({ tls });
  await until('the connection details are published', ({ steps }) =>
    steps.some(({ step }) => step === 'applyBinding'),
  );
  const publishedMs = node.nowMs();
  await until('members require TLS', ({ steps }) => JSON.stringify(steps).includes('requireTLS'));
  return node.nowMs() - publishedMs;
}

test('applications get two minutes to switch to TLS before it is required', async () => {
  const waitedMs = await gracePeriodMs({});
  assert.ok(waitedMs >= 110_000, `after ${waitedMs} ms`);
});

test('spec.tls.clientGracePeriod sets the grace period', async () => {
  const shortMs = await gracePeriodMs({ clientGracePeriod: '20s' });
  assert.ok(shortMs >= 19_000 && shortMs < 40_000, `after ${shortMs} ms`);
  const longMs = await gracePeriodMs({ clientGracePeriod: '5m' });
  assert.ok(longMs >= 299_000, `after ${longMs} ms`);
});
