import { z } from 'zod';
import { RecentlyUsed } from '../../libs/members/client/expiring.ts';
import type { PollResult } from '../../libs/queue/health-polls.ts';
import type { Ending } from '../../libs/queue/run.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import {
  answersOf,
  baselineOf,
  changedSince,
  type PollBaseline,
  watchOf,
} from '../../libs/reconciler/poll.ts';
import { version } from '../../libs/service/version.ts';
import { urgencyOfPoll } from './urgency.ts';

/** The baseline that a reconcile leaves for health polls. */
const noteSchema = z.object({
  /** The Quorate version. Another version may decide differently, so it reconciles first. */
  by: z.string(),
  sight: z.object({
    members: z.record(z.string(), z.object({ address: z.string(), said: z.string().optional() })),
    critical: z.array(z.string()).optional(),
  }) satisfies z.ZodType<PollBaseline>,
  /** When the next full reconcile is due. */
  passAtMs: z.number(),
});

const byline = ({ name, version: engineVersion }: Engine): string => `${version} ${name} ${engineVersion}`;

/** The longest polling interval. */
export const longestMs = 10_000;

/** The polling interval of critical members. */
export const criticalMs = 2000;

/** A reconcile that has not begun this long after its time is late. */
const lateMs = 1000;

/** Polls are stateless, so the clock selects those that query all members. The window allows for a late one. */
function dueIn({ members, critical }: PollBaseline, nowMs: number): PollBaseline {
  if (!critical || nowMs % longestMs < 1.25 * criticalMs) return { members };
  return { members: Object.fromEntries(Object.entries(members).filter(([name]) => critical.includes(name))) };
}

/** Polls need steady state. Members can fail without an event at any other time too, e.g. while the plan waits for another one. */
function untilAskedAgainMs({ look }: Engine, { facts, wokenBy }: Decision, pollMs: number): number {
  if (!look || !facts) return Number.POSITIVE_INFINITY;
  if (wokenBy.length > 0 && look.critical?.(facts).length) return criticalMs;
  const mustAskAgain = look.mustAskAgain?.(facts) ?? Object.keys(look.answers(facts) ?? {}).length > 0;
  if (!mustAskAgain) return Number.POSITIVE_INFINITY;
  return wokenBy.length > 0 ? pollMs : longestMs;
}

/** The reconcile interval of a cluster that depends on unwatched objects. It matches the kubelet's Secret refresh. */
const unwatchedMs = 60_000;

function untilRereadMs({ look }: Engine, { facts, approval }: Decision): number {
  // An edit may be refused for an object that is not watched, and its user is waiting.
  if (approval?.reason !== undefined) return longestMs;
  if (look?.isPartlyRead?.(facts)) return longestMs;
  return look?.isUnwatched?.(facts) ? unwatchedMs : Number.POSITIVE_INFINITY;
}

/** Health polls replace the reconciles of idle clusters, and make no Kubernetes API requests. */
export interface Polls {
  /** Compares the members with the baseline. The trigger names those that changed. */
  look(engine: Engine, note: unknown, signal: AbortSignal, key?: string): Promise<PollResult>;
  /** By member: when a poll of this process last found it unchanged. Each time is given out once, for the next record. */
  takeTimes(key: string): Pick<Decision, 'polledAtMs'>;
  /** The requeue and polls that follow a reconcile. */
  after(engine: Engine, decision: Decision): Ending;
}

/** `periodMs` is the longest time between two reconciles of an idle cluster. */
export function createPolls(options: {
  periodMs: number;
  /** For a cluster without critical members. */
  pollMs?: number;
  count: (engine: string, outcome: 'same' | 'changed') => void;
  now?: () => number;
  random?: () => number;
}): Polls {
  const { periodMs, pollMs = longestMs, count, now = Date.now, random = Math.random } = options;
  const intervalOf = ({ critical }: PollBaseline): number => (critical ? criticalMs : pollMs);
  const noteOf = (engine: Engine, sight: PollBaseline, passAtMs: number): z.infer<typeof noteSchema> => ({
    by: byline(engine),
    sight,
    passAtMs,
  });
  const unchangedAtMs = new RecentlyUsed<Record<string, number>>();
  return {
    takeTimes(key) {
      const polledAtMs = unchangedAtMs.get(key);
      unchangedAtMs.delete(key);
      return polledAtMs ? { polledAtMs } : {};
    },
    async look(engine, given, signal, key) {
      const { data: note } = noteSchema.safeParse(given);
      if (note?.by !== byline(engine)) return 'unknown';
      // More than a period remains if a clock was set back, or the period was shortened. Polls go on while the reconcile is
      // overdue, because its task may wait in a long queue.
      if (note.passAtMs - now() > periodMs) return 'unknown';
      const startedMs = now();
      const due = dueIn(note.sight, startedMs);
      const changed = await changedSince(engine, due, signal);
      if (key !== undefined && changed.length === 0) {
        const times = Object.entries(due.members).flatMap(([name, { said }]) =>
          said ? [[name, startedMs] as const] : [],
        );
        unchangedAtMs.set(key, { ...unchangedAtMs.get(key), ...Object.fromEntries(times) });
      }
      count(engine.name, changed.length === 0 ? 'same' : 'changed');
      if (changed.length === 0) return 'same';
      const names = changed.map(({ name }) => name);
      return { eventId: `look/${names.join(',')}`, urgency: urgencyOfPoll(changed, note.sight) };
    },
    after(engine, decision) {
      // A held plan needs no requeue, because its approval is an event.
      const isHeld = decision.approval?.state === 'held' && decision.steps.length === 0;
      if (isHeld && decision.plan?.steps.length) return { requeueAfterMs: longestMs };
      const { dueAtMs = Number.POSITIVE_INFINITY } = decision.plan ?? {};
      const { requeueAfterMs: plannedMs = Math.max(0, dueAtMs - now()) } = decision.plan ?? {};
      const requeueAfterMs = Math.min(plannedMs, untilAskedAgainMs(engine, decision, pollMs));
      const sight = Number.isFinite(requeueAfterMs) ? baselineOf(engine, decision) : undefined;
      if (sight === undefined) {
        // Also a cluster without polls rereads its Secrets. A deleted one has no status.
        const dueMs = Math.min(
          requeueAfterMs,
          decision.plan?.status ? untilRereadMs(engine, decision) : Infinity,
        );
        if (!Number.isFinite(dueMs)) return {};
        // After a fault the status ages for a while, and the next fault must be noticed no later than the first.
        const answers = decision.plan?.steps.length === 0 ? answersOf(engine, decision) : undefined;
        const polled = answers ?? watchOf(engine, decision);
        if (!polled || Object.keys(polled.members).length === 0) return { requeueAfterMs: dueMs };
        const look = { everyMs: intervalOf(polled), note: noteOf(engine, polled, now() + dueMs) };
        // Otherwise the polls only stand in for a reconcile that is late.
        const comeBetween = look.everyMs < Math.min(dueMs, longestMs);
        return {
          requeueAfterMs: dueMs,
          look: comeBetween ? look : { ...look, firstAfterMs: Math.max(look.everyMs, dueMs + lateMs) },
        };
      }
      const restMs = Math.min(periodMs, untilRereadMs(engine, decision));
      // Jitter, for clusters that were triggered together.
      const passAtMs = Math.min(dueAtMs, Math.round(now() + restMs * (0.75 + random() / 4)));
      const note = noteOf(engine, sight, passAtMs);
      const look = { everyMs: Math.min(requeueAfterMs, intervalOf(sight)), note };
      return { requeueAfterMs: Math.max(0, passAtMs - now()), look };
    },
  };
}
