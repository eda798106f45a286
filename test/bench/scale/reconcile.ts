import assert from 'node:assert/strict';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import { type ReconcileOptions, runReconcile } from '../../../libs/reconciler/reconcile.ts';

/** One reconcile of a healthy cluster, as a worker runs it. */
export async function reconcileOnce(
  options: Pick<ReconcileOptions, 'engine' | 'kube' | 'key' | 'now'>,
): Promise<Decision> {
  const decision = await runReconcile({
    ...options,
    ...{ id: 'bench', traceId: 'bench', worker: 'bench', digestKey: 'bench', wokenBy: [] },
    scope: { namespaces: undefined, annotatedOnly: false },
    signal: AbortSignal.timeout(60_000),
  });
  assert.equal(decision.plan?.reason, 'Healthy', decision.error?.message ?? decision.plan?.message);
  return decision;
}
