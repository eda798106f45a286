import { marginOf, marginWithHeirs } from '../../members/facts/serving.ts';
import { plannerFor } from '../../members/index.ts';
import type { Margin } from '../../reconciler/contract.ts';
import type { PostgresFacts } from './facts.ts';
import { postgresRules } from './rules.ts';
import { plan } from './runbook.ts';

/** To take over needs so many followers that one of them has every confirmed write, see situations/leading.ts. Pure. */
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
