import type { BrokersFact, KafkaFacts } from '../../../libs/engines/kafka/facts.ts';
import { servers } from '../../../libs/engines/kafka/local-programs.ts';
import { ports } from '../../../libs/engines/kafka/pod/start.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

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
  spec: {
    ...small,
    members: 3,
    topics: [{ name: 'orders', partitions: 2, config: { 'retention.ms': 3_600_000 } }],
  },
  members: 3,
  copy: { spec: { members: 2 }, members: 2 },
  upgrade: { spec: { version: newer }, version: newer },
  services: (members, spec) => ('externalAccess' in spec ? 3 + members : 2),
  port: ports.client,
  leader: 'leader',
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
