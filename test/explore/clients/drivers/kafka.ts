import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  Admin,
  type BaseOptions,
  ConfigResourceTypes,
  Connection,
  Consumer,
  IncrementalAlterConfigOperationTypes,
  ListOffsetTimestamps,
  ProduceAcks,
  Producer,
  ScramMechanisms,
} from '@platformatic/kafka';
import { alterUserScramCredentialsV0 } from '@platformatic/kafka/apis';
import type { Access, Binding, Driver } from '../driver.ts';
import { loginOf, passwordByHand } from './support/login.ts';
import { briefly, connector, ignore, onClose, timeoutMs } from './support/scope.ts';
import { settingsWithout } from './support/settings.ts';

export const topic = 'explore';
export const partitions = 3;
const omitted = [
  /^(broker\.(id|rack)|node\.id|(advertised\.)?listeners|super\.users)$/,
  /^controller\.quorum\.(voters|bootstrap\.servers)$/,
];

function optionsOf(binding: Binding): BaseOptions {
  const { host, port, auth, tls } = loginOf(binding);
  const { 'tls.crt': cert, 'tls.key': key } = binding;
  return {
    clientId: 'explore',
    bootstrapBrokers: [{ host, port }],
    ...(tls && { tls: { ...tls, ...(!auth && cert && { cert, key }) } }),
    ...(auth && { sasl: { mechanism: 'SCRAM-SHA-512', ...auth } }),
    connectTimeout: timeoutMs,
    timeout: timeoutMs,
    retries: 1,
    retryDelay: 100,
    autocreateTopics: false,
  };
}

function owned<T extends { on(event: 'error', listener: () => void): unknown; close(): Promise<void> }>(
  client: T,
): T {
  client.on('error', ignore);
  onClose(() => client.close());
  return client;
}

/** Fetches up to each high watermark. A consumer group would need a coordinator, and does not tell the end. */
async function readTopic(consumer: Consumer): Promise<Record<string, string>> {
  const topics = [topic];
  const metadata = (await consumer.metadata({ topics, forceUpdate: true })).topics.get(topic);
  const starts = (await consumer.listOffsets({ topics, timestamp: ListOffsetTimestamps.EARLIEST })).get(
    topic,
  );
  const ends = (await consumer.listOffsets({ topics, timestamp: ListOffsetTimestamps.LATEST })).get(topic);
  if (!metadata) throw new Error('the topic has no metadata');
  const entries: Record<string, string> = {};
  for (const [partition, { leader, leaderEpoch }] of metadata.partitions.entries()) {
    const [start, end] = [starts?.[partition], ends?.[partition]];
    if (start === undefined || end === undefined || end < 0n)
      throw new Error(`partition ${partition} has no offsets`);
    for (let fetchOffset = start; fetchOffset < end;) {
      const wanted = {
        partition,
        fetchOffset,
        currentLeaderEpoch: leaderEpoch,
        lastFetchedEpoch: -1,
        partitionMaxBytes: 2 ** 20,
      };
      const { responses } = await consumer.fetch({
        node: leader,
        topics: [{ topicId: metadata.id, partitions: [wanted] }],
      });
      const batches = responses[0]?.partitions[0]?.records ?? [];
      if (batches.length === 0) throw new Error(`partition ${partition} ends before offset ${end}`);
      for (const { firstOffset, lastOffsetDelta, records } of batches) {
        for (const { offsetDelta, value } of records)
          entries[`${partition}/${firstOffset + BigInt(offsetDelta)}`] = String(value);
        fetchOffset = firstOffset + BigInt(lastOffsetDelta + 1);
      }
    }
  }
  return entries;
}

async function brokerOf({ binding, member }: Access) {
  const admin = owned(new Admin(optionsOf({ ...binding, host: member })));
  const { brokers } = await admin.metadata({ topics: [] });
  const [id] = [...brokers].find(([, { host }]) => host.split('.')[0] === member.split('.')[0]) ?? [];
  if (id === undefined) throw new Error(`${member} is not a live broker`);
  return { admin, resource: { resourceType: ConfigResourceTypes.BROKER, resourceName: String(id) } };
}

const changePassword =
  (name?: string) =>
  ({ binding }: Access) =>
    briefly(async () => {
      const { host, port, auth } = loginOf(binding);
      if (!auth) throw new Error('the binding has no user');
      const connection = owned(new Connection('explore', optionsOf(binding)));
      await connection.connect(host, port);
      const [salt, iterations] = [randomBytes(16), 4096];
      const saltedPassword = pbkdf2Sync(passwordByHand, salt, iterations, 64, 'sha512');
      const user = { name: name ?? auth.username, mechanism: ScramMechanisms.SCRAM_SHA_512 };
      await alterUserScramCredentialsV0.api.async(
        connection,
        [],
        [{ ...user, salt, iterations, saltedPassword }],
      );
    });

export const driver: Driver = {
  connect: connector(async (binding) => {
    const options = optionsOf(binding);
    const producer = owned(new Producer(options));
    const admin = owned(new Admin({ ...options, timeout: 20_000 }));
    const consumer = owned(new Consumer({ ...options, groupId: 'explore', maxWaitTime: 1000 }));
    const hasTopic = async () => (await admin.listTopics()).includes(topic);
    await producer.metadata({ topics: [] });
    return {
      async prepare(replicas) {
        if (await hasTopic()) return;
        await admin.createTopics({ topics: [topic], partitions, replicas });
        // The controller answers before the leaders know their partitions.
        for (let tries = 0; tries < 20 && !(await readTopic(consumer).catch(ignore)); tries++)
          await sleep(250);
      },
      async write({ lane, key, value }) {
        const message = {
          topic,
          partition: lane % partitions,
          key: Buffer.from(key),
          value: Buffer.from(value),
        };
        // The driver ignores `acks` in its constructor.
        const [written] = (await producer.send({ messages: [message], acks: ProduceAcks.ALL })).offsets ?? [];
        if (!written || written.offset < 0n) throw new Error('the broker named no offset');
        return { slot: `${written.partition}/${written.offset}` };
      },
      readAll: async () => ((await hasTopic()) ? readTopic(consumer) : {}),
    };
  }),
  settings: (access) =>
    briefly(async () => {
      const { admin, resource } = await brokerOf(access);
      const described = await admin.describeConfigs({ resources: [resource] });
      const configs = described.flatMap((each) => each.configs).filter(({ isSensitive }) => !isSensitive);
      return settingsWithout(
        omitted,
        configs.map(({ name, value }) => [name, value]),
      );
    }),
  changeUserPassword: changePassword('reports'),
  byHand: {
    'change-setting': (access) =>
      briefly(async () => {
        const { admin, resource } = await brokerOf(access);
        const configOperation = IncrementalAlterConfigOperationTypes.SET;
        const configs = [{ name: 'log.cleaner.backoff.ms', value: '13737', configOperation }];
        await admin.incrementalAlterConfigs({ resources: [{ ...resource, configs }] });
      }),
    'change-password': changePassword(),
  },
};
