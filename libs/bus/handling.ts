import type { JsMsg } from '@nats-io/jetstream';
import { describeError, messageOf } from '../errors/catalogue.ts';
import { backoffMs } from '../service/backoff.ts';
import type { Connection } from './connection.ts';
import { consume, type Durable, progressIntervalMs } from './consumer.ts';

/** A low cap, so that handling resumes soon after an outage. */
const redelivery = { baseMs: 200, capMs: 5000 };
/** A higher cap for errors that need an administrator. They may last days and affect hundreds of messages. */
const refusedRedelivery = { baseMs: 200, capMs: 30_000 };

/** Acknowledgements are batched for this long, to save writes. */
const acknowledgeAfterMs = 50;

/** On a message that a standby has handled already, and has copied here as history. */
export const copiedHeader = 'Quorate-Copied';

export interface Handling extends Omit<Durable, 'prefetch'> {
  /** Both the number of concurrent handlers and the prefetch. */
  concurrency: number;
  signal: AbortSignal;
}

/**
 * Runs `handle` on the messages of a shared durable consumer, in any order, until the signal is aborted and running
 * handlers have finished. A failed message is redelivered with backoff. If its process goes silent, it is redelivered
 * within 10 s.
 */
export async function handleMessages(
  connection: Connection,
  { concurrency, signal, ...durable }: Handling,
  handle: (message: JsMsg) => Promise<void>,
): Promise<void> {
  const running = new Map<JsMsg, Promise<void>>();
  const failures = logFailures(connection, durable.name);

  const handled: (() => void)[] = [];
  let acknowledging: NodeJS.Timeout | undefined;
  const acknowledge = (): void => {
    clearTimeout(acknowledging);
    acknowledging = undefined;
    try {
      for (const each of handled.splice(0)) each();
    } catch (error) {
      // The connection is being closed.
      connection.log.debug(
        { reason: messageOf(error) },
        'messages were not acknowledged, and will be redelivered',
      );
    }
  };

  const run = async (message: JsMsg): Promise<void> => {
    const generation = connection.generation();
    // After a stream was recreated, the sequence may belong to another message.
    const isOfThisStream = () => generation === connection.generation();
    try {
      if (!message.headers?.has(copiedHeader)) await handle(message);
      handled.push(() => isOfThisStream() && message.ack());
      acknowledging ??= setTimeout(acknowledge, acknowledgeAfterMs);
      failures.handled(message);
    } catch (error) {
      const range = describeError(error).retryable ? redelivery : refusedRedelivery;
      failures.failed(message, error, range.capMs);
      if (isOfThisStream()) message.nak(backoffMs(message.info.deliveryCount - 1, range));
    }
  };

  // Stopped while nothing runs, so that an idle process does not wake up.
  let progress: NodeJS.Timeout | undefined;
  const tellProgress = (): void => {
    for (const message of running.keys()) message.working();
    if (running.size > 0) return;
    clearInterval(progress);
    progress = undefined;
  };
  try {
    await consume(connection, { ...durable, prefetch: concurrency }, signal, async (message) => {
      const end = run(message).finally(() => running.delete(message));
      running.set(message, end);
      progress ??= setInterval(tellProgress, progressIntervalMs);
      if (running.size >= concurrency) await Promise.race(running.values());
    });
    await Promise.all(running.values());
  } finally {
    clearInterval(progress);
    acknowledge();
  }
}

/** Logs once when messages start failing, and once when none fails any more. */
function logFailures({ log }: Connection, durable: string) {
  /** The sequences of failing messages, each with an expiry. */
  const failing = new Map<number, number>();
  const forgetOthers = () => {
    const nowMs = performance.now();
    for (const [number, untilMs] of failing) if (untilMs < nowMs) failing.delete(number);
  };
  return {
    failed({ seq, subject }: JsMsg, error: unknown, longestDelayMs: number) {
      if (failing.size === 0)
        log.warn(
          { durable, subject, reason: messageOf(error) },
          'a message failed and will be retried; further failures are not logged',
        );
      forgetOthers();
      // If it is not redelivered here by then, another process has handled it.
      failing.set(seq, performance.now() + 10 * longestDelayMs);
    },
    handled({ seq }: JsMsg) {
      if (failing.size === 0) return;
      failing.delete(seq);
      forgetOthers();
      if (failing.size === 0) log.info({ durable }, 'messages are handled again');
    },
  };
}
