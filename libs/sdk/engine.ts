/** `import … from 'quorate/sdk'`: all that an engine needs. See docs/development/outside-engines.md. */

export * from '../members/index.ts';
export * from '../members/runtime.ts';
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
