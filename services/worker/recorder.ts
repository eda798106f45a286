import { createHash } from 'node:crypto';
import { type Decision, failsLastingly, type StepRecord } from '../../libs/reconciler/decision.ts';

/** A record at least this often, so that a history tells that a cluster at rest is looked after. */
const longestMs = 3_600_000;

/**
 * Of so many clusters, those that had a pass last, the last record is remembered, in some 3 MB: a worker must not grow
 * with all the clusters that there ever were. The next pass of one that is forgotten is recorded.
 */
const mostRemembered = 10_000;

/** What a worker remembers of its last record about a cluster: a cache, and nothing is wrong when it is lost. */
interface Last {
  timeMs: number;
  digest: string;
  sequence: number;
}

/**
 * Decides which passes are recorded: all but those that nothing had woken, that did nothing, and that found, decided and
 * failed at the very same as the last record of this worker about the cluster. What fails for hours would fill the stream,
 * and everybody's Events. Where another worker has recorded something else since, the status follows from that, and its
 * change wakes a pass, which is recorded.
 */
export interface Recorder {
  /** The record with its number; `undefined` for a pass that is not recorded. */
  next(decision: Decision): Decision | undefined;
  /** The next pass is recorded: of this cluster, or of all, whose last records may be lost. */
  forget(key?: string): void;
}

export function createRecorder(most = mostRemembered): Recorder {
  /** The one that was touched longest ago comes first. */
  const lasts = new Map<string, Last>();
  return {
    next(decision) {
      const { key, time } = decision;
      const last = lasts.get(key);
      const digest = digestOf(decision);
      const timeMs = Date.parse(time);
      const isRecent = last !== undefined && timeMs - last.timeMs < longestMs;
      const isKnown = isRecent && last.digest === digest && isQuiet(decision);
      const next = isKnown ? last : { timeMs, digest, sequence: (last?.sequence ?? 0) + 1 };
      lasts.delete(key);
      lasts.set(key, next);
      const [oldest] = lasts.keys();
      if (lasts.size > most && oldest !== undefined) lasts.delete(oldest);
      return isKnown ? undefined : { ...decision, sequence: next.sequence };
    },
    forget(key) {
      const forgotten = key === undefined ? [...lasts.values()] : [lasts.get(key)];
      for (const last of forgotten) if (last) last.digest = '';
    },
  };
}

/** Nobody waits to see it in a record. */
const isQuiet = ({ wokenBy, steps, error }: Decision): boolean =>
  wokenBy.length === 0 && (steps.length === 0 || (error !== undefined && !steps.some(hasDone)));

const hasDone = ({ outcome }: StepRecord): boolean => outcome === 'done';

/** What was seen and decided, but for when and how fast. */
function digestOf(decision: Decision): string {
  const { engine, resource, spec, facts, plan, approval, error, nothingNew } = decision;
  const failure = error && [error, failsLastingly(decision)];
  return createHash('sha256')
    .update(JSON.stringify([engine, resource, spec, facts, plan, approval, failure, nothingNew]))
    .digest('base64');
}
