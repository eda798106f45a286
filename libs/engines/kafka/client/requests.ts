import type * as Kafka from '@platformatic/kafka';
import type { ControllerFact } from '../facts.ts';
import { ports } from '../pod/start.ts';
import type { Listener } from '../tls.ts';

/** Requests of Kafka's protocol that its client does not have, each as in the file of its name in Kafka's source. */

type Parse = Kafka.ResponseParser<void>;
type Features = NonNullable<Kafka.apiVersionsV3.ApiVersionsResponse['supportedFeatures']>;
type Voter = Pick<ControllerFact, 'number' | 'directory'>;

const appendListeners = (writer: Kafka.Writer, listeners: Listener[]): Kafka.Writer =>
  writer.appendArray(listeners, (each, { name, host, port }) =>
    each.appendString(name).appendString(host).appendUnsignedInt16(port),
  );

/** For an answer to any request. */
export const timeoutMs = 5000;

export function requestsOf({ createAPI, Writer, ResponseError, produceV9 }: typeof Kafka) {
  /** All of them are answered alike. */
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
          // The versions of its protocol that it knows: with these alone, votes are given and taken.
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
    /** Sends a batch as it is, which all copies in sync are to confirm. */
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
    /** What a controller tells the leader of itself when it starts: which features it knows. */
    registerController: createAPI<[number: number, features: Features], void>(
      70,
      0,
      (number: number, features: Features) =>
        Writer.create()
          .appendInt32(number)
          .appendUUID(null)
          .appendBoolean(false)
          // Nobody comes to it.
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
