import { setTimeout as sleep } from 'node:timers/promises';
import { type Compared, compare } from '../../libs/members/contents/compare.ts';
import type { SourceSession } from '../../libs/reconciler/source.ts';

/** The comparison of one promotion: first while the source serves, then what is left once it has stopped. */

/** A difference is looked at again this often, so that `Blocked` ends once it is mended. */
const againMs = 10_000;

/** How often the replication is looked after during a comparison. */
const tendMs = 1000;

export interface Tending {
  /** Shows the activity, and throws if the comparison must end. Resolves with whether clients write to the source. */
  tend(activity: string): Promise<boolean>;
  signal: AbortSignal;
}

export interface SourceComparison {
  /** When the bulk was found equal. */
  comparedMs: number | undefined;
  differences: string[];
  skipped: string[];
  /** Does nothing if its last result is still good. */
  beforePause(tending: Tending): Promise<void>;
  /** Resolves with a function that takes its result back. */
  atRest(tending: Tending): Promise<() => void>;
}

export function sourceComparison(session: SourceSession): SourceComparison {
  let compared: Compared = new Map();
  let dueMs = 0;

  async function run(isAtRest: boolean, { tend, signal }: Tending): Promise<void> {
    const ended = new AbortController();
    let tendedMs = Date.now();
    async function pace(activity: string): Promise<void> {
      const workedMs = Date.now() - tendedMs;
      if (workedMs < tendMs) return;
      // The source's clients get half of the time.
      if ((await tend(activity)) && !isAtRest)
        await sleep(Math.min(workedMs, 10 * tendMs), undefined, { signal });
      tendedMs = Date.now();
    }
    try {
      const own = isAtRest || session.contents ? await session.compare(isAtRest) : [];
      const pair =
        own.length === 0 && (await session.contents?.(isAtRest, AbortSignal.any([signal, ended.signal])));
      const found = pair ? await compare({ ...pair, compared, isAtRest, pace }) : undefined;
      const remedy = found?.differences.length && session.remedy ? [session.remedy] : [];
      state.differences = [...own, ...(found?.differences ?? []).slice(0, 15), ...remedy];
      state.skipped = (found?.skipped ?? []).map((text) => `not compared: ${text}`);
      state.comparedMs = state.differences.length > 0 ? undefined : (state.comparedMs ?? Date.now());
      dueMs = Date.now() + againMs;
    } finally {
      ended.abort();
    }
  }

  const state: SourceComparison = {
    comparedMs: undefined,
    differences: [],
    skipped: [],
    async beforePause(tending) {
      if (state.comparedMs === undefined && Date.now() >= dueMs) await run(false, tending);
    },
    async atRest(tending) {
      const [before, tables] = [{ ...state }, new Map(compared)];
      await run(true, tending);
      return () => {
        Object.assign(state, before);
        compared = tables;
      };
    },
  };
  return state;
}
