import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { Writer } from '@platformatic/kafka';
import {
  apiVersionsV3,
  describeConfigsV4,
  listPartitionReassignmentsV0,
  metadataV12,
} from '@platformatic/kafka/apis';
import { framesOf } from '../../../sdk/engine.ts';
import type { Partition, Zones } from '../facts.ts';

/** Stands in for a broker of a cluster that is too large for one machine. It answers the requests of a poll. */

/** Zones of 10, 20 and 20 brokers. No move can even these out, which is the worst case for the search. */
export const zones: Zones = Object.fromEntries(
  Array.from({ length: 50 }, (_, index) => [index + 1, index < 10 ? 'a' : index < 30 ? 'b' : 'c']),
);

export const partitionsFor = (count: number): Partition[] =>
  Array.from({ length: count }, (_, at) => {
    const copies = [1 + (at % 10), 11 + (at % 20), 31 + (at % 20)];
    return {
      topic: `topic-${Math.floor(at / 10)}`,
      index: at % 10,
      leader: copies[0],
      copies,
      wanted: copies,
      inSync: copies,
    };
  });

const leaderNotAvailable = 5;

function appendPartition(writer: Writer, { index, leader, copies, inSync }: Partition): void {
  writer
    .appendInt16(leader ? 0 : leaderNotAvailable)
    .appendInt32(index)
    .appendInt32(leader ?? -1)
    .appendInt32(0);
  for (const numbers of [copies, inSync, []])
    writer.appendArray(numbers, (each, number) => each.appendInt32(number), true, false);
}

function responsesFor(partitions: Partition[]): Record<number, Buffer> {
  // The header's tagged fields, and the throttle time.
  const begin = () => Writer.create().appendTaggedFields().appendInt32(0);
  const metadata = begin()
    .appendArray(Object.entries(zones), (each, [id, zone]) =>
      each.appendInt32(Number(id)).appendString('broker').appendInt32(9092).appendString(zone),
    )
    .appendString('cluster')
    .appendInt32(1)
    .appendArray([...Map.groupBy(partitions, ({ topic }) => topic)], (each, [name, some]) =>
      each
        .appendInt16(0)
        .appendString(name)
        .appendUUID(null)
        .appendBoolean(false)
        .appendArray(some, appendPartition)
        .appendInt32(0),
    );
  const withEmptyList = (writer: Writer) => writer.appendUnsignedVarInt(1);
  const end = (writer: Writer) => writer.appendTaggedFields().buffer;
  return {
    [metadataV12.api.key]: end(metadata),
    [listPartitionReassignmentsV0.api.key]: end(withEmptyList(begin().appendInt16(0).appendString(null))),
    [describeConfigsV4.api.key]: end(withEmptyList(begin())),
    [apiVersionsV3.api.key]: end(withEmptyList(Writer.create().appendInt16(0)).appendInt32(0)),
  };
}

export async function startLargeBroker(partitions: Partition[]): Promise<{ port: number } & AsyncDisposable> {
  const responses = responsesFor(partitions);
  async function serve(socket: Socket): Promise<void> {
    for await (const request of framesOf(socket, 4)) {
      const body = responses[request.readInt16BE(4)] ?? Buffer.alloc(0);
      socket.write(
        Writer.create()
          .appendInt32(body.length + 4)
          .appendInt32(request.readInt32BE(8)).buffer,
      );
      socket.write(body);
    }
  }
  const server = createServer({ noDelay: true }, (socket) => serve(socket).catch(() => socket.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
