import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels, resourceTypes } from '../../../kube/object.ts';
import { configAnnotation } from '../../../members/objects/pod.ts';
import { backToAnnotation } from '../../../members/state.ts';
import { logicalLine } from '../pod/major-upgrade.ts';
import { storyOf } from '../testing/scenario.ts';

const before = { members: 2, version: '15.18' };
const after = { members: 2, version: '17.12' };

type Story = Awaited<ReturnType<typeof storyOf>>;

const imagesOf = ({ node }: Story) => node.running().map(({ image }) => image.split(':')[1]);
const claimsOf = ({ node }: Story) => node.kube.kept(resourceTypes.claim).map(({ metadata }) => metadata);

async function untilSuccessorIsMade({ pods, node, pass }: Story): Promise<void> {
  for (let count = 0; pods().length < 3; count++) {
    assert.ok(count < 100, 'no successor is made');
    node.tick();
    await pass();
  }
}

test('another major version gets all data, and the volumes of before stay until a person goes back to them', async () => {
  const story = await storyOf(before);
  const old = claimsOf(story).map(({ uid }) => uid);
  story.edit(after);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.12', '17.12']);
  const kept = claimsOf(story).filter((claim) => claim.labels?.[labels.keepUntil] === 'forever');
  assert.deepEqual(
    kept.map(({ uid }) => uid),
    old,
  );
  assert.deepEqual(story.likeness.violations(), []);

  story.edit(before);
  await story.untilWell('VersionRefused');
  const { blocked } = await story.pass();
  assert.match(blocked?.action ?? '', /kubectl -n default annotate .*quorate.io\/back-to=15.18/);
  assert.deepEqual(imagesOf(story), ['17.12', '17.12'], 'nobody has said that it may');
  story.edit(before, { [backToAnnotation]: '15.18' });
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['15.18', '15.18']);
  const used = claimsOf(story).filter((claim) => claim.labels?.[labels.keepUntil] === undefined);
  assert.deepEqual(
    used.map(({ uid }) => uid),
    old,
  );
});

test('an upgrade that is given up while it copies leaves the cluster as it was', async () => {
  const story = await storyOf(before);
  const old = claimsOf(story).map(({ uid }) => uid);
  story.edit(after);
  await untilSuccessorIsMade(story);
  story.edit(before);
  await story.untilWell();
  assert.deepEqual(
    claimsOf(story).map(({ uid }) => uid),
    old,
  );
  assert.deepEqual(story.likeness.violations(), []);
});

test('a version that there is no image for can be corrected, also within its major version', async () => {
  const story = await storyOf(before);
  story.node.weather.missingImages.add('docker.io/library/postgres:17.99');
  story.edit({ ...before, version: '17.99' });
  await untilSuccessorIsMade(story);
  story.edit(after);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.12', '17.12']);
  assert.deepEqual(story.likeness.violations(), []);
});

test('a successor whose pod is lost keeps what it has copied, also when a later patch version is asked for', async () => {
  const story = await storyOf(before);
  story.edit(after);
  await untilSuccessorIsMade(story);
  const uid = claimsOf(story).at(-1)?.uid;
  story.edit({ ...after, version: '17.13' });
  const pod = story.pods().at(-1);
  if (pod) story.node.kube.remove(resourceTypes.pod, pod);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.13', '17.13']);
  assert.equal(claimsOf(story).filter((claim) => claim.uid === uid).length, 1);
});

test('nobody is told anything for an upgrade that cannot begin, and nobody restarts again for obstacles that come and go', async () => {
  const story = await storyOf(before);
  const { likeness, node, pass, pods } = story;
  const having = (line: string) =>
    pods().filter(({ metadata }) => metadata.annotations?.[configAnnotation]?.includes(line)).length;
  const passes = async (count: number) => {
    for (; count > 0; count--) {
      node.tick();
      await pass();
    }
  };
  likeness.obstacles.push('no room');
  story.edit(after);
  await passes(20);
  assert.equal((await pass()).blocked?.evidence, 'no room');
  assert.equal(having(logicalLine), 0);

  likeness.obstacles.pop();
  for (let count = 0; having(logicalLine) === 0; count++) {
    assert.ok(count < 20, 'it does not begin');
    await passes(1);
  }
  likeness.obstacles.push('no room');
  await passes(20);
  assert.equal((await pass()).blocked?.evidence, 'no room');
  assert.equal(having(logicalLine), 2);
  const limit = 'max_slot_wal_keep_size';
  assert.equal(having(limit), 0, 'it counts for the slots of others, too');

  likeness.obstacles.pop();
  await untilSuccessorIsMade(story);
  assert.equal(having(limit), 2, 'without it, a primary could run full');
});
