import { catalogue, describeError, type ErrorCode, messageOf, QuorateError } from '../errors/catalogue.ts';
import { type Attempt, unrecorded } from './attempts.ts';
import type { ActContext, Engine, Step } from './contract.ts';
import type { Decision, StepRecord } from './decision.ts';
import { runStep, shortened } from './engine-calls.ts';
import { withoutSecrets } from './quoted-secrets.ts';

/**
 * Runs the steps in order. A failed precondition or an error invalidates the rest of the plan, which is recorded as
 * skipped. An independent step may fail without that effect. Error messages can quote secrets, so they are scrubbed.
 */
export async function act(
  engine: Engine,
  steps: Step[],
  context: ActContext,
  now: () => number,
  known: unknown,
  attempt: Attempt = unrecorded,
): Promise<{ records: StepRecord[]; error?: NonNullable<Decision['error']> }> {
  const records: StepRecord[] = [];
  let error: Decision['error'];
  let stopped = false;
  let disruptions = 0;
  for (const { step, subject, why, args, independent = false, disruptive } of steps) {
    const reported = { step, ...(subject !== undefined && { subject }), why };
    if (stopped) {
      records.push({ ...reported, outcome: 'skipped', durationMs: 0 });
      continue;
    }
    const startedMs = now();
    try {
      checkHeld(context.signal);
      // Only a new observation can show that the cluster has survived the first one.
      if (disruptive && ++disruptions > 1)
        throw new Error(`${step} is refused: it is the second disruptive step of one plan`);
      const action = engine.steps[step];
      if (!action) throw new Error(`engine ${engine.name} has no step ${step}`);
      const what = subject === undefined ? `the step ${step}` : `the step ${step} on ${subject}`;
      const result = await attempt(what, () => runStep(what, action, args, context));
      records.push({ ...reported, ...result, durationMs: now() - startedMs });
      stopped = result.outcome === 'moved';
    } catch (thrown) {
      const failure = describeFailure(thrown, context.signal);
      const { namespace, name } = context.key;
      error = { ...failure, message: shortened(withoutSecrets(failure.message, known, [namespace, name])) };
      records.push({ ...reported, outcome: 'failed', detail: error.message, durationMs: now() - startedMs });
      stopped = !independent;
    }
  }
  return { records, ...(error && { error }) };
}

/** Throws TASK_LOST when another worker may have the task by now. */
export function checkHeld(signal: AbortSignal): void {
  if (signal.aborted) throw new QuorateError('TASK_LOST', messageOf(signal.reason), {}, signal.reason);
}

/** Any error thrown after the task lock was lost is attributed to that loss. */
export function describeFailure(error: unknown, signal: AbortSignal): NonNullable<Decision['error']> {
  try {
    checkHeld(signal);
  } catch (lost) {
    return describeError(lost);
  }
  return { ...describeError(error), ...(hasOwnHelp(error) && { help: error.help }) };
}

/** A record stores an error's help only if its readers would not find that text in the catalogue. */
const hasOwnHelp = (error: unknown): error is QuorateError =>
  error instanceof QuorateError &&
  !(error.code in catalogue && catalogue[error.code as ErrorCode].help === error.help);
