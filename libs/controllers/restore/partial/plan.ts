import type { RestoreSpec } from '../../../members/backup/restore-resource.ts';
import type { Plan } from '../../../reconciler/contract.ts';
import type { PartialFacts } from './facts.ts';
import { report } from './status.ts';
import { planDelegation } from './tenant.ts';
import { planWork } from './work.ts';

/** A Restore with `spec.database` or `spec.listDrops`. One that names a cluster in another namespace only delegates. Pure. */
export function planPartial(spec: RestoreSpec | undefined, facts: PartialFacts, nowMs: number): Plan {
  const { partial } = facts;
  // A failed read must not take back a result.
  if (!partial.ok)
    return {
      ...report('Waiting', 'Unreadable', partial.error),
      ...(facts.resource.state.isDone && { status: undefined }),
    };
  if (partial.value && 'pods' in partial.value) return planWork({ ...facts, ...partial.value, spec, nowMs });
  if (partial.value && spec) return planDelegation(spec, facts, partial.value);
  return { reason: 'Gone', message: 'the Restore is being deleted', steps: [], status: undefined };
}
