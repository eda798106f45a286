import type { ClusterKey } from '../kube/key.ts';
import type { ServerAccess } from '../service/access.ts';
import type { Log } from '../service/log.ts';
import { openConnection } from './connection.ts';
import { consumeDecisions, type DecisionHandler, type DecisionMeta, laterRecords } from './decisions.ts';
import { type EventEnvelope, parseEvent } from './envelope.ts';
import { consumeEvents, type EventHandler } from './events.ts';
import { type DeadLetter, deadLetter, publish } from './publish.ts';
import {
  keptSince,
  lastEvents,
  lastPayload,
  type ReadMessage,
  type ReadOptions,
  read,
  removedCount,
} from './read.ts';
import { defaultLimits, type StreamName, type StreamPolicy } from './streams.ts';
import {
  decisionSubject,
  type EventParts,
  eventSubject,
  redeliveredSubject,
  usageSubject,
} from './subjects.ts';
import { answerAsWorker, askWorkers } from './workers.ts';

/**
 * The message bus. It reconnects indefinitely and maintains its streams. A request without a response throws the
 * retryable BUS_UNREACHABLE.
 */
export interface Bus {
  /** Whether NATS is reachable and the streams accept messages, as last known. */
  connected(): boolean;
  /**
   * Calls the listener whenever lost streams were recreated empty, by any process. Returns the unsubscribe function.
   */
  onRestored(listener: () => void): () => void;
  /**
   * Returns `duplicate` if this Kubernetes cluster has an event with the same ID. BUS_TOO_LARGE and BUS_SUBJECT are not
   * retryable.
   */
  publishEvent(parts: EventParts, event: EventEnvelope): Promise<'stored' | 'duplicate'>;
  /** Republishes an event under a separate subject. It needs a new ID. Throws as `publishEvent` does. */
  redeliverEvent(parts: EventParts, event: EventEnvelope): Promise<void>;
  /**
   * The latest event of every object, by subject. Includes everything published before the call. Of a deleted object it has only the
   * identity, and with `identities` of every object: those of a large fleet may not fit in the heap.
   */
  lastEvents(kube: string, only?: 'identities'): Promise<Map<string, EventEnvelope>>;
  /** `undefined` if the subject has no readable event. Throws BUS_UNREACHABLE. */
  lastEvent(subject: string): Promise<EventEnvelope | undefined>;
  /**
   * Handles events until the signal is aborted and running handlers have finished. Processes share a durable consumer.
   * A failed event is redelivered with backoff, and an unreadable one goes to DEAD. Delivery is at least once, so
   * handlers must be idempotent.
   */
  consumeEvents(
    options: { durable: string; kube: string; signal: AbortSignal; concurrency?: number },
    handler: EventHandler,
  ): Promise<void>;
  /** Stores a decision record, once per ID. Throws as `publishEvent` does. */
  publishDecision(kube: string, key: ClusterKey, id: string, record: object): Promise<'stored' | 'duplicate'>;
  /** Throws as `publishEvent` does. */
  publishUsage(kube: string, sample: object): Promise<void>;
  /** The latest usage sample. Throws BUS_UNREACHABLE. */
  lastUsage(kube: string): Promise<string | undefined>;
  /**
   * As `consumeEvents`, for decision records, in any order. A record goes to DEAD after DECISION_UNREADABLE,
   * FORMAT_NEWER or KUBE_INVALID.
   */
  consumeDecisions(
    options: { durable: string; kube: string; signal: AbortSignal },
    handler: DecisionHandler,
  ): Promise<void>;
  /** Answers each `askWorkers` with a report, until the signal is aborted. */
  answerAsWorker(options: { kube: string; signal: AbortSignal }, report: () => Promise<object>): void;
  /** The reports that arrive within `waitMs`, as JSON text. Throws BUS_UNREACHABLE. */
  askWorkers(kube: string, waitMs: number): Promise<string[]>;
  /** The same cluster's records that were stored after this one, in order. */
  laterRecords(record: DecisionMeta): AsyncIterable<Record<string, unknown>>;
  /** The time of the oldest retained message. `undefined` for an empty stream. */
  keptSince(stream: StreamName): Promise<Date | undefined>;
  /** The number of messages that have expired or were deleted. */
  removedCount(stream: StreamName): Promise<number>;
  read(options: ReadOptions): AsyncIterable<ReadMessage>;
  /** Dead-letters a message with a reason, truncated to 256 KiB. */
  deadLetter(letter: DeadLetter): Promise<void>;
  /** Messages dead-lettered by this process. */
  deadLetterCount(): number;
  /** Redeliveries received by this process. */
  redeliveredCount(): number;
  /** Flushes and disconnects. Stop the consumers first. */
  close(): Promise<void>;
}

/**
 * Retries until the signal is aborted, then throws BUS_UNREACHABLE. `name` appears in NATS' monitoring. All processes
 * must pass the same `streams` limits.
 */
export async function connectBus(
  options: ServerAccess & { name: string; log: Log; streams?: StreamPolicy; signal: AbortSignal },
): Promise<Bus> {
  const connection = await openConnection({ streams: defaultLimits, ...options });
  const encode = (value: object) => new TextEncoder().encode(JSON.stringify(value));
  return {
    connected: () => connection.connected() && !connection.refusal.active,
    onRestored: connection.onRestored,
    publishEvent: async (parts, event) => {
      // Two operators may publish the same change under different IDs for their Kubernetes cluster.
      const id = `${parts.kube}/${event.id}`;
      return publish(connection, { subject: eventSubject(parts), payload: encode(event), id });
    },
    redeliverEvent: async (parts, event) => {
      const subject = redeliveredSubject(parts);
      await publish(connection, { subject, payload: encode(event), id: event.id });
    },
    lastEvents: (kube, only) => lastEvents(connection, kube, only),
    async lastEvent(subject) {
      const read = parseEvent((await lastPayload(connection, 'events', subject)) ?? '');
      return read.ok ? read.event : undefined;
    },
    consumeEvents: (consumeOptions, handler) => consumeEvents(connection, consumeOptions, handler),
    publishDecision: async (kube, key, id, record) =>
      publish(connection, { subject: decisionSubject(kube, key), payload: encode(record), id }),
    publishUsage: async (kube, sample) => {
      await publish(connection, { subject: usageSubject(kube), payload: encode(sample) });
    },
    lastUsage: (kube) => lastPayload(connection, 'decisions', usageSubject(kube)),
    consumeDecisions: (consumeOptions, handler) => consumeDecisions(connection, consumeOptions, handler),
    answerAsWorker: (answerOptions, report) => answerAsWorker(connection, answerOptions, report),
    askWorkers: (kube, waitMs) => askWorkers(connection, kube, waitMs),
    laterRecords: (record) => laterRecords(connection, record),
    keptSince: (stream) => keptSince(connection, stream),
    removedCount: (stream) => removedCount(connection, stream),
    read: (readOptions) => read(connection, readOptions),
    deadLetter: (letter) => deadLetter(connection, letter),
    deadLetterCount: connection.deadLetterCount,
    redeliveredCount: connection.redeliveredCount,
    close: connection.close,
  };
}
