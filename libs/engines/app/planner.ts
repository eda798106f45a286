import { plannerFor } from '../../sdk/internal/plan.ts';
import { appRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Increment the version whenever the runbook's decisions change. */
export const planner = plannerFor(appRules, 11, plan);
