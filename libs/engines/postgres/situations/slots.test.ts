import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { decide } from '../../../reconciler/decide.ts';
import { simulated } from '../../testing/simulated.ts';
import type { PostgresFacts } from '../facts.ts';
import { memberSlotName, noSlotSync } from '../slots.ts';

test('after the last failover slot is dropped, a replica syncs until its copy is gone', async () => {
  const { engine, node, settle, nowMs } = simulated('postgres', { members: 2 });
  await settle();
  const [resource] = node.kube.kept(resourceTypeOf(engine.resource));
  const key = { engine: 'postgres', namespace: 'default', name: 'example' };
  const { signal } = new AbortController();
  const facts = (await engine.observe({ key, kube: node.kube, resource, signal })) as PostgresFacts;
  const slot = memberSlotName(2);
  const stepsWith = (synced: string[]) => {
    for (const member of Object.values(facts.members)) {
      assert.ok(member.ok);
      const slots = member.value.isPrimary
        ? { physical: [slot], awaited: [slot] }
        : { synced, streamsFrom: slot };
      member.value.slotSync = { ...noSlotSync, ...slots };
    }
    const { plan } = decide(engine, { spec: resource?.['spec'], deleting: false, facts, nowMs: nowMs() });
    return plan.steps.map(({ step }) => step);
  };
  assert.deepEqual(stepsWith(['cdc']), []);
  assert.deepEqual(stepsWith([]), ['keepMemberSlots', 'streamFrom']);
});
