import assert from 'node:assert/strict';
import {
  Connection,
  createTopicsV7,
  fetchV12,
  metadataV12,
  produceV9,
  ResponseError,
} from '@platformatic/kafka';
import { connectKafka } from '../../../libs/engines/kafka/client/client.ts';
import { connectorFor, tlsOptions } from '../../../libs/engines/kafka/client/connection.ts';
import { brokerResource } from '../../../libs/engines/kafka/client/queries.ts';
import { settingsOf } from '../../../libs/engines/kafka/client/topics.ts';
import type { BrokersFact, KafkaFacts } from '../../../libs/engines/kafka/facts.ts';
import { servers } from '../../../libs/engines/kafka/local-programs.ts';
import { externalPort, ports } from '../../../libs/engines/kafka/pod/start.ts';
import { kafkaSpec } from '../../../libs/engines/kafka/resource.ts';
import { usersPort } from '../../../libs/engines/kafka/users-listener.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { TrustedName } from '../../../libs/members/auth/credentials.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import { conditionOf } from '../stage.ts';
import { openConnection, startStream } from './kafka-stream.ts';
import { hadLeaderLast } from './leader-last.ts';
import type { Lifecycle } from './lifecycle.ts';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

/** The user that clients authenticate as once TLS is on. */
const writer = { name: 'writer', password: 'That of the writer' };
const secret = 'kafka-writer';
const sasl = { mechanism: 'SCRAM-SHA-512', username: writer.name, password: writer.password } as const;

const streamed = { name: 'stream', partitions: 3 };

/** Settings that let many members run on one machine. */
export const small = {
  version: older,
  storage: { size: '1Gi' },
  // The default allocates 128 MB at once.
  config: { 'log.cleaner.dedupe.buffer.size': 4_194_304 },
  pod: {
    env: [
      ...canaryEnvironment,
      { name: 'JAVA_TOOL_OPTIONS', value: '-Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' },
    ],
  },
};

export const kafkaLifecycle: Lifecycle = {
  engine: 'kafka',
  needs: [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: secret },
      stringData: { password: writer.password },
    },
  ],
  spec: {
    ...small,
    members: 3,
    topics: [{ name: 'orders', partitions: 2, config: { 'retention.ms': 3_600_000 } }, streamed],
  },
  members: 3,
  growth: {
    spec: { members: 5, topics: [{ name: 'orders', partitions: 5 }, streamed] },
    members: 5,
    back: { members: 3 },
  },
  copy: { spec: { members: 2 }, members: 2 },
  upgrade: { spec: { version: newer }, version: newer },
  configChange: {
    config: { 'num.partitions': 2 },
    isIn: (endpoint) =>
      connectorFor(
        endpoint.replace(/:\d+$/, ''),
        AbortSignal.timeout(3000),
        undefined,
      )(ports.client, async (connection, kafka) => {
        // A broker describes only its own config and rejects other broker ids.
        const { brokers } = await metadataV12.api.async(connection, [], false, false);
        const asked = brokers.map(({ nodeId }) =>
          settingsOf(connection, kafka, [
            {
              resourceType: brokerResource,
              resourceName: String(nodeId),
              configurationKeys: ['num.partitions'],
            },
          ]),
        );
        return [...(await Promise.any(asked)).values()].join() === '2';
      }),
  },
  services: (members, spec) => ('externalAccess' in spec ? 3 + members : 2),
  port: ports.client,
  hasTls: true,
  withTls: {
    users: [{ name: writer.name, secret, reads: ['kept', 'stream'], writes: ['kept', 'stream'] }],
    externalAccess: { type: 'LoadBalancer', host: 'kafka.example' },
  },
  connect: connectMember,
  leader: 'leader',
  beside: streamOf,
  also: {
    'it is created': hasPartitions(2),
    async 'it scales out'(living) {
      await hasPartitions(5)(living);
      assert.equal(Object.keys(brokersFactOf(living)?.partitions.copies ?? {}).length, 5, 'all are used');
    },
    async 'it is upgraded, one member after another'(living) {
      hadLeaderLast(living);
      await hasFeaturesLast(living);
    },
    'TLS is enabled without downtime': sendsOutside,
  },
};

/** The addresses of these members, by their numbers. */
export const membersOf = (pods: KubeObject[]): Map<number, string> =>
  new Map(
    pods
      .filter(({ metadata }) => metadata.labels?.[labels.member] !== undefined)
      .flatMap((pod) =>
        addressesOf([pod], 0).map(
          (address) => [Number(pod.metadata.labels?.[labels.member]), address.replace(/:0$/, '')] as const,
        ),
      ),
  );

/** The brokers' status from the last reconcile that reached them. */
export function brokersFactOf({ seen, name }: RunningCluster): BrokersFact | undefined {
  const reported = ({ facts }: Decision) =>
    Object.values((facts as KafkaFacts | undefined)?.members ?? {}).flatMap(
      (report) => (report.ok && report.value.ofBrokers) || [],
    )[0];
  const last = seen.watched.decisions(name).findLast(reported);
  return last && reported(last);
}

function streamOf({ pods, trusted }: RunningCluster) {
  const open = (host: string) =>
    trusted()
      ? openConnection(host, usersPort, { ...tlsOptions(trusted()), sasl })
      : openConnection(host, ports.client);
  const { verify, stop } = startStream(
    { members: () => membersOf(pods()), open },
    streamed.name,
    streamed.partitions,
  );
  return {
    stop,
    async verify() {
      const { messages, pauseMs } = await verify();
      return `${messages} messages of idempotent producers, each there once; their longest pause: ${(pauseMs / 1000).toFixed(1)} s`;
    },
  };
}

