import { failoverTolerance, faultToleranceOf } from '../../members/facts/serving.ts';
import { plannerFor } from '../../members/index.ts';
import type { FaultTolerance } from '../../reconciler/contract.ts';
import type { PostgresFacts } from './facts.ts';
import { postgresRules } from './rules.ts';
import { plan } from './runbook.ts';

/** A failover needs enough standbys that one has every acknowledged write. See situations/failover.ts. Pure. */
function margin(facts: PostgresFacts): FaultTolerance | undefined {
  const counted = faultToleranceOf(postgresRules, facts);
  return (
    counted &&
    failoverTolerance(
      counted,
      facts,
      ({ followers, copies }) => copies && Object.keys(followers).length - copies + 1,
    )
  );
}

export const planner = { ...plannerFor(postgresRules, 15, plan), margin };
