import { plannerFor } from '../../sdk/internal/plan.ts';
import { etcdRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Increment the version whenever the runbook's decisions change. */
export const planner = plannerFor(etcdRules, 22, plan);
