import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulated } from '../../libs/engines/testing/simulated.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import type { WrittenStatus } from '../../libs/reconciler/next-status.ts';
import { runReconcile } from '../../libs/reconciler/reconcile.ts';
import { everything } from '../../libs/reconciler/scope.ts';
import { writeDecision } from './observe.ts';

test('an observer that is behind does not take a planned restart of the leader for a failover', async () => {
  const { engine, node, edit, settle } = simulated('zookeeper');
  const { kube } = node;
  const key = { engine: engine.name, namespace: 'default', name: 'example' };
  const names = { id: 'id', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
  const { signal } = new AbortController();
  const pass = (): Promise<Decision> => {
    node.tick();
    return runReconcile({ engine, kube, key, scope: everything, now: node.nowMs, signal, ...names });
  };
  async function observe(decisions: Decision[]): Promise<WrittenStatus['failovers']> {
    for (const [index, decision] of decisions.entries()) {
      async function* later(): AsyncGenerator<Decision> {
        yield* decisions.slice(index + 1);
      }
      await writeDecision({ kube, engines: [engine], later, now: () => new Date(node.nowMs()) }, decision);
    }
    return ((kube.kept(resourceTypeOf(engine.resource))[0]?.['status'] ?? {}) as WrittenStatus).failovers;
  }

  await settle();
  const before = await observe([await pass()]);
  edit({ pod: { labels: { any: 'change' } } });
  const backlog = [await pass()];
  while (backlog.at(-1)?.plan?.reason !== 'Healthy' && backlog.length < 300) backlog.push(await pass());
  const after = await observe(backlog);
  assert.notEqual(after?.primaries[0]?.name, before?.primaries[0]?.name);
  assert.equal(after?.count, 0);
});