/** Features are upgraded only after their delay. From then on, a downgrade is refused. */
async function hasFeaturesLast(living: RunningCluster): Promise<void> {
  const { patch, until, resource, settles } = living;
  const held = () => Object.keys(brokersFactOf(living)?.held ?? {});
  assert.deepEqual(held(), ['metadata.version']);
  await patch({ featuresAfter: '5s' });
  await until('its features are used', () => held().length === 0);
  await settles(3);
  await patch({ version: older });
  await until('there is no way back', () =>
    conditionOf(resource(), 'Blocked')?.message.includes('does not support them'),
  );
  await patch({ version: newer });
  await settles(3);
}

/** External clients get the external advertised names, whichever member they bootstrap from. */
async function sendsOutside({ seen, name, pods, until, trusted }: RunningCluster): Promise<void> {
  const wanted = pods().map(({ metadata }) => `${metadata.name}.kafka.example:${externalPort}`);
  const services = seen.watched
    .services(name)
    .filter(({ metadata }) => metadata.name.startsWith(`${name}-external`));
  assert.equal(services.length, 1 + wanted.length);
  for (const { metadata, spec } of services as (KubeObject & { spec: { clusterIP: string } })[])
    await until(`${metadata.name} sends clients to ${wanted}`, async () => {
      // A Service may exist before it has endpoints.
      const reported = await brokersAt(spec.clusterIP, trusted()).catch(() => []);
      return reported.sort().join() === wanted.sort().join();
    });
}

async function brokersAt(host: string, tls: TrustedName | undefined): Promise<string[]> {
  const connection = await openConnection(host, externalPort, {
    connectTimeout: 5000,
    requestTimeout: 5000,
    ...tlsOptions(tls && { ...tls, name: 'kafka.example' }),
    sasl,
  });
  try {
    const { brokers } = await metadataV12.api.async(connection, [], false, false);
    return brokers.map((broker) => `${broker.host}:${broker.port}`);
  } finally {
    connection.socket?.destroy();
  }
}

/** The topic matches the spec. */
function hasPartitions(wanted: number) {
  return async ({ until, pods }: RunningCluster): Promise<void> => {
    await until(`there are ${wanted} partitions`, async () => {
      const [endpoint = ''] = addressesOf(pods(), 9092);
      const member = connectKafka(endpoint.replace(/:\d+$/, ''), AbortSignal.timeout(5000));
      const asked = kafkaSpec.parse({ topics: [{ name: 'orders' }] }).topics ?? [];
      const { orders } = await member.topics(asked);
      return orders?.partitions === wanted;
    });
  };
}

const topic = 'kept';
const all = -1;
const wanted = { name: topic, numPartitions: 1, replicationFactor: 3, assignments: [], configs: [] };

/** Connects to one member, because the other names do not resolve here. Only the partition leader accepts writes. */
function connectMember(
  endpoint: string,
  { timeoutMs, tls }: { timeoutMs: number; tls?: TrustedName | undefined },
): Store {
  const host = endpoint.replace(/:\d+$/, '');
  const port = tls ? usersPort : ports.client;
  const connection = new Connection('life', {
    connectTimeout: timeoutMs,
    requestTimeout: timeoutMs,
    ...tlsOptions(tls),
    ...(tls && { sasl }),
  });
  // Pending requests get the error.
  connection.on('error', () => undefined);
  let opened: Promise<unknown> | undefined;

  async function write(key: string, value: string): Promise<void> {
    opened ??= Promise.resolve(connection.connect(host, port));
    await opened;
    const record = { topic, partition: 0, key: Buffer.from(key), value: Buffer.from(value) };
    const produced = produceV9.api.async(connection, all, timeoutMs, [record]);
    await produced.catch(async (error: unknown) => {
      if (error instanceof ResponseError && /UNKNOWN_TOPIC_OR_PARTITION/.test(JSON.stringify(error.errors)))
        await createTopicsV7.api.async(connection, [wanted], timeoutMs, false);
      throw error;
    });
  }

  return {
    put: write,
    delete: (key) => write(key, ''),
    async range(prefix) {
      // A follower may also respond, with incomplete data.
      await write('read', '');
      const kept = new Map<string, string>();
      for (let offset = 0n, end = 1n; offset < end; ) {
        const partition = { partition: 0, currentLeaderEpoch: -1, fetchOffset: offset, lastFetchedEpoch: -1 };
        const partitions = [{ ...partition, partitionMaxBytes: 1 << 24 }];
        // This protocol version identifies a topic by name.
        const asked = [{ topicId: topic, partitions }];
        const { responses } = await fetchV12.api.async(connection, 0, 1, 1 << 24, 0, 0, -1, asked, [], '');
        const found = responses[0]?.partitions[0];
        end = found?.highWatermark ?? 0n;
        for (const { firstOffset, records } of found?.records ?? [])
          for (const { offsetDelta, key, value } of records) {
            kept.set(String(key), String(value));
            offset = firstOffset + BigInt(offsetDelta) + 1n;
          }
      }
      return [...kept]
        .filter(([key, value]) => key.startsWith(prefix) && value !== '')
        .map(([key, value]) => ({ key, value }));
    },
    close: () => void connection.close().catch(() => undefined),
  };
}
