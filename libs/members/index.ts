/** The pure part of what engines share, so a planner may import it. runtime.ts has the part that does I/O. Both are public API. */

export { clusterBackup } from './backup/spec.ts';
export { type Facts, isKept, type PodFact } from './facts/facts.ts';
export { majorityOf } from './facts/serving.ts';
export { memberHost, memberName, memberNumber } from './names.ts';
export { standing } from './objects/ensure.ts';
export { giveRole, takeRole } from './objects/role-labels.ts';
export { planBy } from './plan.ts';
export { plannerFor } from './planner.ts';
export type { Rules, Template } from './rules.ts';
export {
  badName,
  dataFound,
  notBegun,
  originDamaged,
  paused,
  predecessorLeft,
} from './situations/bootstrap.ts';
export { opening } from './situations/opening.ts';
export { noting } from './situations/ordered-restore.ts';
export { correcting, renewing, starting, stopping, waiting, well } from './situations/ordered-set.ts';
export {
  claimMissing,
  imageCorrected,
  podFinished,
  specCorrected,
  versionCorrected,
} from './situations/pod-repair.ts';
export { correctingDown, forming, growing, returning, versionProven } from './situations/quorum.ts';
export { claimFor, ownPaths, paused as pausedField, preset, storage } from './spec/fields.ts';
export { podSpec } from './spec/pod.ts';
export { ownKind } from './spec/resource.ts';
export type { Notes } from './state.ts';
export { recordNotes } from './steps/plan.ts';
export { claimOf, type Decided, type Member, membersOf, podOf, type Situation, type World } from './world.ts';
