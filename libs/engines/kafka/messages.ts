import type * as Kafka from '@platformatic/kafka';

/** The messages that a consumer gets of what a broker sends, if it reads only what was committed. Pure. */

export interface Message {
  offset: bigint;
  timestamp: bigint;
  key: Buffer | null;
  value: Buffer | null;
  headers: [Buffer | null, Buffer | null][];
}

export interface Fetched {
  records?: Kafka.RecordsBatch[] | null;
  abortedTransactions: { producerId: bigint; firstOffset: bigint }[] | null;
}

/** Bits of the attributes of a batch ("Message Format" in Kafka's documentation). */
const [hasBrokerTime, isTransactional, isMarker] = [1 << 3, 1 << 4, 1 << 5];

/** Those from the offset `from` on and before `end`; and the offset that comes after all that was sent. */
export function messagesIn(
  { records, abortedTransactions }: Fetched,
  from: bigint,
  end: bigint,
): { messages: Message[]; next: bigint } {
  const coming = (abortedTransactions ?? []).toSorted((a, b) => Number(a.firstOffset - b.firstOffset));
  const aborted = new Set<bigint>();
  let next = from;
  const messages = (records ?? []).flatMap((batch) => {
    const { firstOffset, attributes, producerId } = batch;
    next = firstOffset + BigInt(batch.lastOffsetDelta) + 1n;
    while (coming[0] && coming[0].firstOffset < next) aborted.add(coming.splice(0, 1)[0]?.producerId ?? -1n);
    if (attributes & isMarker) aborted.delete(producerId);
    if (attributes & isMarker || (attributes & isTransactional && aborted.has(producerId))) return [];
    return batch.records.map(({ offsetDelta, timestampDelta, key, value, headers }) => ({
      ...{ offset: firstOffset + BigInt(offsetDelta), key, value, headers },
      timestamp: attributes & hasBrokerTime ? batch.maxTimestamp : batch.firstTimestamp + timestampDelta,
    }));
  });
  return { messages: messages.filter(({ offset }) => offset >= from && offset < end), next };
}
