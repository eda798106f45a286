import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline/promises';
import type { Bus } from '../../../libs/bus/bus.ts';
import { type EventEnvelope, parseEvent } from '../../../libs/bus/envelope.ts';
import { type EventParts, parseEventSubject } from '../../../libs/bus/subjects.ts';
import { nameOf } from '../../../libs/inspect/timeline/objects.ts';
import { inOrder } from '../../../libs/inspect/timeline/timeline.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { wait } from '../../../libs/service/backoff.ts';

export interface Redelivery {
  parts: EventParts;
  event: EventEnvelope;
  /** The original delay after the previous event. */
  afterMs: number;
}

/**
 * Copies the recorded events in their original order, for the target Kubernetes cluster. Each gets a new ID, because
 * NATS deduplicates by ID, and refers to its original. Pure.
 */
export function redeliveriesOf(records: readonly RecordingEntry[], kube: string, run: string): Redelivery[] {
  const happened = inOrder(records).flatMap((record) => {
    if (!('event' in record)) return [];
    const parts = parseEventSubject(record.event.subject);
    const read = parseEvent(JSON.stringify(record.event.event));
    // Skip earlier redeliveries.
    return parts && read.ok && read.event.redeliveryof === undefined ? [{ parts, event: read.event }] : [];
  });
  return happened.map(({ parts, event }, index) => {
    const before = happened[index - 1]?.event ?? event;
    return {
      parts: { ...parts, kube },
      event: { ...event, id: `${event.id}/redelivered/${run}`, redeliveryof: event.id },
      afterMs: Math.max(0, Date.parse(event.time) - Date.parse(before.time)),
    };
  });
}

export interface RedeliverOptions {
  kube: string;
  /** A multiple of the original pace. */
  speed: number;
  /** Ask before each event instead of keeping its pace. */
  step: boolean;
  say: (line: string) => void;
  signal: AbortSignal;
}

/**
 * Republishes the events for the workers. Each triggers a reconcile, which reads the current state, so nothing is done
 * twice. Returns the number published.
 */
export async function redeliver(
  bus: Bus,
  records: readonly RecordingEntry[],
  { kube, speed, step, say, signal }: RedeliverOptions,
): Promise<number> {
  const redeliveries = redeliveriesOf(records, kube, randomUUID().slice(0, 8));
  const input = step ? createInterface({ input: process.stdin, output: process.stdout }) : undefined;
  const answers = input?.[Symbol.asyncIterator]();
  try {
    for (const [index, { parts, event, afterMs }] of redeliveries.entries()) {
      const object = nameOf(event.data);
      const what = `${index + 1} of ${redeliveries.length}: ${object} ${event.type.split('.').at(-1)} (${event.time})`;
      if (input && answers) {
        // readline's own prompt fails at the end of the input.
        process.stdout.write(`${what}; Enter to deliver it, q to quit > `);
        const { value, done } = await answers.next();
        if (done || value.trim() === 'q') return index;
      } else await wait(afterMs / speed, signal);
      if (signal.aborted) return index;
      await bus.redeliverEvent(parts, { ...event, time: new Date().toISOString() });
      if (!step) say(what);
    }
    return redeliveries.length;
  } finally {
    input?.close();
  }
}
