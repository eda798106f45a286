import { z } from 'zod';
import { refuseNewer } from '../compat/format.ts';
import { currentDecision, highestDecisionFormat } from '../compat/records.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { type Blocked, blockedSchema } from './blocked.ts';

/**
 * The decision record: a published format. docs/reference/decision-record.md and deploy/schemas/decision.schema.json are
 * generated from here. Once a version is released, a new field is optional, and any other change is a new format.
 */
export const decisionFormat = 1;

const condition = z.object({
  type: z.string().describe('The type of the condition, e.g. `Available`.'),
  status: z.enum(['True', 'False', 'Unknown']).describe('Whether it holds.'),
  reason: z.string().describe('The situation in one word.'),
  message: z.string().describe('The situation in one sentence.'),
});

const subject = z
  .string()
  .optional()
  .describe('The name of the member or object that it is about; absent where that is the custom resource.');

const plannedStep = z.object({
  step: z.string().describe("A name in the engine's table of steps, e.g. `createPod`."),
  subject,
  why: z.string().describe('What is done to what, and why, for people.'),
  args: z.unknown().describe('What the step was given, with secrets hidden.'),
  disruptive: z
    .literal(true)
    .optional()
    .describe('It takes a member, a vote or data away; at most one such step is in a plan.'),
  independent: z.literal(true).optional().describe('What comes after it is done also where it fails.'),
});

const plan = z.object({
  reason: z.string().describe('The situation that the facts were classified as, e.g. `QuorumLost`.'),
  message: z.string().describe('The same in one sentence, with names and numbers.'),
  about: z
    .array(z.string())
    .optional()
    .describe('The names of members and objects that it is about, beside the subjects of the steps.'),
  steps: z.array(plannedStep).describe('What is to be done, in order.'),
  status: z
    .looseObject({
      conditions: z
        .array(condition)
        .describe('The conditions, without their times, which the observer keeps.'),
    })
    .optional()
    .describe(
      "The status that follows for the custom resource; more fields are the engine's. Absent where there is no resource to write it to.",
    ),
  dueAtMs: z
    .number()
    .optional()
    .describe('When something is to be done because of the time alone, in milliseconds since 1970.'),
  requeueAfterMs: z
    .number()
    .optional()
    .describe(
      'A pass, or for a cluster at rest a look, is due after this long, in milliseconds, if no event comes first.',
    ),
  blocked: blockedSchema.optional().describe('Why the plan does not go on.'),
});

const stepRecord = z.object({
  step: z.string().describe('Its name, as in the plan.'),
  subject,
  why: z.string().describe('As in the plan.'),
  outcome: z
    .enum(['done', 'nothing', 'moved', 'failed', 'skipped'])
    .describe(
      '`done`; `nothing` was left to do; the world had `moved` since the facts were gathered; it `failed`; or it was `skipped`, because one before it moved or failed.',
    ),
  detail: z.string().optional().describe('What it found or did, or why it failed.'),
  object: z
    .object({
      kind: z.string().describe('Its kind, e.g. `Pod`.'),
      name: z.string().describe('Its name.'),
      uid: z.string().describe('Its uid, by which it is told from others of its name.'),
    })
    .optional()
    .describe('The object of Kubernetes that it made, changed or deleted, where it did.'),
  durationMs: z.number().describe('How long it took, in milliseconds.'),
});

const approval = z.object({
  state: z
    .enum(['accepted', 'held'])
    .describe(
      '`accepted`: the spec was recorded as accepted, and the next pass acts on it. `held`: `spec` is the accepted one; if there is none, no step of the plan ran.',
    ),
  reason: z
    .string()
    .optional()
    .describe('Why the edited spec is refused, e.g. `InvalidSpec`. Absent if it awaits approval.'),
  hash: z.string().optional().describe('The hash of the plan for the edited spec.'),
  blocked: blockedSchema.optional().describe('Why the edited spec waits.'),
});

export type Approval = z.infer<typeof approval>;

