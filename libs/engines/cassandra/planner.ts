import { plannerFor } from '../../sdk/internal/plan.ts';
import { cassandraRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(cassandraRules, 14, plan);
