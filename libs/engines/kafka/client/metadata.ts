import { setImmediate as yieldTurn } from 'node:timers/promises';
import type * as Kafka from '@platformatic/kafka';
import type { Partition } from '../facts.ts';

/**
 * The Metadata response, version 12, parsed in slices. The library parses it in one go, and creates an Error for each partition
 * without a leader. With many partitions that would hold up the failovers of other clusters.
 */

export interface Metadata {
  brokers: { nodeId: number; rack: string | null }[];
  /** `wanted` knows of no reassignment. */
  partitions: Partition[];
}

const partitionsPerSlice = 2000;

export async function metadataOf(connection: Kafka.Connection, kafka: typeof Kafka): Promise<Metadata> {
  const { createRequest, api } = kafka.metadataV12;
  const unparsed = kafka.createAPI<Parameters<typeof createRequest>, Buffer>(
    api.key,
    api.version,
    createRequest,
    (_id, _key, _version, { buffer, position }) => buffer.slice(position),
  );
  const reader = kafka.Reader.from(await unparsed.async(connection, null, false, false));
  // The throttle time.
  reader.skip(4);
  const brokers = reader.readArray(() => {
    const [nodeId, _host, _port] = [reader.readInt32(), reader.readString(), reader.readInt32()];
    return { nodeId, rack: reader.readNullableString() };
  });
  // The cluster's and the controller's ID.
  reader.readNullableString();
  reader.skip(4);
  const partitions: Partition[] = [];
  for (let topics = reader.readUnsignedVarInt() - 1; topics > 0; topics--) {
    // Around the name are the error code, the topic's ID, and whether it is internal.
    const topic = reader.skip(2).readNullableString() ?? '';
    for (let left = reader.skip(17).readUnsignedVarInt() - 1; left > 0; left--)
      if (partitions.push(partitionIn(reader, topic)) % partitionsPerSlice === 0) await yieldTurn();
    // The authorized operations.
    reader.skip(4).readTaggedFields();
  }
  return { brokers, partitions };
}

function partitionIn(reader: Kafka.Reader, topic: string): Partition {
  const [_error, index, leader, _epoch] = [
    reader.readInt16(),
    reader.readInt32(),
    reader.readInt32(),
    reader.readInt32(),
  ];
  const [copies, inSync, _offline] = [brokersIn(reader), brokersIn(reader), brokersIn(reader)];
  reader.readTaggedFields();
  return { topic, index, leader: leader < 0 ? undefined : leader, copies, wanted: copies, inSync };
}

/** An array that grows by `push` reserves 17 places. */
function brokersIn(reader: Kafka.Reader): number[] {
  const numbers = new Array<number>(Math.max(0, reader.readUnsignedVarInt() - 1));
  for (let place = 0; place < numbers.length; place++) numbers[place] = reader.readInt32();
  return numbers;
}
