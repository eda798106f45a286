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
/** Long enough for the pass that confirms that a cluster is at rest. */
const settleMs = 15_000;
/** A cluster at rest has a pass every 1.5 to 2 hours by default, and each of them is recorded. */
const passesOfDay = 16;

/**
 * What recording costs: the bytes that the streams keep of a day of a cluster at rest, from what a minute adds; and
 * the share of a pass that goes into hiding secrets and encoding the record.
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
    // What follows a creation, such as the last status, is no rest yet.
    await pause(settleMs);
    const since = new Date();
    await pause(idleMs);
    const events = await payloads(bus, 'events', since, signal);
    const decisions = await payloads(bus, 'decisions', since, signal);
    const texts = await payloads(bus, 'decisions', begun, signal);
    await cluster.close();
    const records = texts.map((text) => readDecision(JSON.parse(text)));
    const last = records.at(-1);
    if (last === undefined) throw new Error('no pass was recorded, so nothing was measured');
    return {
      bytesPerDay:
        bytes([...events, ...decisions]) * minutesOfDay + passesOfDay * bytes([JSON.stringify(last)]),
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

/** The median of the time that recording takes, of the time that the whole pass took. */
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
