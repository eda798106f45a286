import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { pdbShape } from '../../members/objects/pdb.ts';
import { scenarioOf } from './testing/scenario.ts';

type Actions = Awaited<ReturnType<typeof scenarioOf>>;

/** The PDB's minAvailable. */
const least = ({ node }: Actions) =>
  node.kube.kept(resourceTypes.budget).map((budget) => pdbShape(budget).minAvailable);

test('the PDB allows an eviction only while every shard has a connected replica', async () => {
  /** A ready, reachable replica whose replication link is down. */
  let cutOff: string | undefined;
  const scenario = await scenarioOf(
    { shards: 3, replicas: 1 },
    {
      speaking: (connect) => (ip, options) => {
        const client = connect(ip, options);
        const look = async () => {
          const fact = await client.look();
          return { ...fact, isLinked: fact.isLinked && fact.id !== cutOff };
        };
        return { ...client, look };
      },
    },
  );
  assert.deepEqual(least(scenario), [5]);
  cutOff = (await scenario.facts()).find(({ of }) => of !== null)?.id;
  await scenario.live(1);
  assert.deepEqual(least(scenario), [6]);
  cutOff = undefined;
  await scenario.live(1);
  assert.deepEqual(least(scenario), [5]);
});

test('the PDB allows no eviction in a cluster without replicas', async () => {
  assert.deepEqual(least(await scenarioOf({ shards: 3, replicas: 0 })), [3]);
});
