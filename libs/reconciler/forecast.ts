import { currentObject } from '../compat/objects.ts';
import type {
  Blocked,
  ClusterStatus,
  Engine,
  FaultTolerance,
  Observed,
  Plan,
  Simulation,
} from './contract.ts';
import { type Course, courseOf, type Sighting, sightingOf } from './forecast-course.ts';
import { awaitingWindow, startingPhase, withoutWindows } from './maintenance.ts';
import type { StepDeclaration } from './step.ts';

/** What an engine would do from now on, if nothing else happened. */
export interface Forecast {
  /** In the facts, before anything is done. */
  margin: FaultTolerance | undefined;
  steps: ForecastStep[];
  /** `unfinished`: no steady state was reached within the time limit. */
  end: 'rests' | 'blocked' | 'unfinished';
  /** The reason of the last plan. */
  reason: string;
  message: string;
  status: ClusterStatus | undefined;
  blocked: Blocked | undefined;
  marginAtEnd: FaultTolerance | undefined;
  /** Simulated time until the last step. It is no estimate of real time. */
  simulatedMs: number;
  /** The steps from this index on wait for a maintenance window. */
  window?: { fromStep: number; message: string };
  /** Absent if nothing was simulated, and in a forecast of an earlier release. */
  course?: Course;
  /** Why Quorate would refuse to go back to the present spec afterwards, if that was simulated. */
  refusedRevert?: string;
}

export interface ForecastStep {
  /** The reconcile that does it, counted from 1. */
  pass: number;
  /** The situation that it is done in. */
  reason: string;
  step: string;
  /** The object or member that the step acts on, if any. */
  subject: string | undefined;
  why: string;
  disruptive: boolean;
  consequence?: StepDeclaration['consequence'];
  /** The lowest fault tolerance between this step and the next. */
  margin: FaultTolerance | undefined;
}

/** This long without a step counts as steady state. It must exceed every timeout in a plan. */
const restMs = 60_000;
/** A pod that waits for an object that does not exist is given up only after minutes. */
const restWhileStuckMs = 6 * 60_000;
/** A healthy cluster that has had no step for this long seldom has another. */
const settledMs = 5000;
/**
 * Nothing happens for minutes while such a pod waits, while clients change to TLS or from it, or once the cluster has settled.
 * Planning costs far more than a tick, so the simulation then plans less often.
 */
const ticksOfLongWait = 20;
/** A simulation that has not converged by then never will. */
const longestMs = 20 * 60_000;

/**
 * Repeats plan, act and tick until steady state. Only steps that change something are reported. Others, e.g. a
 * premature promotion, are retried as in real reconciles. `undefined` if the engine has no simulator or the facts are
 * unreadable. `giveWay` is awaited after each tick, because a simulation would otherwise block the event loop.
 */
export async function forecast<Spec, Facts>(
  engine: Forecasting<Spec, Facts> & Pick<Engine<Spec, Facts>, 'simulate'>,
  observed: Observed<Spec, Facts>,
  giveWay?: () => Promise<void>,
  /** The present spec, to learn whether the edit can be taken back. That doubles the work. */
  revertedSpec?: Spec,
): Promise<Forecast | undefined> {
  const simulation = engine.simulate?.({
    ...observed,
    resource: observed.resource && currentObject(observed.resource),
  });
  if (!simulation) return undefined;
  const lacksObjects = Boolean(observed.missing?.length);
  const found = await runToRest(engine, simulation, { wanted: observed.spec, lacksObjects }, giveWay);
  if (revertedSpec === undefined || found.end !== 'rests') return found;
  const { blocked } = await runToRest(engine, simulation, { wanted: revertedSpec, lacksObjects }, giveWay);
  return blocked ? { ...found, refusedRevert: blocked.evidence } : found;
}

type Forecasting<Spec, Facts> = Pick<
  Engine<Spec, Facts>,
  'plan' | 'margin' | 'vitals' | 'roles' | 'declaredSteps'
>;

