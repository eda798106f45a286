import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../kube/definition.ts';
import { commandAnnotations } from '../members/state/commands.ts';
import { departureAnnotation, switchoverAnnotation } from '../members/state/departure.ts';
import { labelledPrimaries } from '../members/testing/client-checks.ts';
import { pacer } from '../members/testing/pace.ts';
import { withheld } from '../reconciler/testing/guards.ts';
import { plans, type Scene, scenesOf } from './testing/scene.ts';
import { reconcileOnce, type Simulated, simulated } from './testing/simulated.ts';

/** A member that has lost its role ends its sessions. test/e2e/sessions.test.ts has the real servers and drivers. */

/** Switches over, with a worker that dies at that patch. Returns whether it came so far. */
async function switchOver(name: Simulated, fatalPatch: number): Promise<boolean> {
  const { engine, node, settle, pods } = simulated(name);
  await settle();
  const primaries = (): string[] => labelledPrimaries(node);
  const annotations = { [commandAnnotations.switchoverTo]: 'example-2' };
  await node.kube.patch(resourceTypeOf(engine.resource), 'default', 'example', { metadata: { annotations } });
  let [patches, isDead, leftMs] = [0, false, Infinity];
  const patch: typeof node.kube.patch = async (...args) => {
    isDead ||= patches++ === fatalPatch;
    if (isDead) throw new Error('the worker has died');
    const patched = await node.kube.patch(...args);
    assert.ok(primaries().length <= 1);
    leftMs = primaries().includes('example-1') ? Infinity : Math.min(leftMs, node.nowMs());
    return patched;
  };
  const rounds: number[] = [];
  const pace = pacer(node);
  for (const endMs = node.nowMs() + 30_000; node.nowMs() < endMs; isDead = false) {
    const { plan, steps } = await reconcileOnce(engine, { ...node, kube: { ...node.kube, patch } });
    assert.ok(isDead || steps.every(({ outcome }) => outcome !== 'failed'), JSON.stringify(steps));
    for (const { subject } of steps.filter(
      ({ step, outcome }) => step === 'endSessions' && outcome === 'done',
    )) {
      assert.equal(subject, 'example-1');
      rounds.push(node.nowMs() - leftMs);
    }
    if (plan) pace(plan);
  }
  assert.deepEqual(primaries(), ['example-2']);
  assert.ok(rounds.length <= 7 && Math.max(...rounds) >= 15_000, `rounds after ${rounds} ms`);
  const marks = [departureAnnotation, switchoverAnnotation];
  assert.ok(pods().every(({ metadata }) => marks.every((mark) => !metadata.annotations?.[mark])));
  return patches > fatalPatch;
}

const requested = (it: Scene): Scene =>
  it
    .set(it.resource, { commands: { switchoverTo: 'example-2' } })
    .set(it.notes, { switchover: { to: 'example-2', atMs: it.nowMs } });

const left = (it: Scene, member: number, more: object = {}): Scene =>
  it.pod(member, { departure: { role: 'primary', atMs: it.nowMs, ...more } });

for (const name of ['mysql', 'redis with one shard'] as const) {
  test(`${name}: a former primary ends its sessions a few times, wherever the worker dies`, async () => {
    let fatalPatch = 0;
    while (await switchOver(name, fatalPatch)) fatalPatch++;
    assert.ok(fatalPatch > 5);
  });

  test(`${name}: one plan switches over, moves the Service, and then ends the sessions`, async () => {
    const { steps } = (await scenesOf(name)(requested)()).plan();
    assert.match(
      steps.map(({ step }) => step).join(' '),
      /annotatePod (handOver|recordNotes letLead) pointService setLabels setLabels awaitService endSessions/,
    );
  });
}

const given = scenesOf('mysql');

withheld(
  'a round',
  given((it) => left(it, 2)),
  plans('endSessions'),
  {
    'it has that role again': (it) => left(it, 2, { role: 'replica' }),
    'the next round is not due': (it) => left(it, 2, { endedMs: it.nowMs }),
    'it is one of several primaries': (it) => it.says(2, { isPrimary: true }),
    'it does not answer': (it) => it.silent(2).set(it.podOf(2), { role: undefined }),
    'the cluster is paused': (it) => it.set(it.spec, { paused: true }),
  },
);

withheld(
  'a round after a cutover',
  given((it) => left(it.says(1, { isReadOnly: true }), 1, { isCutover: true })),
  plans('endSessions', 1),
  {
    'the last one is over': (it) => left(it, 1, { isCutover: true, isOver: true }),
    'the cluster takes writes again': (it) => it.says(1, { isReadOnly: undefined }),
  },
);

withheld(
  "removing a primary's label after an interrupted switchover",
  given((it) => it.pod(1, { isSwitchingOver: true }).silent(1)),
  plans('setLabels', 1),
  { 'no switchover has begun': (it) => it.set(it.podOf(1), { isSwitchingOver: undefined }) },
);

test('a primary whose switchover has failed stays in its Service, and loses its mark', async () => {
  const { steps } = (await given((it) => it.pod(1, { isSwitchingOver: true }))()).plan();
  assert.deepEqual(
    steps
      .filter(({ subject }) => subject === 'example-1')
      .map(({ step }) => step)
      .slice(0, 1),
    ['annotatePod'],
  );
  assert.ok(steps.every(({ step }) => step !== 'setLabels'));
});

test('a MySQL replica that has left the group ends its sessions before it rejoins', async () => {
  const it = await given((each) => each.says(3, { state: 'offline', group: [], has: '' }))();
  assert.ok(JSON.stringify(it.plan().steps[0]).includes(departureAnnotation));
  left(it, 3, { role: 'replica' }).set(it.podOf(3), { role: undefined });
  assert.partialDeepStrictEqual(it.plan().steps[0], { step: 'endSessions', subject: 'example-3' });
});
