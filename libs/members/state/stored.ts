import { z } from 'zod';
import { sortedJson } from '../../reconciler/digest.ts';
import { lastRotation, rotationState } from './rotation.ts';
import { sourceState } from './source.ts';
import { certificateFiles } from './tls.ts';

/**
 * Persisted operator state, which must survive the deletion of every pod, PVC and Service. It is an annotation of the
 * custom resource, so it lives as long as the cluster. Each change is written before the action that it permits.
 */
export const stateAnnotation = 'quorate.io/notes';

/** Requests a rollback to this version's data, discarding later writes. */
export const backToAnnotation = 'quorate.io/back-to';

/** Far above any real ordinal, and far below what fits in a member name. Quorate never writes a higher value. */
export const storedNumber = z.number().int().min(0).max(99_999_999);

/** The fields that the shared part reads. An engine declares its own in `Rules.state`. */
const stateSchema = z.object({
  /**
   * The initial member count. Before the cluster has formed, 0 means bootstrap again, with ordinals after
   * `lastNumber`.
   */
  seeds: storedNumber,
  /** The group of each initial member. */
  seedGroups: z.array(z.string()).optional(),
  /** The highest ordinal ever assigned. None is assigned twice. */
  lastNumber: storedNumber,
  /** Once true, no member ever bootstraps a new cluster. */
  formed: z.boolean(),
  /** It was bootstrapped with `spec.persistence: false`. */
  isThrowAway: z.literal(true).optional(),
  /** When it last lost its data. `isPending`: what is left of it is still being deleted. See situations/start-empty.ts. */
  dataLoss: z
    .object({ atMs: z.number(), evidence: z.string(), isPending: z.literal(true).optional() })
    .optional(),
  /** A logical restore is pending. Clients cannot reach the cluster until it completes. */
  loading: z.literal(true).optional(),
  /** How often the pod that loads a backup has failed for an unknown cause. */
  failedLoads: z.number().int().optional(),
  /** The version that members start with, so that recreating a pod never upgrades it by accident. */
  version: z.string(),
  /** The last `spec.config` with which the cluster was healthy, as JSON. See situations/config-rollback.ts. */
  workingConfig: z.string().optional(),
  /** The digest of a later config that failed, and why. `pod`: the digest of the `spec.pod` that it crashed with. */
  refusedConfig: z.object({ attempt: z.string(), why: z.string(), pod: z.string().optional() }).optional(),
  /** Scheduled time of the last requested backup, in Unix milliseconds. */
  backedUpAtMs: z.number().int().optional(),
  /** That of the last one that was not an extra backup. The schedule may have changed since. */
  scheduledAtMs: z.number().int().optional(),
  /** The same two for each of `spec.backup.schedules`, and when its first backup was requested. */
  schedules: z
    .record(
      z.string(),
      z.object({
        sinceMs: z.number().int(),
        backedUpAtMs: z.number().int(),
        scheduledAtMs: z.number().int().optional(),
      }),
    )
    .optional(),
  /** The data is a one-time copy that has yet to be compared with its source. */
  copyCheck: z.literal('due').optional(),
  /** Since then the log does not continue the earlier one, as after a major upgrade. */
  newLogAtMs: z.number().int().optional(),
  /** When the last drill was requested. */
  drilledAtMs: z.number().int().optional(),
  /** The members were stopped on request, and have not all started since `startedAtMs`. */
  stop: z.object({ startedAtMs: z.number().optional() }).optional(),
  /** The requested switchover in progress, and when it was accepted. */
  switchover: z.object({ to: z.string(), atMs: z.number() }).optional(),
  /** The member that gets a new PVC next, see storage/surge.ts. */
  storageMove: z.object({ member: z.string(), phase: z.enum(['adding', 'draining', 'noRoom']) }).optional(),
  /** Replication from `spec.source`. */
  source: sourceState.optional(),
  /** The previous version, while an upgrade is in progress. */
  upgradingFrom: z.string().optional(),
  /** Members may list each other under TLS addresses, with this certificate. */
  tls: certificateFiles.optional(),
  rotation: rotationState.optional(),
  rotated: lastRotation.optional(),
  /** See rotation/schedule.ts. */
  rotationScheduleFromMs: z.number().optional(),
  /** The voters' names, for databases that cannot report them without quorum. */
  voters: z.array(z.string()).optional(),
  /** The primary that Quorate chose, for databases without elections. */
  leader: z
    .object({
      name: z.string(),
      /** The uid of its PVC. Another PVC with the same name does not have its data. */
      claim: z.string(),
      /**
       * The process of each replica that was pointed at this primary, by member name. Any of them may have
       * acknowledged writes.
       */
      followers: z.record(z.string(), z.string()),
      /**
       * Identifies the replication history shared by the members that have all its data. Failover is allowed only
       * while this is set, because the primary then accepts no unreplicated writes.
       */
      history: z.string().optional(),
      /** The target of a switchover in progress. Either member may be the primary by now. */
      heir: z.string().optional(),
      /** Since when a majority of the members has run without a connection to it. See nodes/partition.ts. */
      cutOffAtMs: z.number().optional(),
      /**
       * How many followers have each acknowledged write, if more than one may be required. Absent if failover is not
       * allowed.
       */
      copies: z.number().int().min(1).optional(),
      /** The primary's timeline, for databases that start a new one at each promotion. */
      timeline: z.number().int().min(1).optional(),
    })
    .optional(),
});

export type StoredState = z.infer<typeof stateSchema>;

export type StateFact =
  { state: 'absent' } | { state: 'recorded'; notes: StoredState } | { state: 'damaged'; text: string };

/** Rejects state with more initial members than the kind allows. Quorate cannot have written it. */
export function parseState(
  text: string | undefined,
  maxMembers: number,
  state?: z.ZodType<object>,
): StateFact {
  if (text === undefined) return { state: 'absent' };
  try {
    const stored: unknown = JSON.parse(text);
    const notes = { ...stateSchema.parse(stored), ...state?.parse(stored) };
    if (notes.seeds <= maxMembers) return { state: 'recorded', notes };
  } catch {
    // Not JSON, or not of the schema.
  }
  return { state: 'damaged', text };
}

/** The ordinals of the initial members of an unformed cluster: the last ones assigned. */
export const seedNumbers = ({ seeds, lastNumber }: StoredState): number[] =>
  Array.from({ length: seeds }, (_, index) => lastNumber - seeds + 1 + index);

/** Whether the initial members are recorded. */
export const hasBootstrapped = (notes: StoredState | undefined): boolean =>
  notes !== undefined && (notes.formed || notes.seeds > 0);

/** Whether clients may connect. Before that, no write was acknowledged. */
export const isOpen = (notes: StoredState | undefined): boolean => notes?.formed === true && !notes.loading;

export const formatState = (notes: StoredState): string => sortedJson(notes);

/** What was recorded before the bootstrap, and outlasts it. */
export const beforeBootstrap = ({
  source,
  copyCheck,
  dataLoss,
  newLogAtMs,
}: Partial<StoredState> = {}): Partial<StoredState> => ({
  ...(source && { source }),
  ...(copyCheck && { copyCheck }),
  ...(dataLoss && { dataLoss, newLogAtMs }),
});
