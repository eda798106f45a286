import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import * as kafka from '@platformatic/kafka';
import { batchOf, inBatches, messagesIn, withProducerSequence } from './messages.ts';

const dayMs = 86_400_000n;

test('a backup preserves message timestamps, however far apart', async () => {
  const times = [100n, 101n, 130n, 60n, 0n].map((days) => days * dayMs);
  const messages = times.map((timestamp) => ({ offset: 0n, timestamp, key: null, value: null, headers: [] }));
  const producer = { producerId: 7n, producerEpoch: 1 };
  const batches = (await Readable.from(inBatches([messages])).toArray()).map((some) =>
    kafka.readRecordsBatch(kafka.Reader.from(withProducerSequence(kafka, batchOf(kafka, some), producer, 3))),
  );
  assert.partialDeepStrictEqual(batches[0], { ...producer, firstSequence: 3 });
  const read = messagesIn({ records: batches, abortedTransactions: null }, 0n, 9n).messages;
  assert.deepEqual(
    read.map(({ timestamp }) => timestamp),
    times,
  );
});

test('a backup preserves two headers with an empty name', () => {
  const headers = ['1', '2'].map((value): [Buffer, Buffer] => [kafka.EMPTY_BUFFER, Buffer.from(value)]);
  const batch = batchOf(kafka, [{ offset: 0n, timestamp: 0n, key: null, value: null, headers }]);
  assert.deepEqual(kafka.readRecordsBatch(kafka.Reader.from(batch)).records[0]?.headers, headers);
});
