import { setTimeout as pause } from 'node:timers/promises';
import { type Bus, connectBus } from '../../libs/bus/bus.ts';
import { allDecisionsFilter } from '../../libs/bus/subjects.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { type Decision, readDecision } from '../../libs/reconciler/decision.ts';
import { redact } from '../../libs/reconciler/secrets.ts';
import { createLog } from '../../libs/service/log.ts';
import { openHealing } from './members.ts';
import { percentile } from './report.ts';

const idleMs = 60_000;
const minutesOfDay = 24 * 60;
/** Long enough for the reconcile that confirms the steady state. */
const settleMs = 15_000;
/** By default an idle cluster is reconciled every 1.5 to 2 hours, and each reconcile is recorded. */
const reconcilesOfDay = 16;

/**
 * The cost of recording: stream bytes per idle cluster and day, extrapolated from a minute, and the share of a
 * reconcile spent on redacting and encoding.
 */
export async function measureRecording(options: {
  kube: Kube;
  natsUrl: string;
}): Promise<{ bytesPerDay: number; sharePercent: number }> {
  const stop = new AbortController();
  const { signal } = stop;
  const log = createLog('bench');
  const bus = await connectBus({ url: options.natsUrl, name: 'bench', streams: 'as they are', log, signal });
  try {
    const begun = new Date();
    const cluster = await openHealing(options.kube, 'pod deleted, no claim');
    // Skip the activity after creation, such as the last status write.
    await pause(settleMs);
    const since = new Date();
    await pause(idleMs);
    const events = await payloads(bus, 'events', since, signal);
    const decisions = await payloads(bus, 'decisions', since, signal);
    const texts = await payloads(bus, 'decisions', begun, signal);
    await cluster.close();
    const records = texts.map((text) => readDecision(JSON.parse(text)));
    const last = records.at(-1);
    if (last === undefined) throw new Error('no reconcile was recorded, so nothing was measured');
    return {
      bytesPerDay:
        bytes([...events, ...decisions]) * minutesOfDay + reconcilesOfDay * bytes([JSON.stringify(last)]),
      sharePercent: 100 * shareOf(records),
    };
  } finally {
    stop.abort();
    await bus.close();
  }
}

async function payloads(bus: Bus, stream: 'events' | 'decisions', since: Date, signal: AbortSignal) {
  const found: string[] = [];
  for await (const { payload } of bus.read({
    stream,
    ...(stream === 'decisions' && { filter: allDecisionsFilter }),
    since,
    signal,
  }))
    found.push(payload);
  return found;
}

const bytes = (texts: string[]): number => texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);

/** The median share of a reconcile's time spent on recording. */
function shareOf(decisions: Decision[]): number {
  const shares = decisions.map((decision) => {
    const { observe, plan, act } = decision.durationMs;
    const startedMs = performance.now();
    redact([decision.facts, decision.spec, decision.plan], 'key of the benchmark');
    new TextEncoder().encode(JSON.stringify(decision));
    return (performance.now() - startedMs) / (observe + plan + act);
  });
  return percentile(
    shares.filter(Number.isFinite).sort((a, b) => a - b),
    0.5,
  );
}
