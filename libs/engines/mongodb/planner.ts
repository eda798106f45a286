import { plannerFor } from '../../sdk/internal/plan.ts';
import { mongodbRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Increment the version whenever the runbook's decisions change. */
export const planner = plannerFor(mongodbRules, 14, plan);
