import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { budgetShape } from '../../members/objects/pdb.ts';
import { storyOf } from './testing/scenario.ts';

type Told = Awaited<ReturnType<typeof storyOf>>;

/** How many pods must stay ready when nodes are drained. */
const least = ({ node }: Told) =>
  node.kube.kept(resourceTypes.budget).map((budget) => budgetShape(budget).minAvailable);

test('a drain may take a pod only while each shard has a replica that follows its primary', async () => {
  /** A replica that has lost its primary, though it is ready and answers. */
  let cutOff: string | undefined;
  const story = await storyOf(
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
  assert.deepEqual(least(story), [5]);
  cutOff = (await story.facts()).find(({ of }) => of !== null)?.id;
  await story.live(1);
  assert.deepEqual(least(story), [6]);
  cutOff = undefined;
  await story.live(1);
  assert.deepEqual(least(story), [5]);
});

test('no drain may take a pod of a cluster without replicas', async () => {
  assert.deepEqual(least(await storyOf({ shards: 3, replicas: 0 })), [3]);
});
