import type * as Kafka from '@platformatic/kafka';
import {
  type BrokersFact,
  type ControllerFact,
  nameOf,
  partitionsFact,
  type QuorumFact,
  zonesFact,
} from '../facts.ts';
import { internalFact, isInternal } from '../internal-topics.ts';
import { nextMoves } from '../reassignment.ts';
import { metadataOf } from './metadata.ts';
import { isRefusal } from './refusals.ts';
import { type Features, timeoutMs } from './requests.ts';
import { settingsOf, topicResource } from './topics.ts';

/** Cluster-wide queries to controllers and brokers. */

/** The resource type in config requests. */
export const brokerResource = 4 as const;

/** The cluster-wide default config. A per-broker config can be set only on that broker. */
export const clusterDefault = '';

export const rates = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'];
export const minIsrKey = 'min.insync.replicas';

/** A controller is lagging if it has not caught up for this long. */
const behindMs = 5000;

/** Returns `undefined` unless this is the active controller. */
export async function quorumOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
): Promise<QuorumFact | undefined> {
  const asked = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
  const report = await kafka.describeQuorumV2.api.async(connection, asked).catch((error: unknown) => {
    if (!isRefusal(error, 'NOT_LEADER_OR_FOLLOWER')) throw error;
  });
  const quorum = report?.topics[0]?.partitions[0];
  if (!report || !quorum) return undefined;
  const { leaderEpoch: epoch, currentVoters, observers } = quorum;
  const latest = Math.max(...currentVoters.map(({ lastCaughtUpTimestamp }) => Number(lastCaughtUpTimestamp)));
  const controllers = (some: typeof observers) =>
    some
      .map((each): ControllerFact => {
        const isCurrent = latest - Number(each.lastCaughtUpTimestamp) < behindMs;
        return {
          number: each.replicaId,
          directory: each.replicaDirectoryId,
          isCurrent,
          ...(!isCurrent && { stoppedAt: String(each.logEndOffset) }),
        };
      })
      .sort((a, b) => a.number - b.number);
  return {
    epoch,
    voters: controllers(currentVoters),
    observers: controllers(observers),
    listeners: Object.fromEntries(
      report.nodes.map(({ nodeId, listeners }) => [nodeId, listeners.map(({ name }) => name).sort()]),
    ),
  };
}

/** More than one, because a live broker may be unreachable or behind. */
const reportingBrokers = 3;

/** Every broker knows all partitions. If each reported them, a poll would cost brokers times partitions. */
export async function reportsPartitions(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  member = '',
): Promise<boolean> {
  const { brokers } = await kafka.metadataV12.api.async(connection, [], false, false);
  const number = Number(member.slice(member.lastIndexOf('-') + 1));
  return brokers.filter(({ nodeId }) => nodeId < number).length < reportingBrokers;
}

export async function brokersOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  controller = connection,
): Promise<BrokersFact> {
  const { partitions, brokers, ...zones } = await partitionsOf(connection, kafka, controller);
  const asked = partitions.filter((each) => each.inSync.length < each.copies.length || isInternal(each));
  const settings = await settingsOf(connection, kafka, [
    { resourceType: brokerResource, resourceName: clusterDefault, configurationKeys: [...rates, minIsrKey] },
    ...[...new Set(asked.map(({ topic }) => topic))].map((topic) => ({
      resourceType: topicResource,
      resourceName: topic,
      configurationKeys: [minIsrKey],
    })),
  ]);
  const { held } = await featuresOf(connection, kafka);
  const forAll = (name = '') => {
    const value = settings.get(`${clusterDefault} ${name}`);
    return value == null ? null : Number(value);
  };
  const minOf = (topic: string): number => Number(settings.get(`${topic} ${minIsrKey}`) ?? 1);
  return {
    brokers,
    ...zones,
    partitions: partitionsFact(partitions, brokers, minOf),
    ...internalFact(partitions, minOf),
    uneven: nextMoves(partitions, brokers, zones.zones).length,
    rate: forAll(rates[0]),
    leastInSync: forAll(minIsrKey),
    held,
  };
}

/** Only the active controller knows the reassignments. A broker forwards that request, and may wait 30 s for a former one. */
export async function partitionsOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  controller = connection,
) {
  const { brokers, partitions } = await metadataOf(connection, kafka);
  const moving = await kafka.listPartitionReassignmentsV0.api.async(controller, timeoutMs, null);
  const leaving = new Map(
    moving.topics.flatMap(({ name, partitions: some }) =>
      some.map(({ partitionIndex, removingReplicas }) => [`${name}-${partitionIndex}`, removingReplicas]),
    ),
  );
  for (const each of leaving.size > 0 ? partitions : []) {
    const removed = leaving.get(nameOf(each));
    if (!removed) continue;
    each.isReassigned = true;
    each.wanted = each.copies.filter((number) => !removed.includes(number));
  }
  const numbers = brokers.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
  return { partitions, brokers: numbers, ...zonesFact(brokers) };
}

export async function featuresOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
): Promise<{ known: Features; held: Record<string, [number, number]> }> {
  const { supportedFeatures: known = [], finalizedFeatures = [] } = await kafka.apiVersionsV3.api.async(
    ...([connection, 'quorate', '1'] as const),
  );
  const held = known.flatMap(({ name, maxVersion }): [string, [number, number]][] => {
    const used = finalizedFeatures.find((each) => each.name === name)?.maxVersionLevel ?? 0;
    return used < maxVersion ? [[name, [used, maxVersion]]] : [];
  });
  return { known, held: Object.fromEntries(held) };
}
