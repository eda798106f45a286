import { z } from 'zod';
import { refuseNewer } from '../compat/format.ts';
import { currentDecision, highestDecisionFormat } from '../compat/records.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { type Blocked, blockedSchema } from './blocked.ts';
import { healthSchema } from './health.ts';

/**
 * The decision record is a published format. docs/reference/decision-record.md and deploy/schemas/decision.schema.json
 * are generated from it. After a release, new fields must be optional, and any other change needs a new format.
 */
export const decisionFormat = 1;

const condition = z.object({
  type: z.string().describe('The type of the condition, e.g. `Available`.'),
  status: z.enum(['True', 'False', 'Unknown']).describe('Status of the condition.'),
  reason: z.string().describe('Machine-readable reason for the status.'),
  message: z.string().describe('Human-readable explanation.'),
});

const subject = z
  .string()
  .optional()
  .describe('Name of the member or object that the step acts on. Absent for the custom resource itself.');

const plannedStep = z.object({
  step: z.string().describe("Name in the engine's step table, e.g. `createPod`."),
  subject,
  why: z.string().describe('Human-readable description of the action and its reason.'),
  args: z.unknown().describe('Arguments of the step, with secrets redacted.'),
  disruptive: z
    .literal(true)
    .optional()
    .describe('The step removes a member, a vote or data. A plan has at most one such step.'),
  independent: z.literal(true).optional().describe('Later steps run even if this one fails.'),
  isBookkeeping: z
    .literal(true)
    .optional()
    .describe(
      'The step only records existing state. It does not appear in forecasts, and gets no Event unless it fails.',
    ),
});

const plan = z.object({
  reason: z.string().describe('The situation that matched the facts, e.g. `QuorumLost`.'),
  message: z.string().describe('The situation as one sentence, with names and numbers.'),
  about: z
    .array(z.string())
    .optional()
    .describe('Names of affected members and objects, in addition to the subjects of the steps.'),
  steps: z.array(plannedStep).describe('The steps to run, in order.'),
  status: z
    .looseObject({
      conditions: z.array(condition).describe('The conditions, without timestamps. The observer adds those.'),
    })
    .optional()
    .describe(
      'Resulting status of the custom resource. The engine can add fields. Absent if the resource does not exist.',
    ),
  dueAtMs: z.number().optional().describe('When the next time-based action is due, in Unix milliseconds.'),
  unanswered: z
    .array(z.string())
    .optional()
    .describe(
      'The addresses of the members that run but do not answer. Set only if that is true of most members.',
    ),
  requeueAfterMs: z
    .number()
    .optional()
    .describe(
      'Delay until the next reconcile, or health poll for an idle cluster, in milliseconds. An event can trigger one earlier.',
    ),
  blocked: blockedSchema.optional().describe('Why the plan cannot proceed.'),
});

const stepRecord = z.object({
  step: z.string().describe('Step name, as in the plan.'),
  subject,
  why: z.string().describe('As in the plan.'),
  outcome: z
    .enum(['done', 'nothing', 'moved', 'failed', 'skipped'])
    .describe(
      '`done`; `nothing`: there was nothing left to do; `moved`: a precondition no longer held; `failed`; ' +
        '`skipped`: an earlier step moved or failed.',
    ),
  detail: z.string().optional().describe('What the step found or did, or why it failed.'),
  object: z
    .object({
      kind: z.string().describe('Object kind, e.g. `Pod`.'),
      name: z.string().describe('Object name.'),
      uid: z.string().describe('Object UID.'),
    })
    .optional()
    .describe('The Kubernetes object that the step created, changed or deleted, if any.'),
  durationMs: z.number().describe('Duration in milliseconds.'),
});

const approval = z.object({
  state: z
    .enum(['accepted', 'held'])
    .describe(
      '`accepted`: the spec was recorded as accepted, and the next reconcile acts on it. `held`: `spec` is the ' +
        'last accepted spec. If there is none, no step of the plan ran.',
    ),
  reason: z
    .string()
    .optional()
    .describe('Why the edited spec is refused, e.g. `InvalidSpec`. Absent if it awaits approval.'),
  hash: z.string().optional().describe('The hash of the plan for the edited spec.'),
  blocked: blockedSchema.optional().describe('Why the edited spec is not applied yet.'),
});

export type Approval = z.infer<typeof approval>;

