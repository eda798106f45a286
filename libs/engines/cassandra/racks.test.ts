import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as cassandra } from './index.ts';
import { cassandraSpec } from './resource.ts';
import { cassandraSimulator } from './simulator/simulator.ts';

const racksOf = (names: string) => [...names].map((name) => ({ name, nodeSelector: { zone: name } }));

async function begun(members: number) {
  const simulator = cassandraSimulator(() => node.disks());
  const node = simulatedNode('cassandra', simulator);
  const spec = cassandraSpec.parse({ members, racks: racksOf('abc'), repairEvery: 0 });
  const scenario = scenarioWith(cassandra.connectedTo(simulator.connect) as Engine, node, spec);
  await scenario.settle();
  /** The number of each member, and the zone of its node. */
  const zones = () =>
    scenario
      .pods()
      .map(
        ({ metadata, spec: made }) =>
          metadata.name.slice(-1) + (made as { nodeSelector: { zone: string } }).nodeSelector.zone,
      )
      .sort()
      .join(' ');
  return { ...scenario, zones, simulator };
}

test('members are spread over racks, and a replacement stays in its rack even during scale-out', async () => {
  const { node, pods, edit, settle, zones, simulator } = await begun(3);
  assert.equal(zones(), '1a 2b 3c');
  for (const { metadata } of [...pods(), ...node.kube.kept(resourceTypes.claim)])
    if (metadata.name === 'example-3') metadata.deletionTimestamp = new Date(0).toISOString();
  edit({ members: 5 });
  await settle();
  assert.equal(zones(), '1a 2b 4c 5a 6b');
  assert.deepEqual(simulator.violations, []);
});

test('a new rack gets its member before another member is decommissioned', async () => {
  const { edit, until, settle, zones } = await begun(4);
  edit({ racks: racksOf('abcd') });
  await until('it has joined', () => zones() === '1a 2b 3c 4a 5d');
  await settle();
  assert.equal(zones(), '1a 2b 3c 5d');
});

test('rejects removing a rack that has members, and a spec with two racks', async () => {
  const { edit, pass } = await begun(3);
  edit({ racks: racksOf('abd') });
  assert.equal(
    (await pass()).blocked?.evidence,
    'example-3 was created for "c", which is no longer in spec.racks',
  );
  assert.match(
    cassandraSpec.safeParse({ racks: racksOf('ab') }).error?.message ?? '',
    /at least three racks/,
  );
});
