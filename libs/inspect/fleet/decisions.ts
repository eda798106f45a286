import { type Bus, connectBus } from '../../bus/bus.ts';
import { decisionFilter } from '../../bus/subjects.ts';
import { messageOf } from '../../errors/catalogue.ts';
import { type Decision, readDecision } from '../../reconciler/decision.ts';
import { natsAccess } from '../../service/access.ts';
import { wait } from '../../service/backoff.ts';
import { natsSettings, readConfig } from '../../service/config.ts';
import type { Log } from '../../service/log.ts';

export interface DecisionsOptions {
  natsUrl: string;
  kube: string;
  log: Log;
  /** `last`: the latest record of every cluster, however old, and all later ones. */
  since: Date | 'last';
  signal: AbortSignal;
}

/** NATS credentials come from the environment, as for the services. */
const accessTo = (url: string) => ({
  ...natsAccess(readConfig(natsSettings)),
  url,
  name: 'quorate command line',
});

const retryMs = 1_000;
const leaveTimeoutMs = 500;

/** Streams decision records from `since` until the signal is aborted. */
export async function followDecisions(
  { natsUrl, kube, log, since, signal }: DecisionsOptions,
  handle: (decision: Decision) => void,
): Promise<void> {
  let bus: Bus | undefined;
  let from = since;
  try {
    bus = await openBus(natsUrl, log, signal);
    const { connected } = bus;
    while (!signal.aborted) {
      // After a long partition, the client library does not resume reading.
      const lost = new AbortController();
      const watching = setInterval(() => connected() || lost.abort(), retryMs);
      try {
        const options = { stream: 'decisions', filter: decisionFilter(kube), follow: true } as const;
        for await (const message of bus.read({
          ...options,
          ...beginAt(from),
          signal: AbortSignal.any([signal, lost.signal]),
        })) {
          from = new Date(message.time.getTime() + 1);
          const decision = parse(message.payload);
          if (decision !== undefined) handle(decision);
        }
      } catch (error) {
        log.debug({ reason: messageOf(error) }, 'cannot read decision records; retrying');
      }
      clearInterval(watching);
      await wait(retryMs, signal);
    }
  } catch (error) {
    // An abort before NATS responded is expected. Any other error is a bug.
    if (!signal.aborted) throw error;
  } finally {
    if (bus !== undefined) await leave(bus);
  }
}

export async function readDecisions({
  natsUrl,
  kube,
  log,
  since,
  signal,
}: DecisionsOptions): Promise<Decision[]> {
  const bus = await openBus(natsUrl, log, signal);
  try {
    const decisions: Decision[] = [];
    for await (const message of bus.read({
      stream: 'decisions',
      filter: decisionFilter(kube),
      ...beginAt(since),
      signal,
    })) {
      const decision = parse(message.payload);
      if (decision !== undefined) decisions.push(decision);
    }
    return decisions;
  } finally {
    await leave(bus);
  }
}

const openBus = (url: string, log: Log, signal: AbortSignal) =>
  connectBus({ ...accessTo(url), streams: 'as they are', log, signal });

const beginAt = (since: Date | 'last') => (since === 'last' ? { lastOnly: true } : { since });

/** A reader has nothing to flush, so it does not wait for an unreachable NATS. */
async function leave(bus: Bus): Promise<void> {
  const closed = bus.close().catch(() => {
    // The connection has failed, and is no longer needed.
  });
  await Promise.race([closed, wait(leaveTimeoutMs)]);
}

/** `undefined` for an unreadable record, which the observer dead-letters and reports. */
function parse(payload: string): Decision | undefined {
  try {
    return readDecision(JSON.parse(payload));
  } catch {
    // A newer format, or not a record.
    return undefined;
  }
}
