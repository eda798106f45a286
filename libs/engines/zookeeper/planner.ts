import { plannerFor } from '../../sdk/plan.ts';
import { zookeeperRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(zookeeperRules, 12, plan);
