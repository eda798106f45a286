import type { Bus } from '../../libs/bus/bus.ts';
import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import type { ClusterKey } from '../../libs/kube/key.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { backoffMs, wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';
import { createRecorder } from './recorder.ts';

/** Buffers decision records, so that reconciles continue while NATS is down. */
export interface Outbox {
  /**
   * Sends the record, unless it repeats the last one (`createRecorder`). Resolves to whether it was stored in time. A
   * reconcile holds its lock until then, so the stream is in reconcile order across workers.
   *
   * If the record is late, the caller requeues. Once it is stored, the cluster is reconciled again in any case, because
   * the record may now follow a newer one.
   */
  send(key: ClusterKey, decision: Decision, signal: AbortSignal): Promise<boolean>;
  /** Flushes for at most two seconds. */
  close(): Promise<void>;
}

/** How long a reconcile waits for its record. It cannot react to changes meanwhile. */
const inTimeMs = 5000;
/** Beyond this, the oldest records are dropped. */
const capacity = 1000;
/** Sequential publishing could not keep up with a busy worker. */
const inFlight = 64;
const retry = { baseMs: 100, capMs: 5000 };

interface Item {
  key: ClusterKey;
  decision: Decision;
  tell: (inTime: boolean) => void;
}

/**
 * Records of one cluster are sent in order, and those of different clusters concurrently. `wake` triggers a recorded
 * reconcile.
 */
export function openOutbox(
  bus: Pick<Bus, 'publishDecision' | 'onRestored'>,
  wake: (key: string) => Promise<void>,
  log: Log,
): Outbox {
  const recorder = createRecorder();
  const waiting: Item[] = [];
  let givenUp = 0;
  /** What is being sent, by the cluster's key. */
  const sending = new Map<string, Promise<void>>();
  /** Clusters with a late or dropped record, which need another reconcile. */
  const late = new Set<string>();
  /** Whether the last publish failed. */
  let away = false;
  let soon: NodeJS.Immediate | undefined;
  const stop = new AbortController();
  const unsubscribe = bus.onRestored(() => recorder.forget());

  async function deliver(item: Item): Promise<void> {
    for (let attempt = 0; !stop.signal.aborted; attempt++) {
      try {
        await bus.publishDecision(item.decision.kube, item.key, item.decision.id, item.decision);
        away = false;
        item.tell(true);
        return;
      } catch (error) {
        if (isError(error, 'BUS_TOO_LARGE') && !item.decision.cut) return deliver(cut(item, error));
        if (!isError(error, 'BUS_UNREACHABLE')) return refuse(item, error);
        away = true;
        // No reconcile waits while NATS is down.
        for (const each of [item, ...waiting]) each.tell(false);
        await wait(backoffMs(attempt, retry), stop.signal);
      }
    }
    waiting.unshift(item);
  }

  /** The status follows from records alone, and needs neither spec nor facts. */
  function cut({ decision, ...item }: Item, error: unknown): Item {
    log.warn(
      { decision: decision.id, key: decision.key, reason: messageOf(error) },
      'a decision is recorded without its facts',
    );
    return { ...item, decision: { ...decision, spec: null, facts: null, cut: true } };
  }

  /** Not retryable, and another reconcile would fail the same way. */
  function refuse({ decision: { id, key }, tell }: Item, error: unknown): void {
    log.error({ decision: id, key, reason: messageOf(error) }, 'decision record refused');
    recorder.forget(key);
    tell(true);
  }

  function sendMore(): void {
    clearImmediate(soon);
    soon = undefined;
    while (sending.size < inFlight && !stop.signal.aborted) {
      const index = waiting.findIndex(({ decision }) => !sending.has(decision.key));
      const [item] = index < 0 ? [] : waiting.splice(index, 1);
      if (item === undefined) break;
      const { key } = item.decision;
      const sent = deliver(item).finally(() => {
        sending.delete(key);
        sendMore();
      });
      sending.set(key, sent);
    }
    if (waiting.length > 0) return;
    if (givenUp > 0) log.warn({ records: givenUp }, 'decision records were dropped while NATS was down');
    givenUp = 0;
    for (const key of late) if (!sending.has(key)) void wakeLate(key);
  }

  async function wakeLate(key: string): Promise<void> {
    late.delete(key);
    for (let attempt = 0; !stop.signal.aborted; attempt++) {
      try {
        return await wake(key);
      } catch (error) {
        log.debug({ key, reason: messageOf(error) }, 'cannot yet requeue a cluster whose record was late');
        await wait(backoffMs(attempt, retry), stop.signal);
      }
    }
  }

  function keep(item: Item): void {
    waiting.push(item);
    const given = waiting.length > capacity ? waiting.shift() : undefined;
    if (given !== undefined) {
      givenUp++;
      recorder.forget(given.decision.key);
      given.tell(false);
    }
    // Batches the records of one event loop tick.
    soon ??= setImmediate(sendMore);
  }

  /** Resolves once, with whether the record was stored in time. */
  function telling(key: string, signal: AbortSignal) {
    const { promise: inTime, resolve } = Promise.withResolvers<boolean>();
    let reported = false;
    const tell = (isInTime: boolean): void => {
      if (reported) return;
      reported = true;
      clearTimeout(timer);
      signal.removeEventListener('abort', tellLate);
      if (!isInTime) late.add(key);
      resolve(isInTime);
    };
    const tellLate = () => tell(false);
    const timer = setTimeout(tellLate, inTimeMs);
    signal.addEventListener('abort', tellLate);
    if (signal.aborted || away) tellLate();
    return { inTime, tell };
  }

  return {
    async send(key, decision, signal) {
      const record = recorder.next(decision);
      if (record === undefined) return !late.has(decision.key);
      const { inTime, tell } = telling(decision.key, signal);
      keep({ key, decision: record, tell });
      return inTime;
    },
    async close() {
      unsubscribe();
      sendMore();
      const timer = setTimeout(() => stop.abort(), 2000);
      while (sending.size > 0) await Promise.all(sending.values());
      clearTimeout(timer);
      stop.abort();
      if (waiting.length > 0)
        log.warn({ records: waiting.length }, 'decision records not sent before the stop');
    },
  };
}
