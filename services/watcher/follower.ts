import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { parseEventSubject } from '../../libs/bus/subjects.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { formatKey } from '../../libs/kube/key.ts';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { watchObjects } from '../../libs/kube/watch.ts';
import type { Log } from '../../libs/service/log.ts';
import type { Outage } from '../../libs/service/outage.ts';
import { type SpanAttributes, type Tracing, traced } from '../../libs/service/tracing.ts';
import { inBatches } from './batches.ts';
import { type Missing, missingEvents } from './compare.ts';
import type { Delivery } from './delivery.ts';
import {
  type ChangeType,
  type EventContext,
  eventOf,
  placeOf,
  vanishedEventOf,
  versionOf,
  type WatchedKind,
} from './event.ts';
import { createPipeline } from './pipeline.ts';
import { redact } from './redact.ts';

/** Publishes every change of the objects of one kind. Those of one object stay in order. */
export interface Follower {
  /** The subject and version of each existing object's last event. */
  readonly published: ReadonlyMap<string, string>;
  /**
   * Marks events that were published but are missing from the stream, and returns their number. The next list
   * republishes them.
   */
  miss(before: ReadonlyMap<string, string>, last: ReadonlyMap<string, EventEnvelope>): number;
  /** Lists, publishes what the stream lacks, and then watches until the signal is aborted. */
  follow(signal: AbortSignal): Promise<void>;
}

export interface FollowerOptions {
  kube: WatchableKube;
  kind: WatchedKind;
  /** Defaults to all namespaces. */
  namespace?: string;
  context: EventContext;
  delivery: Delivery;
  tracing: Tracing;
  log: Log;
  outage: Outage;
  /** See `watchObjects`. */
  silenceMs?: number;
  /** See `runWatcher`. */
  published?: (changed: KubeObject) => void;
  /** See `runWatcher`. */
  seen?: (subject: string, resource?: KubeObject) => void;
}

