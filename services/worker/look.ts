import { z } from 'zod';
import type { Looked } from '../../libs/queue/looks.ts';
import type { Ending } from '../../libs/queue/run.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { changedSince, type Sight, sightOf } from '../../libs/reconciler/poll.ts';
import { version } from '../../libs/service/version.ts';

/** What a pass leaves for the looks at a cluster at rest. */
const noteSchema = z.object({
  /** Another release may see more, or decide otherwise: what one has seen at rest, the next gives a pass. */
  by: z.string(),
  sight: z.object({
    members: z.record(z.string(), z.object({ address: z.string(), said: z.string() })),
    critical: z.array(z.string()).optional(),
  }) satisfies z.ZodType<Sight>,
  /** When it is time for a pass, whatever a look would find. */
  passAtMs: z.number(),
});

const byline = ({ name, version: engineVersion }: Engine): string => `${version} ${name} ${engineVersion}`;

/** However seldom a plan wants to be made again, members are looked at this often, in milliseconds. */
const longestMs = 10_000;

/** So often critical members are looked at, in milliseconds. */
const criticalMs = 2000;

/** Looks remember nothing, so the clock tells which of the frequent ones asks all members. The window allows for a late one. */
function dueIn({ members, critical }: Sight, nowMs: number): Sight {
  if (!critical || nowMs % longestMs < 1.25 * criticalMs) return { members };
  return { members: Object.fromEntries(Object.entries(members).filter(([name]) => critical.includes(name))) };
}

/** Looks begin after a pass that nothing woke. A member may fail before that, and no event tells of it for a minute. */
function untilAskedAgainMs({ look }: Engine, { facts, wokenBy }: Decision): number {
  if (!look || !facts) return Number.POSITIVE_INFINITY;
  if (wokenBy.length > 0 && look.critical?.(facts).length) return criticalMs;
  return Object.keys(look.answers(facts) ?? {}).length > 0 ? longestMs : Number.POSITIVE_INFINITY;
}

/** So often a cluster at rest gets a pass that goes by something unwatched, in milliseconds: as often as a pod hears of its Secrets. */
const unwatchedMs = 60_000;

/** Looks at clusters at rest, which take the place of passes and cost no request to the Kubernetes API. */
export interface Looks {
  /** Asks the members whether all is as the note says. What wakes a pass names those that have changed. */
  look(engine: Engine, note: unknown, signal: AbortSignal): Promise<Looked>;
  /** How a run ends that has made this pass. */
  after(engine: Engine, decision: Decision): Ending;
}

/** `periodMs`: the longest time between two passes of a cluster at rest. `count` is told of every look. */
export function createLooks(options: {
  periodMs: number;
  count: (engine: string, outcome: 'same' | 'changed') => void;
  now?: () => number;
  random?: () => number;
}): Looks {
  const { periodMs, count, now = Date.now, random = Math.random } = options;
  return {
    async look(engine, given, signal) {
      const { data: note } = noteSchema.safeParse(given);
      if (note?.by !== byline(engine)) return 'unknown';
      const leftMs = note.passAtMs - now();
      // More is left where a clock was set back, or the period is shorter than it was.
      if (leftMs <= 0 || leftMs > periodMs) return 'unknown';
      const changed = await changedSince(engine, dueIn(note.sight, now()), signal);
      count(engine.name, changed.length === 0 ? 'same' : 'changed');
      return changed.length === 0 ? 'same' : { eventId: `look/${changed.join(',')}` };
    },
    after(engine, decision) {
      // The plan asks to go on at once, but none of its steps may run before an approval, which is an event.
      const isHeld = decision.approval?.state === 'held' && decision.steps.length === 0;
      if (isHeld && decision.plan?.steps.length) return { requeueAfterMs: longestMs };
      const { dueAtMs = Number.POSITIVE_INFINITY } = decision.plan ?? {};
      const { requeueAfterMs: plannedMs = Math.max(0, dueAtMs - now()) } = decision.plan ?? {};
      const requeueAfterMs = Math.min(plannedMs, untilAskedAgainMs(engine, decision));
      if (requeueAfterMs === Number.POSITIVE_INFINITY) return {};
      const sight = sightOf(engine, decision);
      if (sight === undefined) return { requeueAfterMs };
      const restMs = engine.look?.isUnwatched?.(decision.facts) ? Math.min(periodMs, unwatchedMs) : periodMs;
      // Clusters that were all woken at once drift apart by this.
      const passAtMs = Math.min(dueAtMs, Math.round(now() + restMs * (0.75 + random() / 4)));
      const note: z.infer<typeof noteSchema> = { by: byline(engine), sight, passAtMs };
      const look = { everyMs: Math.min(requeueAfterMs, sight.critical ? criticalMs : longestMs), note };
      return { requeueAfterMs: Math.max(0, passAtMs - now()), look };
    },
  };
}
