import type * as Kafka from '@platformatic/kafka';

/** Messages, out of the batches that a broker sends and into those that a producer does. Pure. */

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

/** Those that were committed, from the offset `from` on and before `end`; and the offset that comes after all that was sent. */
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

/** So much becomes one batch, in bytes. */
const batchBytes = 1 << 18;

/** The library writes the time of a message wrongly that is so far from the first of its batch, in milliseconds: 25 days. */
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
      // With some for what stands around it.
      bytes += [message.key, message.value, ...message.headers.flat()].reduce(
        (sum, each) => sum + (each?.length ?? 0),
        16,
      );
    }
  if (waiting.length > 0) yield waiting;
}

/** Every client can read gzip. */
export function batchOf({ createRecordsBatch }: typeof Kafka, messages: Message[]): Buffer {
  // The library writes what is `null` as that, whatever its types say.
  const records = messages.map(({ headers, ...rest }) => ({ ...rest, topic: '', headers: new Map(headers) }));
  return createRecordsBatch(records as Kafka.MessageRecord[], { compression: 'gzip' }).buffer;
}

export interface Producer {
  producerId: bigint;
  producerEpoch: number;
}

/** The same batch, by which a broker knows it when it comes again. `sent`: how many messages its partition has had of this producer. */
export function signed(
  { crc32c }: typeof Kafka,
  batch: Buffer,
  { producerId, producerEpoch }: Producer,
  sent: number,
): Buffer {
  const copy = Buffer.from(batch);
  // The places of its fields, in bytes. The checksum is of all that comes after it.
  copy.writeBigInt64BE(producerId, 43);
  copy.writeInt16BE(producerEpoch, 51);
  copy.writeInt32BE(sent % 2 ** 31, 53);
  copy.writeUInt32BE(crc32c(copy.subarray(21)), 17);
  return copy;
}
