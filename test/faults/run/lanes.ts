import type { ProgramPaths } from '../../../services/cli/toolchain/programs.ts';
import { type CaseResult, type Known, runCase } from './case.ts';
import { type Lane, startLane } from './lane.ts';
import type { Case } from './sweep.ts';

/** The lanes of a run, each started when it is first needed. */
export interface Lanes {
  /** Runs the cases, one per lane at a time, and calls `told` with each result. */
  run(cases: readonly Case[], reported: (result: CaseResult) => void): Promise<CaseResult[]>;
  /** Which writes each scenario of a sweep has, by plan and scenario. */
  readonly writes: Map<string, Map<string, string[]>>;
  /** Stops everything, even in the middle of a case. */
  stop(): Promise<void>;
}

interface Slot {
  lane?: Promise<Lane> | undefined;
}

export function openLanes(programs: ProgramPaths, count: number, seed: number): Lanes {
  const slots: Slot[] = Array.from({ length: count }, () => ({}));
  const known = new Map<string, Known>();
  const writes: Lanes['writes'] = new Map();
  let stopped = false;

  const knownOf = (plan: string): Known => {
    const found = known.get(plan) ?? { undisturbed: new Map(), writes: new Map() };
    known.set(plan, found);
    writes.set(plan, found.writes);
    return found;
  };
  async function runOn(slot: Slot, each: Case): Promise<CaseResult> {
    slot.lane ??= startLane(programs);
    const lane = await slot.lane;
    const result = await runCase(each, lane, knownOf(each.plan), seed);
    if (result.failure === undefined) return result;
    // Discard the lane, so that its state cannot affect other cases.
    const logs = await lane.stop('logs');
    slot.lane = undefined;
    return { ...result, failure: `${result.failure}\nlogs: ${logs}` };
  }

  return {
    async run(cases, reported) {
      const results: CaseResult[] = [];
      const waiting = cases.values();
      const runWaiting = async (slot: Slot) => {
        for (const each of waiting) {
          if (stopped) return;
          const result = await runOn(slot, each);
          results.push(result);
          reported(result);
        }
      };
      await Promise.all(slots.slice(0, cases.length).map(runWaiting));
      return results;
    },
    writes,
    async stop() {
      stopped = true;
      // Includes lanes that are still starting. One that failed to start has already cleaned up and reported it.
      const lanes = await Promise.allSettled(slots.map(({ lane }) => lane));
      await Promise.all(lanes.map((lane) => lane.status === 'fulfilled' && lane.value?.stop()));
    },
  };
}
