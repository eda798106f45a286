import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels, resourceTypes } from '../../../kube/object.ts';
import { configAnnotation } from '../../../members/objects/pod.ts';
import { backToAnnotation } from '../../../members/state.ts';
import { logicalLine } from '../pod/major-upgrade.ts';
import { scenarioOf } from '../testing/scenario.ts';

const before = { members: 2, version: '15.18' };
const after = { members: 2, version: '17.12' };

type Scenario = Awaited<ReturnType<typeof scenarioOf>>;

const imagesOf = ({ node }: Scenario) => node.running().map(({ image }) => image.split(':')[1]);
const pvcsOf = ({ node }: Scenario) => node.kube.kept(resourceTypes.claim).map(({ metadata }) => metadata);

async function untilSuccessorIsMade({ pods, node, pass }: Scenario): Promise<void> {
  for (let count = 0; pods().length < 3; count++) {
    assert.ok(count < 100, 'no upgrade target is created');
    node.tick();
    await pass();
  }
}

test('a major upgrade copies all data and retains the old PVCs for a manual rollback', async () => {
  const story = await scenarioOf(before);
  const old = pvcsOf(story).map(({ uid }) => uid);
  story.edit(after);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.12', '17.12']);
  const kept = pvcsOf(story).filter((claim) => claim.labels?.[labels.keepUntil] === 'forever');
  assert.deepEqual(
    kept.map(({ uid }) => uid),
    old,
  );
  assert.deepEqual(story.simulator.violations(), []);

  story.edit(before);
  await story.untilWell('VersionRefused');
  const { blocked } = await story.pass();
  assert.match(blocked?.action ?? '', /kubectl -n default annotate .*quorate.io\/back-to=15.18/);
  assert.deepEqual(imagesOf(story), ['17.12', '17.12'], 'the rollback is not confirmed');
  story.edit(before, { [backToAnnotation]: '15.18' });
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['15.18', '15.18']);
  const used = pvcsOf(story).filter((claim) => claim.labels?.[labels.keepUntil] === undefined);
  assert.deepEqual(
    used.map(({ uid }) => uid),
    old,
  );
});

test('an upgrade cancelled during the copy leaves the cluster unchanged', async () => {
  const story = await scenarioOf(before);
  const old = pvcsOf(story).map(({ uid }) => uid);
  story.edit(after);
  await untilSuccessorIsMade(story);
  story.edit(before);
  await story.untilWell();
  assert.deepEqual(
    pvcsOf(story).map(({ uid }) => uid),
    old,
  );
  assert.deepEqual(story.simulator.violations(), []);
});

test('a version without an image can be corrected, also within its major version', async () => {
  const story = await scenarioOf(before);
  story.node.weather.missingImages.add('docker.io/library/postgres:17.99');
  story.edit({ ...before, version: '17.99' });
  await untilSuccessorIsMade(story);
  story.edit(after);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.12', '17.12']);
  assert.deepEqual(story.simulator.violations(), []);
});

test('an upgrade target keeps its copied data when its pod is lost, even with a later patch version in the spec', async () => {
  const story = await scenarioOf(before);
  story.edit(after);
  await untilSuccessorIsMade(story);
  const uid = pvcsOf(story).at(-1)?.uid;
  story.edit({ ...after, version: '17.13' });
  const pod = story.pods().at(-1);
  if (pod) story.node.kube.remove(resourceTypes.pod, pod);
  await story.untilWell();
  assert.deepEqual(imagesOf(story), ['17.13', '17.13']);
  assert.equal(pvcsOf(story).filter((claim) => claim.uid === uid).length, 1);
});

test('a blocked upgrade changes no settings, and intermittent blockers cause no further restarts', async () => {
  const story = await scenarioOf(before);
  const { simulator, node, pass, pods } = story;
  const having = (line: string) =>
    pods().filter(({ metadata }) => metadata.annotations?.[configAnnotation]?.includes(line)).length;
  const passes = async (count: number) => {
    for (; count > 0; count--) {
      node.tick();
      await pass();
    }
  };
  simulator.obstacles.push('no room');
  story.edit(after);
  await passes(20);
  assert.equal((await pass()).blocked?.evidence, 'no room');
  assert.equal(having(logicalLine), 0);

  simulator.obstacles.pop();
  for (let count = 0; having(logicalLine) === 0; count++) {
    assert.ok(count < 20, 'the upgrade does not start');
    await passes(1);
  }
  simulator.obstacles.push('no room');
  await passes(20);
  assert.equal((await pass()).blocked?.evidence, 'no room');
  assert.equal(having(logicalLine), 2);
  const limit = 'max_slot_wal_keep_size';
  assert.equal(having(limit), 0, 'the limit also applies to other slots');

  simulator.obstacles.pop();
  await untilSuccessorIsMade(story);
  assert.equal(having(limit), 2, "without the limit, the primary's volume could fill up");
});
