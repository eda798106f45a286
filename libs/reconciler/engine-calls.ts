import { isError, QuorateError } from '../errors/catalogue.ts';
import { unlessAborted } from '../kube/exchange.ts';
import type { ActContext, Engine, ObserveContext, Poll, StepAction, StepOutcome } from './contract.ts';
import { withDeadline } from './deadline.ts';
import { kubeForCall } from './kube-for-call.ts';
import { inMebibytes, limits } from './limits.ts';
import { withReadLimit } from './read-limit.ts';

/** Every call of an engine that does I/O goes through here, so the limits hold also for an engine that ignores its signal. */

/** Returns a JSON copy of the facts, so that a record holds exactly what the plan saw. */
export async function runObserve(engine: Engine, context: ObserveContext): Promise<unknown> {
  const facts = await limited('the observation', limits.observeMs, context.signal, (signal) => {
    const observing = engine.observe({ ...context, kube: kubeForCall(context.kube, signal), signal });
    return unlessAborted(observing, context.signal);
  });
  return JSON.parse(limitedJson('the facts of an observation', facts));
}

export async function runPoll(look: Poll, address: string, signal: AbortSignal): Promise<unknown> {
  const answer = await limited('a health poll', limits.pollMs, signal, (own) =>
    unlessAborted(look.ask(address, own), signal),
  );
  limitedJson('the answer to a health poll', answer);
  return answer;
}

/** After the loss of its task a step is still awaited, so that the next reconcile in this process does not overlap it. */
export async function runStep(
  what: string,
  action: StepAction,
  args: unknown,
  context: ActContext,
): Promise<StepOutcome> {
  const result = await limited(what, limits.stepMs, context.signal, (signal) =>
    action(args, { ...context, kube: kubeForCall(context.kube, signal), signal }),
  );
  return typeof result.detail === 'string' ? { ...result, detail: shortened(result.detail) } : result;
}

/** A server chooses the length of its error messages. */
export const shortened = (text: string): string =>
  text.length > limits.messageLength ? `${text.slice(0, limits.messageLength).toWellFormed()}…` : text;

/** At the deadline the call's signal is aborted, and its connections are closed. */
async function limited<Result>(
  what: string,
  limitMs: number,
  signal: AbortSignal,
  run: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const abandon = new AbortController();
  const own = AbortSignal.any([signal, abandon.signal]);
  return withReadLimit({ abandoned: abandon.signal }, async () => {
    try {
      return await withDeadline(what, limitMs, run(own));
    } catch (error) {
      if (isError(error, 'DEADLINE_EXCEEDED')) abandon.abort(error);
      throw error;
    }
  });
}

function limitedJson(name: string, value: unknown): string {
  const json = JSON.stringify(value ?? null);
  if (json.length <= limits.factsBytes) return json;
  throw new QuorateError('ANSWER_TOO_LARGE', `the limit for ${name} is ${inMebibytes(limits.factsBytes)}`);
}
