import { plannerFor } from '../../members/index.ts';
import { mysqlRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(mysqlRules, 20, plan);
