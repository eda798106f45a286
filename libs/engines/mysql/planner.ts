import { plannerFor } from '../../sdk/internal/plan.ts';
import { mysqlRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(mysqlRules, 21, plan);