export const decisionSchema = z
  .object({
    format: z.literal(decisionFormat).describe('The format of this record.'),
    id: z.string().describe('Names the pass; unique.'),
    kube: z.string().describe('The id of the Kubernetes cluster under management.'),
    key: z.string().describe('The database cluster: `<engine>/<namespace>/<name>`.'),
    engine: z
      .object({
        name: z.string().describe('Its name, with which every key begins.'),
        version: z.number().describe('The version of its rules.'),
      })
      .describe('The engine that decided.'),
    worker: z.string().describe('The instance of the worker that ran the pass.'),
    sequence: z
      .int()
      .min(1)
      .optional()
      .describe(
        'Counts the records of this worker process about this cluster, from 1: a gap is a record that was lost.',
      ),
    wokenBy: z
      .array(z.string())
      .describe(
        'The ids of the events that woke the pass, newest last. None, if the pass before had asked for this one. `resync/…`: every cluster was woken, after the queue had lost what was due. `record/…`: a record was stored late, maybe after those of later passes. `look/…`: these members no longer answered as they had.',
      ),
    failures: z
      .int()
      .min(1)
      .optional()
      .describe('How many passes before this one ended with an error, one after the other; absent for none.'),
    traceId: z.string().describe('The trace of the newest of these events, as W3C Trace Context has it.'),
    spanId: z
      .string()
      .optional()
      .describe('The span of the pass in that trace; absent where nobody keeps the trace.'),
    time: z.string().describe('When the pass began, ISO 8601 in UTC.'),
    resource: z
      .object({
        uid: z.string().describe('Its uid: a successor of the same name is another resource.'),
        generation: z.number().describe('Its generation.'),
        resourceVersion: z.string().describe('Its version.'),
        deleting: z.literal(true).optional().describe('It was being deleted.'),
        leftAlone: z
          .string()
          .optional()
          .describe('Why it is left to another operator; nothing was observed or done then.'),
        handOver: z
          .record(z.string(), z.string().nullable())
          .optional()
          .describe(
            'The annotations by which it goes from one release of Quorate to another; only these were written.',
          ),
      })
      .optional()
      .describe('The custom resource as the pass read it; absent where there is none.'),
    spec: z
      .unknown()
      .describe(
        'The spec that was planned for, with its defaults and with secrets hidden. Where the schema refuses it, it is as it stands in the resource. `null`, if there is no resource.',
      ),
    facts: z.unknown().describe('What the pass saw, with secrets hidden: the same plan follows from it.'),
    cut: z
      .literal(true)
      .optional()
      .describe('It was larger than the bus takes, so spec and facts are `null`. It cannot be replayed.'),
    nowMs: z.number().describe('The time that the plan was given, in milliseconds since 1970.'),
    plan: plan.optional().describe('What was decided; absent where the pass ended before.'),
    approval: approval.optional().describe('What became of an edit that needs approval, or is refused.'),
    repeats: z
      .object({
        count: z.number().describe('How many.'),
        since: z.string().describe('When the first began.'),
        until: z.string().describe('When the last began.'),
      })
      .optional()
      .describe('Later passes that found and decided the same. Only in recordings of the first release.'),
    steps: z.array(stepRecord).describe('What came of the steps of the plan, in order.'),
    error: z
      .object({
        code: z.string().describe('Its code in the catalogue of errors.'),
        message: z.string().describe('What happened.'),
        retryable: z
          .boolean()
          .describe('Whether the same may succeed later without anybody changing anything.'),
        help: z.string().optional().describe('What to do about it, where the error is that of a database.'),
      })
      .optional()
      .describe('Why the pass ended early: what could not be read or planned, or which step failed.'),
    nothingNew: z
      .literal(true)
      .optional()
      .describe(
        'The pass did nothing, and planned the status that the resource had. The observer leaves it out.',
      ),
    durationMs: z
      .object({
        observe: z.number().describe('Gathering the facts.'),
        plan: z.number().describe('Deciding.'),
        act: z.number().describe('Running the steps.'),
      })
      .describe('How long each part of the pass took, in milliseconds.'),
  })
  .describe('The record of one pass: everything needed to say what was done and why, and to replay it.');

export type Decision = z.infer<typeof decisionSchema>;

/** A rule of its plan, or else an edit that waits for approval. */
export const blockedBy = ({ plan, approval }: Pick<Decision, 'plan' | 'approval'>): Blocked | undefined =>
  plan?.blocked ?? approval?.blocked;

/** After so many failures in a row, which take some 10 s, nobody should have to read a log to hear of them. */
const lastingFailures = 6;

/** It has failed as those before it. */
export const failsLastingly = ({ error, failures = 0 }: Decision): boolean =>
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
