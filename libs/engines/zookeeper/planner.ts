import { plannerFor } from '../../members/planner.ts';
import { zookeeperRules } from './rules.ts';
import { plan } from './runbook.ts';

export const planner = plannerFor(zookeeperRules, 4, plan);
