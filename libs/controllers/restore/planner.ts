import { engineName, type RestoreSpec, restoreResource } from '../../members/backup/restore-resource.ts';
import type { Plan } from '../../reconciler/contract.ts';
import type { PartialFacts } from './partial/facts.ts';
import { planPartial } from './partial/plan.ts';
import { plan as planFor, type RestoreFacts } from './plan.ts';

/** A Restore has no runbook to trace, and the fourth parameter of its plan means something else. */
const plan = (spec: RestoreSpec | undefined, facts: RestoreFacts | PartialFacts, nowMs: number): Plan =>
  'partial' in facts ? planPartial(spec, facts, nowMs) : planFor(spec, facts, nowMs);

/** Increment the version whenever the same facts lead to a different plan. */
export const planner = { name: engineName, version: 10, resource: restoreResource, plan };
