/** The pure part of what engines share, so a planner may import it. runtime.ts has the part that does I/O. Both are public API. */

export { type Facts, isKept, type PodFact, type PvcFact } from './facts/facts.ts';
export { majorityOf } from './health/serving.ts';
export { memberHost, memberName, memberNumber } from './names.ts';
export { recordState } from './objects/record-state.ts';
export { giveRole, takeRole } from './objects/role-labels.ts';
export { planBy } from './plan.ts';
export { plannerFor } from './planner.ts';
export { planned } from './precedence/classes.ts';
export { configReloaded } from './rollout/config-reload.ts';
export type { MemberProcess, NewMember, Rules, Template } from './rules.ts';
export {
  badName,
  dataFound,
  notBootstrapped,
  originDamaged,
  paused,
  predecessorLeft,
} from './situations/bootstrap.ts';
export { ensuringObjects } from './situations/ensure-objects.ts';
export { opening, podRepairs } from './situations/opening.ts';
export { recordingState } from './situations/ordered-restore.ts';
export { correcting, healthy, rollingUpdate, starting, stopping, waiting } from './situations/ordered-set.ts';
export { passwordMissing } from './situations/password.ts';
export {
  imageCorrected,
  podFinished,
  pvcMissing,
  specCorrected,
  versionCorrected,
} from './situations/pod-repair.ts';
export {
  addingMembers,
  bootstrapping,
  correctingDown,
  returning,
  returningWith,
  scalingOut,
  versionProven,
} from './situations/quorum.ts';
export { loaderLeft, loadingInto } from './situations/restore.ts';
export { clusterBackup } from './spec/backup.ts';
export { ownPaths, paused as pausedField, preset, pvcFor, storage } from './spec/fields.ts';
export { podSpec } from './spec/pod.ts';
export { ownKind } from './spec/resource.ts';
export type { StoredState } from './state/stored.ts';
export { type Decided, type Member, membersOf, podOf, pvcOf, type Situation, type World } from './world.ts';
