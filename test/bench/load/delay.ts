import { setTimeout as sleep } from 'node:timers/promises';
import { connectBus } from '../../../libs/bus/bus.ts';
import { createLog } from '../../../libs/service/log.ts';
import { toyType } from '../../pipeline/engine/resource.ts';
import type { Stand } from '../../pipeline/stand.ts';
import { until } from '../../support/wait.ts';
import { percentile } from '../report.ts';
import type { Cluster } from './clusters.ts';
import { inParallel } from './parallel.ts';
import { untilQuiet } from './passes.ts';

export interface Delays {
  p50: number;
  p99: number;
  wantedPerSecond: number;
  /** The achieved event rate. */
  perSecond: number;
  /** The share of events named in records. A frequently triggered cluster names only the latest. */
  namedShare: number;
}

/** Concurrent generator requests; more would only queue in the API. */
const inFlight = 16;
/** How long to wait for records that may never come, since some events appear in none. */
const lastRecordsMs = 10_000;
/** On an overloaded machine the watcher may be minutes behind. */
const storeLimitMs = 600_000;
const annotation = 'bench.quorate.io/tick';

/**
 * Milliseconds from the watcher's event timestamp to the start of the first reconcile that names the event. The events
 * are annotations, written round-robin at a steady rate. The streams are read afterwards, so as not to disturb the
 * measurement.
 */
export async function measureDelays(
  stand: Stand,
  clusters: readonly Cluster[],
  { events, perSecond }: { events: number; perSecond: number },
): Promise<Delays> {
  const { kube, natsUrl } = stand;
  const since = new Date();
  const ours = new Set<string>();
  const startedMs = performance.now();
  await inParallel(Array.from({ length: events }).keys(), inFlight, async (index) => {
    const earlyMs = (index * 1000) / perSecond - (performance.now() - startedMs);
    if (earlyMs > 0) await sleep(earlyMs);
    const { namespace, name } = clusters[index % clusters.length] as Cluster;
    const metadata = { annotations: { [annotation]: `${startedMs}/${index}` } };
    const { uid, resourceVersion } = (await kube.patch(toyType, namespace, name, { metadata })).metadata;
    ours.add(`${uid}/${resourceVersion}/modified`);
  });
  const tookMs = performance.now() - startedMs;
  const stop = new AbortController();
  const log = createLog('bench');
  const bus = await connectBus({
    url: natsUrl,
    name: 'bench',
    streams: 'as they are',
    log,
    signal: stop.signal,
  });
  const stamped = new Map<string, number>();
  const areStored = async () => {
    for await (const { payload } of bus.read({ stream: 'events', since, signal: stop.signal })) {
      const { id, time } = JSON.parse(payload) as { id: string; time: string };
      if (ours.has(id)) stamped.set(id, Date.parse(time));
    }
    return stamped.size === ours.size;
  };
  await until('every event is stored', areStored, storeLimitMs);
  await untilQuiet(stand, clusters.length);
  const delays = new Map<string, number>();
  // The workers may still have events to receive or records to send.
  const overMs = performance.now() + lastRecordsMs;
  for (let from = since; delays.size < ours.size && performance.now() < overMs; await sleep(500)) {
    for await (const { payload, time: stored } of bus.read({
      stream: 'decisions',
      since: from,
      signal: stop.signal,
    })) {
      from = stored;
      const { wokenBy, time } = JSON.parse(payload) as { wokenBy: string[]; time: string };
      for (const id of wokenBy) {
        const stampedMs = stamped.get(id);
        if (stampedMs !== undefined && !delays.has(id)) delays.set(id, Date.parse(time) - stampedMs);
      }
    }
  }
  await bus.close();
  const sorted = [...delays.values()].sort((one, other) => one - other);
  return {
    p50: percentile(sorted, 0.5),
    p99: percentile(sorted, 0.99),
    wantedPerSecond: perSecond,
    perSecond: (events * 1000) / tookMs,
    namedShare: delays.size / events,
  };
}
