import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { decide } from '../../../reconciler/decide.ts';
import { simulated } from '../../testing/simulated.ts';
import type { PostgresFacts } from '../facts.ts';

test('only the recorded primary gets a lease, also while it waits for its only replica', async () => {
  const { engine, node, settle, nowMs } = simulated('postgres', { members: 2, durability: 'strict' });
  await settle();
  const [resource] = node.kube.kept(resourceTypeOf(engine.resource));
  const key = { engine: 'postgres', namespace: 'default', name: 'example' };
  const { signal } = new AbortController();
  async function leasesAskedBy(name: string): Promise<unknown[]> {
    const facts = (await engine.observe({ key, kube: node.kube, resource, signal })) as PostgresFacts;
    const member = facts.members[name];
    assert.ok(member?.ok);
    Object.assign(member.value, { isPrimary: true, isUnconfirmed: true });
    const { plan } = decide(engine, { spec: resource?.['spec'], deleting: false, facts, nowMs: nowMs() });
    return plan.steps.flatMap(({ step, subject }) => (step === 'renewLease' ? subject : []));
  }
  assert.deepEqual(await leasesAskedBy('example-2'), []);
  for (const process of node.running()) if (process.name === 'example-2') process.frozenTicks = 1000;
  node.tick();
  assert.deepEqual(await leasesAskedBy('example-1'), ['example-1']);
});
