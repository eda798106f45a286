import { plannerFor } from '../../sdk/plan.ts';
import { natsRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Increment the version whenever the runbook's decisions change. */
export const planner = plannerFor(natsRules, 16, plan);
