import type { Bus } from '../../libs/bus/bus.ts';
import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { parseEventSubject } from '../../libs/bus/subjects.ts';
import { isError, messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import { backoffMs, wait } from '../../libs/service/backoff.ts';
import { outlineOf } from './redact.ts';

export interface DeadLetter {
  reason: string;
  detail: string;
  subject: string;
  payload: string;
}

/**
 * Retries every call with the same ID until NATS responds, so that an outage loses nothing. An aborted call throws the
 * signal's reason.
 */
export interface Delivery {
  /** An oversized event is dead-lettered, and replaced by one with only the object's identity. */
  publish(subject: string, event: EventEnvelope, signal: AbortSignal): Promise<void>;
  deadLetter(deadLetter: DeadLetter, signal: AbortSignal): Promise<void>;
  /** Only with the identity of their objects. */
  lastEvents(signal: AbortSignal): Promise<Map<string, EventEnvelope>>;
  lastEvent(subject: string, signal: AbortSignal): Promise<EventEnvelope | undefined>;
  /** How many events are no longer in the stream. */
  removedCount(signal: AbortSignal): Promise<number>;
}

const retry = { baseMs: 100, capMs: 5000 };

export function createDelivery(bus: Bus, kube: string): Delivery {
  let reading: Promise<Map<string, EventEnvelope>> | undefined;

  const deadLetter = (letter: DeadLetter, signal: AbortSignal) =>
    answered(() => bus.deadLetter(letter), signal);

  return {
    deadLetter,
    removedCount: (signal) => answered(() => bus.removedCount('events'), signal),
    async publish(subject, event, signal) {
      const parts = parseEventSubject(subject);
      if (parts === undefined) throw new QuorateError('BUS_SUBJECT', subject, { subject });
      try {
        await answered(() => bus.publishEvent(parts, event), signal);
      } catch (error) {
        if (!isError(error, 'BUS_TOO_LARGE')) throw error;
        const payload = JSON.stringify(event);
        await deadLetter({ reason: 'too-large', detail: messageOf(error), subject, payload }, signal);
        await answered(() => bus.publishEvent(parts, { ...event, data: outlineOf(event.data) }), signal);
      }
    },
    lastEvent: (subject, signal) => answered(() => bus.lastEvent(subject), signal),
    lastEvents(signal) {
      return answered(() => {
        // All kinds are listed at the same time; one reading of the stream serves them all.
        reading ??= bus.lastEvents(kube, 'identities').finally(() => {
          reading = undefined;
        });
        return reading;
      }, signal);
    },
  };
}

async function answered<Answer>(ask: () => Promise<Answer>, signal: AbortSignal): Promise<Answer> {
  for (let attempt = 0; ; attempt++) {
    signal.throwIfAborted();
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof QuorateError && error.retryable)) throw error;
      await wait(backoffMs(attempt, retry), signal);
    }
  }
}
