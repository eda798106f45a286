import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

async function upgrade(loseAt: 'before' | 'meanwhile') {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const scenario = scenarioWith(
    kafka.connectedTo(simulator.connect) as Engine,
    node,
    kafkaSpec.parse({ version: '4.4.0' }),
  );
  await scenario.settle();
  if (loseAt === 'before') simulator.loseMetadataVersion();
  scenario.edit({ version: '4.4.1' });
  if (loseAt === 'meanwhile') {
    await scenario.until('a member gets the new version', ({ reason }) => reason === 'Rolling');
    simulator.loseMetadataVersion();
  }
  await scenario.settle();
  assert.deepEqual(
    node.running().map(({ image }) => image),
    Array(3).fill('docker.io/apache/kafka:4.4.1'),
  );
}

test('a missing metadata.version is set before an upgrade', () => upgrade('before'));

test('an upgraded member that failed to start recovers once metadata.version is set', () =>
  upgrade('meanwhile'));
