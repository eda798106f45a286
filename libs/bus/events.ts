import type { JsMsg } from '@nats-io/jetstream';
import type { Connection } from './connection.ts';
import { type EventEnvelope, parseEvent, type Unreadable } from './envelope.ts';
import { handleMessages } from './handling.ts';
import { deadLetter } from './publish.ts';
import { nameOf } from './streams.ts';
import { type EventParts, eventFilter, parseEventSubject, redeliveredFilter } from './subjects.ts';

export interface EventMeta {
  subject: string;
  parts: EventParts;
  sequence: number;
}

export type EventHandler = (event: EventEnvelope, meta: EventMeta) => Promise<void>;

/** As `handleMessages`, including manual redeliveries. */
export async function consumeEvents(
  connection: Connection,
  options: { durable: string; kube: string; signal: AbortSignal; concurrency?: number },
  handler: EventHandler,
): Promise<void> {
  const { durable, kube, signal, concurrency = 64 } = options;
  const handle = async ({ subject, seq, data }: JsMsg): Promise<void> => {
    const parts = parseEventSubject(subject);
    const read = parts === undefined ? unknownSubject : parseEvent(data);
    if (parts === undefined || !read.ok) {
      const { reason, detail } = read.ok ? unknownSubject : read;
      await deadLetter(connection, { reason, detail, subject, payload: data });
      return;
    }
    await handler(read.event, { subject, parts, sequence: seq });
  };
  const handling = { stream: nameOf.events, maxAckPending: 1000, concurrency, signal };
  // Two consumers, because nats-server 2.9 allows one filter each. The name has a prefix, because a suffix could
  // collide with another Kubernetes cluster's ID. A leftover consumer with a suffix is harmless.
  await Promise.all([
    handleMessages(connection, { ...handling, name: durable, filter: eventFilter(kube) }, handle),
    handleMessages(
      connection,
      { ...handling, name: `redelivered-${durable}`, filter: redeliveredFilter(kube) },
      handle,
    ),
  ]);
}

const unknownSubject: Unreadable = {
  ok: false,
  reason: 'unknown-subject',
  detail: 'the subject is not quorate.events.<kube>.<engine>.<namespace>.<cluster>.<resource>.<object>',
};
