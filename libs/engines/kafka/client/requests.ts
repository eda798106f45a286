import type * as Kafka from '@platformatic/kafka';
import type { ControllerFact } from '../facts.ts';
import { ports } from '../pod/start.ts';
import type { Listener } from '../tls.ts';

/** Requests that the client library lacks. Each follows the message definition of the same name in Kafka's source. */

type Parse = Kafka.ResponseParser<void>;
export type Features = { name: string; minVersion: number; maxVersion: number }[];
type Voter = Pick<ControllerFact, 'number' | 'directory'>;

const appendListeners = (writer: Kafka.Writer, listeners: Listener[]): Kafka.Writer =>
  writer.appendArray(listeners, (each, { name, host, port }) =>
    each.appendString(name).appendString(host).appendUnsignedInt16(port),
  );

export const timeoutMs = 5000;

export function requestsOf({ createAPI, Writer, ResponseError, produceV9 }: typeof Kafka) {
  /** These requests share one response format. */
  const parse: Parse = (_, apiKey, version, reader) => {
    reader.readInt32();
    const [code, text] = [reader.readInt16(), reader.readNullableString()];
    if (code !== 0) throw new ResponseError(apiKey, version, { '/': [code, text] }, undefined);
  };
  return {
    addVoter: createAPI<[voter: Voter, listeners: Listener[]], void>(
      80,
      0,
      ({ number, directory }: Voter, listeners: Listener[]) =>
        appendListeners(
          Writer.create().appendString(null).appendInt32(timeoutMs).appendInt32(number).appendUUID(directory),
          listeners,
        ).appendTaggedFields(),
      parse,
    ),
    updateVoter: createAPI<
      [voter: Voter, listeners: Listener[], of: { clusterId: string; epoch: number }],
      void
    >(
      82,
      0,
      ({ number, directory }: Voter, listeners: Listener[], { clusterId, epoch }) =>
        appendListeners(
          Writer.create()
            .appendString(clusterId)
            .appendInt32(epoch)
            .appendInt32(number)
            .appendUUID(directory),
          listeners,
        )
          // The supported kraft.version range, which voter changes require.
          .appendInt16(0)
          .appendInt16(1)
          .appendTaggedFields()
          .appendTaggedFields(),
      (_, apiKey, version, reader) => {
        reader.readInt32();
        const code = reader.readInt16();
        if (code !== 0) throw new ResponseError(apiKey, version, { '/': [code, null] }, undefined);
      },
    ),
    removeVoter: createAPI<[voter: Voter], void>(
      81,
      0,
      ({ number, directory }: Voter) =>
        Writer.create().appendString(null).appendInt32(number).appendUUID(directory).appendTaggedFields(),
      parse,
    ),
    /** Sends an encoded batch with acks=all. */
    produceBatch: createAPI<[topic: string, partition: number, batch: Buffer, limitMs: number], unknown>(
      0,
      9,
      (topic: string, partition: number, batch: Buffer, limitMs: number) =>
        Writer.create()
          .appendString(null)
          .appendInt16(-1)
          .appendInt32(limitMs)
          .appendArray([topic], (writer) =>
            writer
              .appendString(topic)
              .appendArray([batch], (inner) => inner.appendInt32(partition).appendBytes(batch)),
          )
          .appendTaggedFields(),
      produceV9.parseResponse,
    ),
    /** A controller normally sends this at startup, to announce its supported features. */
    registerController: createAPI<[number: number, features: Features], void>(
      70,
      0,
      (number: number, features: Features) =>
        Writer.create()
          .appendInt32(number)
          .appendUUID(null)
          .appendBoolean(false)
          // A placeholder that is never contacted.
          .appendArray(['gone.invalid'], (writer, host) =>
            writer
              .appendString('CONTROLLER')
              .appendString(host)
              .appendUnsignedInt16(ports.controller)
              .appendInt16(0),
          )
          .appendArray(features, (writer, { name, minVersion, maxVersion }) =>
            writer.appendString(name).appendInt16(minVersion).appendInt16(maxVersion),
          )
          .appendTaggedFields(),
      parse,
    ),
  };
}
