import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulatedNode } from '../../members/simulator/node.ts';
import { storyWith } from '../../members/testing/scenario.ts';
import { assertInTime, assertReturnsWithTls } from '../../members/testing/tls-migration.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as cassandra } from './index.ts';
import { cassandraSpec } from './resource.ts';
import { cassandraLikeness } from './simulator/simulator.ts';

async function storyOf(given: object) {
  const likeness = cassandraLikeness(() => node.disks());
  const node = simulatedNode('cassandra', likeness);
  const story = storyWith(
    cassandra.connectedTo(likeness.connect) as Engine,
    node,
    cassandraSpec.parse(given),
  );
  await story.settle();
  return { ...story, likeness };
}

for (const members of [1, 3])
  test(`${members} members reject no client before the new connection details are published`, async () => {
    const { likeness, ...story } = await storyOf({ members });
    await assertInTime(story);
    assert.deepEqual(likeness.violations, []);
  });

test('members return TLS-only after a full outage', async () => {
  await assertReturnsWithTls(await storyOf({ members: 3, tls: {} }));
});
