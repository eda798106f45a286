/** The core of the SDK: what every engine is made of. docs/development/sdk.md explains each name. Pure. */

export { isKept, type PodFact } from '../members/facts/facts.ts';
export type { Effect } from '../members/gate/effects.ts';
export { survives } from '../members/health/model.ts';
export {
  answersIn,
  type HealthReport,
  leaderAmong,
  memberNames,
  type Observation,
  type ReplicaSet,
} from '../members/health/report.ts';
export { majorityOf, servesIn } from '../members/health/serving.ts';
export { memberHost, memberName } from '../members/names.ts';
export { recordNumber, recordState } from '../members/objects/record-state.ts';
export { planBy } from '../members/plan.ts';
export { plannerFor } from '../members/planner.ts';
export { change, finish, guard, idle, planned, repair } from '../members/precedence/classes.ts';
export { createMember } from '../members/provision/member.ts';
export { plannedUpdate } from '../members/rollout/update.ts';
export type { Rules, Template } from '../members/rules.ts';
export { ensuringObjects } from '../members/situations/ensure-objects.ts';
export { withOptionalPvcs } from '../members/spec/persistence.ts';
export { protections } from '../members/spec/protections.ts';
export { ownKind } from '../members/spec/resource.ts';
export type { SharedStepName } from '../members/steps/builder.ts';
export { deleteMember, deletePod, deletePvc } from '../members/steps/plan.ts';
export type { Decided, Situation } from '../members/world.ts';
export { highestNumber, membersOf, podOf, pvcOf, type World } from '../members/world.ts';
export type { Answer, StepAction } from '../reconciler/contract.ts';
export type { Protection } from '../reconciler/protection.ts';
export { declareSteps, done, moved, stepBuilder } from '../reconciler/step.ts';
export { z } from '../reconciler/zod.ts';
