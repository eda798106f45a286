import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { labels, resourceTypes } from '../../kube/object.ts';
import type { StepAction } from '../../reconciler/contract.ts';
import { worldOf } from '../build-world.ts';
import { memberPvc, seenAnnotation } from '../objects/pvc.ts';
import { pvcFact, resourceFact } from '../observe/objects.ts';
import { sharedSteps } from '../steps/actions/table.ts';
import { cluster, rules } from '../testing/rules.ts';
import { deleteExpiredPvcs, keepPvc } from './keep-until.ts';
import { ensurePvcs } from './pvc-retention.ts';

const key = { engine: 'db', namespace: cluster.namespace, name: cluster.name };
const { signal } = new AbortController();
const spec = { version: '1.0.0', pod: {}, claim: {} };

/** One PVC, its facts, and a way to run steps on it. */
function claimed() {
  const kube = createMemoryKube();
  const claim = memberPvc(rules, cluster, rules.template(spec), 1);
  assert.ok(claim);
  kube.put(resourceTypes.claim, claim);
  const seen = () => kube.kept(resourceTypes.claim).map((each) => pvcFact(rules, each));
  const facts = () => ({ claims: { ok: true as const, value: seen() } });
  const actions: Record<string, StepAction> = sharedSteps(rules);
  const act = async (steps: { step: string; args: unknown }[]) => {
    for (const { step, args } of steps) await actions[step]?.(args, { key, kube, signal });
  };
  return { kube, seen, facts, act };
}

test("a PVC's retention annotation follows the spec", async () => {
  const { seen, facts, act } = claimed();
  const resource = resourceFact(rules, { apiVersion: 'x/v1', kind: 'Database', metadata: cluster });
  const nothing = { ok: true as const, value: [] };
  const stepsNow = () => {
    const others = { pods: nothing, services: nothing, budgets: nothing, members: {}, nodes: {} };
    const all = { ...key, resource, ...others, ...facts() };
    const world = worldOf(rules, spec, all, resource, 0);
    return ensurePvcs({ ...world, template: { ...world.template, keepAfterDelete: '7d' } });
  };
  assert.equal(seen()[0]?.afterDelete?.keep, 'forever');
  await act(stepsNow());
  assert.deepEqual([seen()[0]?.ownerUid, seen()[0]?.afterDelete?.keep], [cluster.uid, '7d']);
  assert.deepEqual(stepsNow(), []);
});

test('a retained PVC has no owner, and is deleted when it expires', async () => {
  const { kube, seen, facts, act } = claimed();
  const untilMs = Date.parse('2026-12-24T18:00:00Z');
  const [claim] = seen();
  assert.ok(claim);
  await act([keepPvc(claim, untilMs, 'a backup took its place', true)]);
  assert.deepEqual([seen()[0]?.ownerUid, seen()[0]?.keepUntilMs], [null, untilMs]);
  assert.deepEqual(deleteExpiredPvcs(facts(), untilMs - 5000), { steps: [], dueMs: 5000 });

  const [kept] = kube.kept(resourceTypes.claim);
  assert.equal(kept?.metadata.labels?.[labels.keepUntil], '2026-12-24T18.00.00Z');
  await act(deleteExpiredPvcs(facts(), untilMs).steps);
  assert.deepEqual(seen(), []);
});

test('a clone of a retained PVC does not expire with it', async () => {
  const { kube, seen, facts, act } = claimed();
  const [pvc = assert.fail()] = seen();
  await act([keepPvc(pvc, 0, 'replaced', true)]);
  assert.equal(deleteExpiredPvcs(facts(), 1000).steps.length, 1);
  const metadata = { annotations: { [seenAnnotation]: 'of-the-original' } };
  await kube.patch(resourceTypes.claim, key.namespace, pvc.name, { metadata });
  assert.deepEqual(deleteExpiredPvcs(facts(), 1000).steps, []);
});
