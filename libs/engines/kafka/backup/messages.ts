import type * as Kafka from '@platformatic/kafka';

/** Converts fetched record batches to messages, and messages to produce batches. */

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

/** Batch attribute bits ("Message Format" in the Kafka documentation). */
const [hasBrokerTime, isTransactional, isMarker] = [1 << 3, 1 << 4, 1 << 5];

/** The committed messages in [`from`, `end`), and the next offset to fetch. */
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
      offset: firstOffset + BigInt(offsetDelta),
      key,
      value,
      headers,
      timestamp: attributes & hasBrokerTime ? batch.maxTimestamp : batch.firstTimestamp + timestampDelta,
    }));
  });
  return { messages: messages.filter(({ offset }) => offset >= from && offset < end), next };
}

const batchBytes = 1 << 18;

/** About 25 days. The client library encodes larger timestamp deltas incorrectly. */
const longestBatchMs = 2 ** 31 - 1;

export async function* inBatches(fetched: AsyncIterable<Message[]> | Message[][]): AsyncGenerator<Message[]> {
  let waiting: Message[] = [];
  let bytes = 0;
  for await (const messages of fetched)
    for (const message of messages) {
      const [first = message] = waiting;
      if (bytes >= batchBytes || Math.abs(Number(message.timestamp - first.timestamp)) >= longestBatchMs) {
        yield waiting;
        [waiting, bytes] = [[], 0];
      }
      waiting.push(message);
      // Includes an allowance for record overhead.
      bytes += [message.key, message.value, ...message.headers.flat()].reduce(
        (sum, each) => sum + (each?.length ?? 0),
        16,
      );
    }
  if (waiting.length > 0) yield waiting;
}

/** Names may repeat, so each needs a buffer of its own. The library reads all empty names as one. */
const mapOf = (headers: Message['headers']): Map<Buffer, Buffer | null> =>
  new Map(headers.map(([name, value]) => [name?.length ? name : Buffer.alloc(0), value]));

/** Every client can read gzip. */
export function batchOf({ createRecordsBatch }: typeof Kafka, messages: Message[]): Buffer {
  // The library encodes `null` correctly, despite its types.
  const records = messages.map(({ headers, ...rest }) => ({ ...rest, topic: '', headers: mapOf(headers) }));
  return createRecordsBatch(records as Kafka.MessageRecord[], { compression: 'gzip' }).buffer;
}

export interface Producer {
  producerId: bigint;
  producerEpoch: number;
}

/**
 * Adds the producer ID and sequence number, so that the broker deduplicates retries. `sent` is the number of messages
 * already sent to the partition.
 */
export function withProducerSequence(
  { crc32c }: typeof Kafka,
  batch: Buffer,
  { producerId, producerEpoch }: Producer,
  sent: number,
): Buffer {
  const copy = Buffer.from(batch);
  // Byte offsets in the batch header. The CRC covers everything after it.
  copy.writeBigInt64BE(producerId, 43);
  copy.writeInt16BE(producerEpoch, 51);
  copy.writeInt32BE(sent % 2 ** 31, 53);
  copy.writeUInt32BE(crc32c(copy.subarray(21)), 17);
  return copy;
}
