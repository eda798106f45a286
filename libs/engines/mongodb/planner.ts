import { plannerFor } from '../../members/index.ts';
import { mongodbRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Raise the version with every change of what the runbook decides. */
export const planner = plannerFor(mongodbRules, 4, plan);
