import { plannerFor } from '../../members/index.ts';
import { margin } from './fault-tolerance.ts';
import { etcdRules } from './rules.ts';
import { plan } from './runbook.ts';

/** Raise the version with every change of what the runbook decides. */
export const planner = { ...plannerFor(etcdRules, 12, plan), margin };
