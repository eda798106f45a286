import { plannerFor } from '../../sdk/internal/plan.ts';
import { kafkaRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(kafkaRules, 18, plan);
