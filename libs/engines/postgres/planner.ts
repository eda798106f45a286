import { plannerFor } from '../../sdk/internal/plan.ts';
import { postgresRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(postgresRules, 20, plan);
