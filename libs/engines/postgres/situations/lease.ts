import type { Step } from '../../../sdk/internal/plan.ts';
import { postgresStep } from '../steps/builder.ts';
import { processOf } from '../steps/plan.ts';
import { isRunningPrimary, type World } from '../topology.ts';

/**
 * A primary whose standbys are silent soon refuses its clients (../pod/isolation.sh), unless Quorate tells it that it is still the
 * recorded primary. So the loss of its replicas alone ends no session. Pure.
 */
export function leaseSteps({ primary }: World): Step[] {
  if (!isRunningPrimary(primary) || !primary.report.isUnconfirmed) return [];
  const why = `${primary.name}: its standbys are silent; confirming that it is still the primary`;
  return [
    postgresStep('renewLease', { subject: primary.name, why, args: processOf(primary), independent: true }),
  ];
}