export const decisionSchema = z
  .object({
    format: z.literal(decisionFormat).describe('Format version of this record.'),
    id: z.string().describe('Unique ID of the reconcile.'),
    kube: z.string().describe('ID of the managed Kubernetes cluster.'),
    key: z.string().describe('The database cluster: `<engine>/<namespace>/<name>`.'),
    engine: z
      .object({
        name: z.string().describe('Engine name, the first part of every key.'),
        version: z.number().describe("Version of the engine's rules."),
      })
      .describe('The engine that made the decision.'),
    worker: z.string().describe('The worker instance that ran the reconcile.'),
    sequence: z
      .int()
      .min(1)
      .optional()
      .describe(
        'Sequence number per worker process and cluster, starting at 1. A gap means that a record was lost.',
      ),
    wokenBy: z
      .array(z.string())
      .describe(
        'IDs of the events that triggered the reconcile, newest last. Empty if the previous reconcile requeued it. ' +
          '`resync/…`: all clusters were requeued after the queue lost its tasks. `record/…`: a record was stored ' +
          'late, possibly after newer ones. `look/…`: a health poll found a change on these members.',
      ),
    polledAtMs: z
      .record(z.string(), z.number())
      .optional()
      .describe(
        "For each member, when this worker's health polls last found it unchanged, in Unix milliseconds. An outage cannot have started earlier.",
      ),
    repeatedAtMs: z
      .number()
      .optional()
      .describe(
        "Start of this worker's last reconcile that was not recorded, because it repeated the record before this one.",
      ),
    failures: z
      .int()
      .min(1)
      .optional()
      .describe('Number of consecutive failed reconciles before this one. Absent if 0.'),
    traceId: z.string().describe('W3C Trace Context trace ID of the newest of these events.'),
    spanId: z
      .string()
      .optional()
      .describe('Span ID of the reconcile in that trace. Absent if the trace is not sampled.'),
    time: z.string().describe('Start time of the reconcile, ISO 8601 in UTC.'),
    resource: z
      .object({
        uid: z.string().describe('UID of the resource. A recreated resource has a new one.'),
        generation: z.number().describe('metadata.generation of the resource.'),
        resourceVersion: z.string().describe('metadata.resourceVersion of the resource.'),
        deleting: z.literal(true).optional().describe('The resource was being deleted.'),
        leftAlone: z
          .string()
          .optional()
          .describe('Why the resource is left to another operator. If set, nothing was observed or done.'),
        handOver: z
          .record(z.string(), z.string().nullable())
          .optional()
          .describe(
            'Annotations that move the resource between Quorate releases. If set, nothing else was written.',
          ),
      })
      .optional()
      .describe('The custom resource as the reconcile read it. Absent if it does not exist.'),
    spec: z
      .unknown()
      .describe(
        'The spec used for planning, with defaults applied and secrets redacted. A spec that fails validation ' +
          'appears as written. `null` if the resource does not exist.',
      ),
    facts: z
      .unknown()
      .describe('What the reconcile observed, with secrets redacted. Replaying it yields the same plan.'),
    cut: z
      .literal(true)
      .optional()
      .describe(
        "The record exceeded the bus's message size limit, so spec and facts are `null`. It cannot be replayed.",
      ),
    nowMs: z.number().describe('The time passed to the planner, in Unix milliseconds.'),
    plan: plan.optional().describe('The plan. Absent if the reconcile ended before planning.'),
    health: healthSchema
      .optional()
      .describe(
        'What the facts say of the members, for the status and the fleet metrics. Only for database clusters.',
      ),
    approval: approval.optional().describe('Outcome of an edit that needs approval or is refused.'),
    repeats: z
      .object({
        count: z.number().describe('Number of repeats.'),
        since: z.string().describe('Start time of the first repeat.'),
        until: z.string().describe('Start time of the last repeat.'),
      })
      .optional()
      .describe('Later reconciles with the same facts and plan. Only in recordings of the first release.'),
    steps: z.array(stepRecord).describe("Results of the plan's steps, in order."),
    error: z
      .object({
        code: z.string().describe('Code from the error catalogue.'),
        message: z.string().describe('What happened.'),
        retryable: z.boolean().describe('Whether a retry can succeed without intervention.'),
        help: z
          .string()
          .optional()
          .describe('Suggested remedy, unless it is the one in the error catalogue.'),
      })
      .optional()
      .describe('Why the reconcile ended early: what could not be read or planned, or which step failed.'),
    nothingNew: z
      .literal(true)
      .optional()
      .describe('The reconcile did nothing and left the status unchanged. The observer skips this record.'),
    durationMs: z
      .object({
        observe: z.number().describe('Gathering the facts.'),
        plan: z.number().describe('Planning.'),
        act: z.number().describe('Running the steps.'),
      })
      .describe('Duration of each phase of the reconcile, in milliseconds.'),
  })
  .describe('The record of one reconcile: everything needed to explain and replay it.');

export type Decision = z.infer<typeof decisionSchema>;

/** A rule of its plan, or else an edit that waits for approval. */
export const blockedBy = ({ plan, approval }: Pick<Decision, 'plan' | 'approval'>): Blocked | undefined =>
  plan?.blocked ?? approval?.blocked;

/** After this many consecutive failures (about 10 s), they are reported outside the log. */
const lastingFailures = 6;

export const failsPersistently = ({ error, failures = 0 }: Decision): boolean =>
  error !== undefined && failures >= lastingFailures;
export type StepRecord = z.infer<typeof stepRecord>;

/** Reads a record of any release so far. Throws FORMAT_NEWER, or DECISION_UNREADABLE with the field. */
export function readDecision(record: unknown): Decision {
  refuseNewer('a decision record', (record as { format?: unknown } | null)?.format, highestDecisionFormat);
  const read = decisionSchema.safeParse(currentDecision(record));
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw new QuorateError('DECISION_UNREADABLE', `${issue?.path.join('.')}: ${issue?.message}`);
}
