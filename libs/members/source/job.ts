import { z } from 'zod';
import { phases, storedSource } from '../spec/source.ts';
import { certificateFiles } from '../state/tls.ts';

/**
 * The protocol between the plan and the pod `<cluster>-source`, which replicates from `spec.source`.
 *
 * 1. The pod starts with a `SourceJob`: what to replicate from. A different job needs a new pod.
 * 2. The plan writes an `Order` into an annotation of the pod: which phase to work on (state/source.ts).
 * 3. Each reconcile fetches the pod's `SourceReport`. Once that says `isDone`, the plan records the next phase, and orders it.
 *
 * Only the plan changes the phase, so a new pod carries on where the last one stopped. None of the three holds a secret. Their keys
 * are stored on running pods, so they cannot be renamed.
 */

export const sourcePodName = (cluster: string): string => `${cluster}-source`;

export const orderAnnotation = 'quorate.io/order';

/** The kubelet keeps the annotation in a file of this folder. */
export const orderFolder = '/etc/quorate/order';

/** Another port of the source's host. Without a Secret, it needs no login. */
const sourceCompanion = z.object({
  port: z.number(),
  secret: z.string().optional(),
  secretKey: z.string().optional(),
});

export type SourceCompanion = z.infer<typeof sourceCompanion>;

export const companionFolder = '/etc/quorate/companion';

export const sourceJob = z.object({
  /** The name of the engine whose `SourceDriver` the pod runs, and the kind of the cluster's resource. */
  engine: z.string(),
  kind: z.string(),
  /** `spec.source`. */
  source: storedSource,
  /** Eight hex digits that are unique to the cluster, for the names of its objects on the source, such as a replication slot. */
  id: z.string(),
  /** Set for `spec.source.adopt`. `isDump`: the data is copied while clients are paused. `mayRestart`: the user allows one restart. */
  adoption: z.object({ isDump: z.boolean(), mayRestart: z.boolean() }).optional(),
  /** From the engine's `Rules.source.companion`. */
  companion: sourceCompanion.optional(),
  /** The database version of the cluster, and the size of each of its volumes. The check compares the source with both. */
  version: z.string(),
  roomBytes: z.number().optional(),
  /** What the engine's `Rules.source.settings` has taken from the spec. */
  settings: z.record(z.string(), z.unknown()),
  /** Set if the cluster's own members need TLS. */
  tls: certificateFiles.optional(),
  /** This pod only checks the source. It starts before the cluster's password exists, so another pod does the rest. */
  isCheck: z.literal(true).optional(),
});

export type SourceJob = z.infer<typeof sourceJob>;

/** A pod of an adopted workload that is not the source itself. */
const otherPod = z.object({ name: z.string(), ip: z.string() });

export const order = z.object({
  /** `Checking` precedes the first member. */
  phase: z.enum(['Checking', ...phases]),
  /** When the phase began. A report counts only if it has the same phase and time. */
  sinceMs: z.number(),
  /** The DNS names of the cluster's primary, and of all its members. */
  primary: z.string().optional(),
  members: z.array(z.string()),

  // For a promotion or a demotion.

  /** The promotion does not wait for the source. */
  isForced: z.literal(true).optional(),
  /** The user agreed to discard writes that the source does not have. */
  mayDiscard: z.literal(true).optional(),
  /** A log position of the source: the one that a promotion waits for, and afterwards the one that it reached. */
  position: z.string().optional(),
  /** The cluster's own last log position when it was demoted. Its source may lack writes up to there. */
  demotedAt: z.string().optional(),
  /** The cluster took no writes before this demotion, so it has nothing to hand over. */
  wasReadOnly: z.literal(true).optional(),

  // For an adoption.

  /** The pod may restart the source, if the source still is this process: the `restart.run` of an earlier report. */
  endsRun: z.string().optional(),
  /** The pod checks that each of these replicates from the source, and has no data of its own. */
  otherPods: z.array(otherPod).optional(),
  /** When the cutover paused the source's clients. While this is set, the pod keeps them locked out of the source. */
  pausedMs: z.number().optional(),
  /** The cutover has failed, so the pod lets the clients into the source again. */
  reopens: z.literal(true).optional(),
  /**
   * After the cutover, the source keeps running and rejects its clients until this time. Clients that still have its IP in a DNS
   * cache then fail at once and reconnect. If the source were gone, they would wait for minutes.
   */
  fencedUntilMs: z.number().optional(),
});

export type Order = z.infer<typeof order>;

export const sourceReport = order.pick({ phase: true, sinceMs: true }).extend({
  /** The phase's work is done. */
  isDone: z.literal(true).optional(),
  /** What the pod is doing or waiting for, for the status. */
  activity: z.string().optional(),
  /** The initial copy is running. */
  isCopying: z.literal(true).optional(),
  /** The copy is being compared with the source. */
  isComparing: z.literal(true).optional(),
  /** When the bulk of the data was found equal. From then on, the source's clients may stop. */
  comparedMs: z.number().optional(),
  /** An adoption has done all that it can while clients write, so the plan may pause them. */
  isPausable: z.literal(true).optional(),
  /** The answer to `reopens`: the source accepts its clients again. */
  isReopened: z.literal(true).optional(),
  /** An adopted source needs a restart. `mount` must be a persistent volume, and `run` identifies its process. */
  restart: z.object({ mount: z.string(), run: z.string() }).optional(),
  /** The order's `otherPods` that were checked. `why` is set for one that is no replica. */
  otherPods: z.array(otherPod.extend({ why: z.string().optional() })).optional(),
  /** Problems that need a person, each with its remedy. */
  problems: z.array(z.string()).optional(),
  /** The last error. The pod retries. */
  trouble: z.string().optional(),
  /** What is not copied from the source. */
  skipped: z.array(z.string()).optional(),
  /** How far the cluster is behind. It is rounded, because every change is a status update. */
  lag: z.string().optional(),
  isSourceWritable: z.boolean().optional(),
  /** The log position that ends the phase: the source's in a promotion, and the cluster's own in a demotion. */
  position: z.string().optional(),
  /** When the source took its last write. */
  lastWriteMs: z.number().optional(),
  /** After a promotion: the source has writes that the cluster lacks. */
  warning: z.string().optional(),
});

/** Activities that the CLI waits for. */
export const awaiting = {
  demotion: 'the source takes writes: demote it',
  clients: 'the source takes writes: stop its clients',
};

export type SourceReport = z.infer<typeof sourceReport>;
