/** `import … from 'quorate/sdk/plan'`: the pure part of `quorate/sdk`, for everything that a planner imports. */

export * from '../members/index.ts';
export type {
  BackupAccess,
  BackupDriver,
  BackupFile,
  Counts,
  LogArchiving,
  OpenBackup,
  StoredFile,
} from '../reconciler/backup.ts';
export type {
  ActContext,
  Answer,
  Blocked,
  ObserveContext,
  Observed,
  Related,
  Step,
  StepAction,
  StepOutcome,
} from '../reconciler/contract.ts';
export { z } from '../reconciler/zod.ts';
export * from './unstable/plan.ts';