export function createFollower(options: FollowerOptions): Follower {
  const { kube, kind, namespace, context, delivery, tracing, log, outage, silenceMs } = options;
  const published = new Map<string, string>();
  let pipeline = createPipeline();
  /** Each version of an object is dead-lettered only once. */
  const deadLetters = new Map<string, string>();
  /** Subjects of events that were removed from the stream. */
  const missed = new Set<string>();

  const addressOf = ({ metadata: { namespace = '', name } }: KubeObject): string =>
    [context.kube, kind.type.plural, namespace, name].join('/');

  /** The resources that were passed to `seen`. */
  const living = new Set<string>();

  function see(subject: string, resource?: KubeObject): void {
    if (!options.seen) return;
    if (resource) living.add(subject);
    else living.delete(subject);
    options.seen(subject, resource);
  }

  async function onChange(type: ChangeType, object: KubeObject, signal: AbortSignal): Promise<void> {
    const subject = await subjectOf(object, signal);
    if (type === 'deleted') deadLetters.delete(addressOf(object));
    if (subject === undefined) return;
    see(subject, type === 'deleted' ? undefined : object);
    await pipeline.add(subject, async () => {
      await publish(subject, eventOf(object, type, context, new Date()), signal);
      // A deletion has no timestamp to measure the lag from.
      if (type !== 'deleted') options.published?.(object);
    });
  }

  async function onListed(
    items: KubeObject[],
    last: ReadonlyMap<string, EventEnvelope>,
    signal: AbortSignal,
  ): Promise<void> {
    const listed = new Map<string, KubeObject>();
    for (const item of items) {
      const subject = await subjectOf(item, signal);
      if (subject !== undefined) listed.set(subject, item);
    }
    for (const subject of living) if (!listed.has(subject)) see(subject);
    for (const [subject, object] of listed) see(subject, object);
    const present = new Set(items.map(addressOf));
    for (const address of deadLetters.keys()) if (!present.has(address)) deadLetters.delete(address);
    const missing = missingEvents(listed, lastIn(last, namespace), kind.type);
    const unpublished = new Set(missing.map(({ subject }) => subject));
    published.clear();
    for (const [subject, object] of listed) {
      if (!unpublished.has(subject)) published.set(subject, versionOf(object));
    }
    for (const change of missing) await pipeline.add(change.subject, () => publishMissing(change, signal));
    await pipeline.drained();
    missed.clear();
  }

  async function publishMissing(change: Missing, signal: AbortSignal): Promise<void> {
    const { subject } = change;
    if (change.type === 'vanished') {
      const whole = await delivery.lastEvent(subject, signal);
      const isSame = whole !== undefined && versionOf(whole.data) === versionOf(change.last.data);
      return publish(subject, vanishedEventOf(isSame ? whole : change.last, context, new Date()), signal);
    }
    const event = eventOf(change.object, change.type, context, new Date());
    // NATS still deduplicates by the ID of a removed event.
    const id = missed.has(subject) ? `${event.id}/${event.time}` : event.id;
    await publish(subject, { ...event, id }, signal);
  }

  async function publish(subject: string, event: EventEnvelope, signal: AbortSignal): Promise<void> {
    await traced(tracing, 'publish event', { attributes: attributesOf(subject, event) }, (traceparent) =>
      delivery.publish(subject, { ...event, traceparent }, signal),
    );
    const version = versionOf(event.data);
    if (event.type === 'io.quorate.kube.deleted') published.delete(subject);
    else published.set(subject, version);
  }

  /** Dead-letters an object that belongs to no cluster. */
  async function subjectOf(object: KubeObject, signal: AbortSignal): Promise<string | undefined> {
    const place = placeOf(object, kind, context);
    if ('subject' in place) return place.subject;
    const address = addressOf(object);
    if (deadLetters.get(address) === versionOf(object)) return undefined;
    const payload = JSON.stringify(redact(object, context.digestKey));
    await delivery.deadLetter({ ...place, subject: address, payload }, signal);
    deadLetters.set(address, versionOf(object));
    return undefined;
  }

  return {
    published,
    miss(before, last) {
      for (const [subject, version] of before) {
        const event = last.get(subject);
        const isThere = event !== undefined && versionOf(event.data) === version;
        if (!isThere && published.get(subject) === version) missed.add(subject);
      }
      return missed.size;
    },
    async follow(signal) {
      const ours = { [labels.managedBy]: labels.managedByValue };
      let last: ReadonlyMap<string, EventEnvelope> = new Map();
      pipeline = createPipeline();
      try {
        const changes = watchObjects({
          kube,
          type: kind.type,
          ...(namespace === undefined ? {} : { namespace }),
          ...(kind.engine === undefined && !kind.related ? { labels: ours } : {}),
          ...(silenceMs === undefined ? {} : { silenceMs }),
          abridge: kind.related?.[0]?.abridge,
          log,
          outage,
          signal,
        });
        for await (const change of inBatches(changes, signal)) {
          if (change.type === 'listing') {
            await pipeline.drained();
            last = await delivery.lastEvents(signal);
          } else if (change.type === 'listed') {
            await onListed(change.items, last, signal);
            // Frees the events, which each watch would otherwise retain.
            last = new Map();
          } else await onChange(change.type, change.object, signal);
        }
        await pipeline.drained();
      } catch (error) {
        // The next list repairs an interrupted delivery.
        if (!signal.aborted) throw error;
        await pipeline.drained().catch(() => undefined);
      }
    },
  };
}

/** A namespaced list proves deletions only in its own namespace. */
function lastIn(
  last: ReadonlyMap<string, EventEnvelope>,
  namespace: string | undefined,
): ReadonlyMap<string, EventEnvelope> {
  if (namespace === undefined) return last;
  return new Map([...last].filter(([, { data }]) => data.metadata.namespace === namespace));
}

function attributesOf(subject: string, event: EventEnvelope): SpanAttributes {
  const parts = parseEventSubject(subject);
  return {
    ...(parts && {
      'quorate.kube': parts.kube,
      'quorate.key': formatKey({ ...parts, name: parts.cluster }),
      'quorate.engine': parts.engine,
      'quorate.object': `${parts.resource}/${parts.object}`,
    }),
    'quorate.event': event.id,
  };
}
