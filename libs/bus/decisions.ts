import type { JsMsg, StoredMsg } from '@nats-io/jetstream';
import { isError, messageOf } from '../errors/catalogue.ts';
import type { ClusterKey } from '../kube/key.ts';
import { type Connection, unreachable } from './connection.ts';
import { parseRecord } from './envelope.ts';
import { handleMessages } from './handling.ts';
import { deadLetter } from './publish.ts';
import { nameOf } from './streams.ts';
import { decisionFilter, parseDecisionSubject } from './subjects.ts';

export interface DecisionMeta {
  subject: string;
  kube: string;
  key: ClusterKey;
  sequence: number;
  /** When it was stored. */
  time: Date;
}

export type DecisionHandler = (record: Record<string, unknown>, meta: DecisionMeta) => Promise<void>;

/**
 * Errors that no retry fixes, so the record goes to DEAD. RBAC, quota and webhook errors are retried, so that the
 * status catches up once they are fixed.
 */
const hopeless = ['DECISION_UNREADABLE', 'FORMAT_NEWER', 'KUBE_INVALID'] as const;

/** As `handleMessages`. A cluster's records may arrive out of order: see `laterRecords`. */
export async function consumeDecisions(
  connection: Connection,
  options: { durable: string; kube: string; signal: AbortSignal },
  handler: DecisionHandler,
): Promise<void> {
  const { durable: name, kube, signal } = options;
  // Low concurrency, so that a frozen process delays few clusters. Messages that wait for a retry count too.
  const handling = { stream: nameOf.decisions, name, filter: decisionFilter(kube), maxAckPending: 500 };
  await handleMessages(connection, { ...handling, concurrency: 25, signal }, async (message) => {
    const { subject, data: payload } = message;
    const parsed = parseDecisionSubject(subject);
    const read = parseRecord(payload);
    if (parsed === undefined || !read.ok) {
      const reason = read.ok ? 'unknown-subject' : read.reason;
      return deadLetter(connection, { reason, detail: read.ok ? '' : read.detail, subject, payload });
    }
    try {
      await handler(read.value, { subject, ...parsed, sequence: message.seq, time: timeOf(message) });
    } catch (error) {
      if (!hopeless.some((code) => isError(error, code))) throw error;
      await deadLetter(connection, { reason: 'refused', detail: messageOf(error), subject, payload });
    }
  });
}

/** The same cluster's readable records that were stored after this one, in stream order. Throws BUS_UNREACHABLE. */
export async function* laterRecords(
  connection: Connection,
  record: DecisionMeta,
): AsyncGenerator<Record<string, unknown>> {
  const { subject, sequence } = record;
  const last = await stored(connection, { last_by_subj: subject });
  if (last === undefined || isStored(record, last)) return;
  const atItsPlace = await stored(connection, { seq: sequence, next_by_subj: subject });
  // A record that is no longer stored is older than all stored ones: it expired, or its stream was lost.
  let from = atItsPlace !== undefined && isStored(record, atItsPlace) ? sequence + 1 : 1;
  for (;;) {
    const next = await stored(connection, { seq: from, next_by_subj: subject });
    if (next === undefined) return;
    const read = parseRecord(next.data);
    if (read.ok) yield read.value;
    from = next.seq + 1;
  }
}

/** Reads from the stream's leader, which has every acknowledged message. */
async function stored(
  { answer, manager }: Connection,
  query: { last_by_subj: string } | { seq: number; next_by_subj: string },
): Promise<StoredMsg | undefined> {
  try {
    return (await answer(manager.streams.getMessage(nameOf.decisions, query))) ?? undefined;
  } catch (error) {
    throw unreachable(error);
  }
}

const timeOf = (message: JsMsg): Date => new Date(message.info.timestampNanos / 1e6);

/** Sequences restart in a recreated stream, so the timestamp is compared too. */
function isStored({ sequence, time }: DecisionMeta, message: StoredMsg): boolean {
  // The library rounds one of the two times.
  return sequence === message.seq && Math.abs(time.getTime() - message.time.getTime()) <= 1;
}
