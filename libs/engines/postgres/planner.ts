import { marginOf, marginWithHeirs } from '../../members/facts/serving.ts';
import { plannerFor } from '../../members/index.ts';
import type { Margin } from '../../reconciler/contract.ts';
import type { PostgresFacts } from './facts.ts';
import { postgresRules } from './rules.ts';
import { plan } from './runbook.ts';

/** A failover needs enough standbys that one has every acknowledged write. See situations/failover.ts. Pure. */
function margin(facts: PostgresFacts): Margin | undefined {
  const counted = marginOf(postgresRules, facts);
  return (
    counted &&
    marginWithHeirs(
      counted,
      facts,
      ({ followers, copies }) => copies && Object.keys(followers).length - copies + 1,
    )
  );
}

export const planner = { ...plannerFor(postgresRules, 9, plan), margin };
