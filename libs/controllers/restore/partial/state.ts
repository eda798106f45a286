import { z } from 'zod';
import { partialTask, partOutcome } from '../../../members/backup/partial/job.ts';
import { dropsStatus } from '../../../members/backup/partial/resource.ts';
import { type RestoreSpec, restoreSpec } from '../../../members/backup/restore-resource.ts';
import type { Reason } from '../../../reconciler/contract.ts';

/** What a partial restore stores in the annotation `quorate.io/notes`. Pure. */

const { backup, from, of, at, database, listDrops } = restoreSpec.shape;

/** The part of the spec that is fixed once the restore has begun. */
const request = z.object({
  ...{ backup, from, of, at, listDrops },
  cluster: z.string(),
  database: database.unwrap().omit({ undo: true, keepReplaced: true }).optional(),
});

export type Request = z.infer<typeof request>;

export const requestIn = (spec: RestoreSpec): Request =>
  request.parse({ ...spec, cluster: spec.cluster.name });

const failure = z.object({ reason: z.custom<Reason>(), message: z.string() });

export type Failure = z.infer<typeof failure>;

const run = z.object({
  request,
  kind: z.string(),
  /** See `Part`. */
  id: z.string(),
  /** The Backup that was the latest at the start, if the request names no backup and no time. */
  latest: z.string().optional(),
  /** Absent while nothing is to be done. `recover` waits for the scratch cluster, and each of the others is a pod. */
  task: z.enum([...partialTask.options, 'recover', 'drops']).optional(),
  /** Numbers the pods of all tasks. */
  attempt: z.number(),
  /** Of the present task. */
  failures: z.number(),
  lastError: z.object({ code: z.string(), message: z.string() }).optional(),
  outcome: partOutcome.optional(),
  keptSinceMs: z.number().optional(),
  /** Why the kept data could not be dropped. */
  keptFor: z.string().optional(),
  listed: dropsStatus.optional(),
  failure: failure.optional(),
  /** It is tried again after the next edit of the spec. */
  undoFailure: z.object({ generation: z.number(), message: z.string() }).optional(),
});

export type Run = z.infer<typeof run>;

export const partialState = z.object({
  /** As for any Restore: retention may delete its backup. */
  isDone: z.literal(true).optional(),
  partial: run.optional(),
  /** On a tenant's Restore, once its delegate exists. `ended` is shown if the cluster's owner deletes that. */
  delegated: z.object({ ended: failure.extend({ isComplete: z.boolean() }).optional() }).optional(),
});

export type PartialState = z.infer<typeof partialState>;

/** On a delegate: `NAMESPACE/NAME/UID` of the tenant's Restore. */
export const requesterAnnotation = 'quorate.io/requested-by';

/** While the cluster may have a staging area, or an exchange may be half done. */
export const partialFinalizer = 'quorate.io/partial-restore';
