import { z } from 'zod';
import { backupJob, logJob } from '../job.ts';
import { dropsStatus } from './resource.ts';

/** The input and result of the pods of a partial restore. See reconciler/partial.ts. */

const servers = backupJob.pick({ hosts: true, tls: true });

/** The scratch cluster's Secrets. */
export const scratchFolders = { password: '/etc/quorate/scratch/password', tls: '/etc/quorate/scratch/tls' };

/**
 * - `check`: refuses what can be known before the backup is recovered.
 * - `copy`: loads the part from the scratch cluster, compares it, and gives it its name.
 * - `discard`: removes what a failed or cancelled `copy` has left.
 * - `undo`: brings back what was replaced.
 * - `expire`: drops what was set aside.
 */
export const partialTask = z.enum(['check', 'copy', 'discard', 'undo', 'expire']);

export type PartialTask = z.infer<typeof partialTask>;

export const partialJob = servers.extend({
  engine: z.string(),
  task: partialTask,
  part: z.object({
    id: z.string().regex(/^[0-9a-f]{16}$/),
    database: z.string(),
    table: z.string().optional(),
    tenant: z.object({ prefix: z.string(), extensions: z.array(z.string()) }).optional(),
  }),
  as: z.string().optional(),
  replace: z.boolean(),
  /** Only for `copy`. */
  scratch: servers.optional(),
  /** The smallest data volume of a member, and the size that the volumes may grow to. */
  volume: z.object({ bytes: z.number(), maxBytes: z.number() }).optional(),
});

export type PartialJob = z.infer<typeof partialJob>;

/** What the cluster has of a partial restore. */
export const partOutcome = z.object({
  name: z.string(),
  kept: z.string().optional(),
  isUndone: z.literal(true).optional(),
  /** What the comparison has covered. */
  checked: z.string(),
  notes: z.array(z.string()),
});

export type PartOutcome = z.infer<typeof partOutcome>;

/** Lists the drops in a cluster's archive. */
export const dropsJob = logJob.omit({ host: true, life: true }).extend({
  hosts: servers.shape.hosts,
  sinceMs: z.number(),
  untilMs: z.number(),
  database: z.string().optional(),
  table: z.string().optional(),
  /** Only the databases of this tenant. */
  prefix: z.string().optional(),
});

export type DropsJob = z.infer<typeof dropsJob>;

/** The termination message of both kinds of pod. `outcome` is absent if nothing was restored. */
export const partialReport = z.object({
  partial: z.object({ outcome: partOutcome.optional(), listed: dropsStatus.optional() }),
});

export type PartialReport = z.infer<typeof partialReport>['partial'];

export const partialProgress = z.object({ activity: z.string().max(500) });