async function runToRest<Spec, Facts>(
  engine: Forecasting<Spec, Facts>,
  simulation: Simulation<Facts>,
  { wanted, lacksObjects }: { wanted: Spec | undefined; lacksObjects: boolean },
  giveWay: (() => Promise<void>) | undefined,
): Promise<Forecast> {
  const nowMs = simulation.nowMs();
  let spec = wanted;
  const sightings: Sighting[] = [];
  let window: Forecast['window'];
  const toleranceNow = async () => engine.margin?.(await simulation.facts());
  const margin = await toleranceNow();
  const steps: ForecastStep[] = [];
  let lastStepMs = simulation.nowMs();
  let busyMs = lastStepMs;
  for (let pass = 1; ; pass++) {
    const facts = await simulation.facts();
    sightings.push(sightingOf(engine, facts));
    const last = steps.at(-1);
    if (last) last.margin = narrower(last.margin, engine.margin?.(facts));
    const plan = engine.plan(spec, facts, simulation.nowMs());
    if (plan.reason === awaitingWindow && plan.steps.length === 0) {
      window = { fromStep: steps.length, message: plan.message };
      spec = withoutWindows(spec);
      continue;
    }
    if (awaitsRotationGrace(plan) && Object(spec).rotation?.gracePeriod !== 0) {
      // The wait may take days, and changes nothing.
      spec = { ...spec, rotation: { ...Object(spec).rotation, gracePeriod: 0 } } as Spec;
      continue;
    }
    for (const planned of plan.steps) {
      const outcome = await simulation.act(planned);
      if (outcome === 'done' && !planned.isBookkeeping) {
        const { step, subject, why, disruptive = false } = planned;
        const consequence = engine.declaredSteps?.[step]?.consequence;
        steps.push({
          pass,
          reason: plan.reason,
          step,
          subject,
          why,
          disruptive,
          ...(consequence && { consequence }),
          margin: await toleranceNow(),
        });
        lastStepMs = simulation.nowMs();
      }
      if (outcome === 'moved' || outcome === 'failed') break;
    }
    // Stopped members report nothing, so the simulation does not know what is on their volumes.
    const isStart = plan.status?.['phase'] === startingPhase;
    const isStuck = lacksObjects && !plan.blocked && Boolean(engine.margin?.(facts)?.away.length);
    const awaitsClients = isTlsTurning(plan) && plan.steps.length === 0 && !plan.blocked;
    busyMs = awaitsClients ? simulation.nowMs() : Math.max(busyMs, lastStepMs);
    const isAtRest = isStart || simulation.nowMs() - busyMs >= (isStuck ? restWhileStuckMs : restMs);
    if (isAtRest || simulation.nowMs() - nowMs > longestMs) {
      const { reason, message, status, blocked } = plan;
      const end = !isAtRest ? 'unfinished' : blocked ? 'blocked' : 'rests';
      const [marginAtEnd, simulatedMs] = [isStart ? undefined : await toleranceNow(), lastStepMs - nowMs];
      return {
        margin,
        steps,
        end,
        reason,
        message,
        status,
        blocked,
        marginAtEnd,
        simulatedMs,
        course: courseOf(sightings, restartedInPlace(steps)),
        ...(window && { window }),
      };
    }
    const isLongWait = awaitsClients || simulation.nowMs() - busyMs >= restMs;
    const isSettled = plan.reason === 'Healthy' && simulation.nowMs() - busyMs >= settledMs;
    const pauseMs = isLongWait ? Infinity : isSettled ? (plan.requeueAfterMs ?? Infinity) : 0;
    wait(simulation, pauseMs);
    await giveWay?.();
  }
}

/** Runs the simulation for that long: at least for one tick, and at most for `ticksOfLongWait`. */
function wait(simulation: Simulation<unknown>, pauseMs: number): void {
  const endMs = simulation.nowMs() + pauseMs;
  for (let ticks = 0; ticks < ticksOfLongWait; ticks++) {
    simulation.tick();
    if (simulation.nowMs() >= endMs) return;
  }
}

const awaitsRotationGrace = ({ reason, steps }: Plan): boolean => reason === 'Rotating' && steps.length === 0;

const isTlsTurning = ({ status }: Plan): boolean =>
  status?.['phase'] !== 'Paused' &&
  status?.conditions.some(({ type, reason }) => type === 'SpecApplied' && reason === 'TlsTurning') === true;

const restartedInPlace = (steps: ForecastStep[]): string[] =>
  steps.flatMap(({ consequence, subject }) => (consequence === 'restartsServer' && subject ? subject : []));

/** How many more members can be lost. Negative if the cluster is unavailable. */
export const spareOf = ({ serving, needed }: FaultTolerance): number => serving - needed;

function narrower(
  before: FaultTolerance | undefined,
  now: FaultTolerance | undefined,
): FaultTolerance | undefined {
  if (before === undefined || now === undefined) return before ?? now;
  const difference = spareOf(now) - spareOf(before) || now.serving - before.serving;
  return difference < 0 ? now : before;
}
