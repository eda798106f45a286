import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, labels } from '../../../kube/object.ts';
import { storyOf } from '../testing/scenario.ts';

const isPrimary = ({ metadata }: KubeObject) => metadata.labels?.[labels.role] === 'primary';

test('a primary whose pod is being deleted is succeeded while it still writes what it has', async () => {
  const story = await storyOf({ members: 3 });
  const pod = story.pods().find(isPrimary);
  const process = story.node.running().find(({ name }) => name === pod?.metadata.name);
  assert.ok(pod && process);
  // It lets nobody in, and its replicas hear it.
  process.hiddenTicks = Number.POSITIVE_INFINITY;
  assert.match((await story.pass()).message, /does not answer, but .* hears it/);
  pod.metadata.deletionTimestamp = new Date(0).toISOString();
  for (let count = 0; count < 10; count++) await story.pass();
  const [heir, ...others] = story.pods().filter(isPrimary);
  assert.deepEqual(others, []);
  assert.notEqual(heir?.metadata.name, pod.metadata.name);
  assert.deepEqual(story.likeness.violations(), []);
  assert.ok(story.node.running().includes(process), 'it has not ended meanwhile');
});
