import { currentObject } from '../compat/objects.ts';
import type { Blocked, ClusterStatus, Engine, Margin, Observed } from './contract.ts';

/** What the plans of an engine would do from here on to the end, if nothing came in between. */
export interface Forecast {
  /** In the facts, before anything is done. */
  margin: Margin | undefined;
  steps: ForecastStep[];
  /** `unfinished`: it was not at rest when the bound was reached. */
  end: 'rests' | 'blocked' | 'unfinished';
  /** The last plan, in which it rests, is blocked or was left. */
  reason: string;
  message: string;
  status: ClusterStatus | undefined;
  blocked: Blocked | undefined;
  marginAtEnd: Margin | undefined;
  /** Simulated time until the last step. It is no estimate of real time. */
  simulatedMs: number;
}

export interface ForecastStep {
  /** The reconcile that does it, counted from 1. */
  pass: number;
  /** The situation that it is done in. */
  reason: string;
  step: string;
  /** The name of the object or member that it is about, where it is about one. */
  subject: string | undefined;
  why: string;
  disruptive: boolean;
  /** The narrowest from this step until the next one. */
  margin: Margin | undefined;
}

/** After so long without a step, nothing more is expected to happen; longer than any patience of a plan. */
const restMs = 60_000;
/** What has not come to rest by then never will. */
const longestMs = 20 * 60_000;

/**
 * Simulates forward: plan, act, let time pass, plan again, until nothing is done any more. Steps are those that
 * change something: one that finds nothing to do yet, e.g. a promotion too early, is tried again as in real passes.
 * `undefined` where the engine cannot simulate, or where the facts could not be read. `giveWay` is awaited after each moment: a
 * simulation waits for nothing, so nothing else in the process would run.
 */
export async function forecast<Spec, Facts>(
  engine: Pick<Engine<Spec, Facts>, 'plan' | 'margin' | 'simulate'>,
  observed: Observed<Spec, Facts>,
  giveWay?: () => Promise<void>,
): Promise<Forecast | undefined> {
  const simulation = engine.simulate?.({
    ...observed,
    resource: observed.resource && currentObject(observed.resource),
  });
  if (!simulation) return undefined;
  const { spec, nowMs } = observed;
  const marginNow = async () => engine.margin?.(await simulation.facts());
  const margin = await marginNow();
  const steps: ForecastStep[] = [];
  let lastStepMs = simulation.nowMs();
  for (let pass = 1; ; pass++) {
    const facts = await simulation.facts();
    const last = steps.at(-1);
    if (last) last.margin = narrower(last.margin, engine.margin?.(facts));
    const plan = engine.plan(spec, facts, simulation.nowMs());
    for (const planned of plan.steps) {
      const outcome = await simulation.act(planned);
      if (outcome === 'done') {
        const { step, subject, why, disruptive = false } = planned;
        steps.push({ pass, reason: plan.reason, step, subject, why, disruptive, margin: await marginNow() });
        lastStepMs = simulation.nowMs();
      }
      if (outcome === 'moved' || outcome === 'failed') break;
    }
    const isAtRest = simulation.nowMs() - lastStepMs >= restMs;
    if (isAtRest || simulation.nowMs() - nowMs > longestMs) {
      const { reason, message, status, blocked } = plan;
      const end = !isAtRest ? 'unfinished' : blocked ? 'blocked' : 'rests';
      const [marginAtEnd, simulatedMs] = [await marginNow(), lastStepMs - nowMs];
      return { margin, steps, end, reason, message, status, blocked, marginAtEnd, simulatedMs };
    }
    simulation.tick();
    await giveWay?.();
  }
}

/** How many more members may be lost before it serves no more; below 0 it does not serve. */
export const spareOf = ({ serving, needed }: Margin): number => serving - needed;

function narrower(before: Margin | undefined, now: Margin | undefined): Margin | undefined {
  if (before === undefined || now === undefined) return before ?? now;
  const difference = spareOf(now) - spareOf(before) || now.serving - before.serving;
  return difference < 0 ? now : before;
}
