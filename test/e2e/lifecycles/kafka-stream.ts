import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { Connection, NumericMap } from '@platformatic/kafka';
import { fetchV12, initProducerIdV4, metadataV12, produceV9 } from '@platformatic/kafka/apis';
import { messagesIn } from '../../../libs/engines/kafka/backup/messages.ts';
import { isRefusal, refusalsIn } from '../../../libs/engines/kafka/client/refusals.ts';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import { until } from '../../support/wait.ts';

/**
 * Realistic Kafka clients. For each partition, an idempotent producer sends 0, 1, 2, … with acks=all, retrying until
 * acknowledged, and a consumer reads along. If each message's number equals its offset, none was lost or duplicated.
 */

export interface BrokerAccess {
  /** The addresses of members, by their numbers. */
  members(): Map<number, string>;
  open(host: string): Promise<Connection>;
}

const [timeoutMs, betweenMs] = [3000, 100];
const all = -1;

/** Sends to the partition leader, and looks it up again after each failure. */
export function leaderOf({ members, open }: BrokerAccess, topic: string, partition: number) {
  let connection: Connection | undefined;
  let turn = 0;
  async function find(): Promise<Connection> {
    const hosts = [...members().values()];
    const any = await open(hosts[turn++ % hosts.length] ?? '');
    const { topics } = await metadataV12.api
      .async(any, [topic], false, false)
      .finally(() => any.socket?.destroy());
    const { leaderId = -1 } =
      topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === partition) ?? {};
    return open(members().get(leaderId) ?? assert.fail(`${topic}-${partition} has no leader`));
  }
  const close = () => {
    connection?.socket?.destroy();
    connection = undefined;
  };
  return {
    close,
    async ask<Answer>(use: (connection: Connection) => Promise<Answer>): Promise<Answer> {
      try {
        connection ??= await find();
        return await use(connection);
      } catch (error) {
        close();
        throw error;
      }
    },
  };
}

/** One fetch from this offset: the messages and the next offset. */
export async function fetchFrom(connection: Connection, topic: string, partition: number, from: bigint) {
  const place = { partition, currentLeaderEpoch: -1, fetchOffset: from, lastFetchedEpoch: -1 };
  // This protocol version identifies a topic by name.
  const asked = [{ topicId: topic, partitions: [{ ...place, partitionMaxBytes: 1 << 22 }] }];
  const { responses } = await fetchV12.api.async(connection, 500, 1, 1 << 22, 0, 0, -1, asked, [], '');
  return messagesIn(responses[0]?.partitions[0] ?? assert.fail(), from, 2n ** 62n);
}

export type Stream = ReturnType<typeof startStream>;

export function startStream(reach: BrokerAccess, topic: string, count: number) {
  const partitions = Array.from({ length: count }, (_, index) => ({ index, confirmed: 0, read: 0 }));
  const wrong: string[] = [];
  let [isOn, longestPauseMs, trouble] = [true, 0, 'none'];

  async function readOn(connection: Connection, index: number, from: number): Promise<number> {
    const { messages } = await fetchFrom(connection, topic, index, BigInt(from));
    for (const [place, { value }] of messages.entries())
      if (String(value) !== String(from + place))
        wrong.push(`${topic}-${index} has ${value} in place of ${from + place}`);
    return from + messages.length;
  }

  async function keepAt(index: number, work: (connection: Connection) => Promise<void>, failed = () => {}) {
    const leader = leaderOf(reach, topic, index);
    while (isOn) {
      await leader.ask(work).catch((error: unknown) => {
        trouble = `${messageOf(error)} ${refusalsIn(error).map(({ apiId }) => apiId)}`;
        failed();
      });
      await pause(betweenMs);
    }
    leader.close();
  }

  function produce(partition: (typeof partitions)[number]): Promise<void> {
    let producer: { producerId: bigint; producerEpoch: number } | undefined;
    let [next, confirmedAtMs] = [0, Number.POSITIVE_INFINITY];
    const send = async (connection: Connection) => {
      producer ??= await initProducerIdV4.api.async(connection, null, timeoutMs, -1n, -1);
      const sequences = new NumericMap([[`${topic}:${partition.index}`, next]]);
      const record = { topic, partition: partition.index, value: Buffer.from(String(next)) };
      const sent = produceV9.api.async(connection, all, timeoutMs, [record], { ...producer, sequences });
      await sent.catch((error: unknown) => {
        // After a restart a broker remembers only the last message, which may be a later one. It still rejects the
        // duplicate.
        if (next >= partition.confirmed || !isRefusal(error, 'OUT_OF_ORDER_SEQUENCE_NUMBER')) throw error;
      });
      if (++next <= partition.confirmed) return;
      partition.confirmed = next;
      longestPauseMs = Math.max(longestPauseMs, performance.now() - confirmedAtMs);
      confirmedAtMs = performance.now();
    };
    // Resend as if the last response had been lost too: the new leader must know that message.
    return keepAt(partition.index, send, () => {
      next = Math.max(0, partition.confirmed - 1);
    });
  }

  const running = partitions.flatMap((partition) => [
    produce(partition),
    keepAt(partition.index, async (connection) => {
      partition.read = await readOn(connection, partition.index, partition.read);
    }),
  ]);

  return {
    /**
     * Checks that messages are still produced and consumed, and that none is lost. Returns the count and the longest
     * pause since the last call.
     */
    async verify(): Promise<{ messages: number; pauseMs: number }> {
      for (const partition of partitions) {
        const { index, confirmed } = partition;
        const leader = leaderOf(reach, topic, index);
        let again = 0;
        const isRead = async () => {
          if (partition.read <= confirmed + 1) return wrong.length > 0;
          again = await leader.ask((connection) => readOn(connection, index, again)).catch(() => again);
          return again > confirmed;
        };
        await until(`${topic}-${index} goes on, and is read`, isRead, 300_000)
          .catch((cause: unknown) => assert.fail(`${messageOf(cause)}; the last trouble: ${trouble}`))
          .finally(leader.close);
      }
      assert.deepEqual(wrong.slice(0, 5), []);
      const pauseMs = longestPauseMs;
      longestPauseMs = 0;
      return { messages: partitions.reduce((sum, { confirmed }) => sum + confirmed, 0), pauseMs };
    },
    async stop(): Promise<void> {
      isOn = false;
      await Promise.all(running);
    },
  };
}

/** `options` carries the TLS settings or credentials. */
export async function openConnection(host: string, port: number, options: object = {}): Promise<Connection> {
  const connection = new Connection('test', {
    connectTimeout: timeoutMs,
    requestTimeout: 2 * timeoutMs,
    ...options,
  });
  // Pending requests get the error.
  connection.on('error', () => undefined);
  try {
    await connection.connect(host, port);
    return connection;
  } catch (error) {
    connection.socket?.destroy();
    throw error;
  }
}
