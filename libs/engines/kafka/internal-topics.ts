import { hasLeader, type InternalFact, type Partition } from './facts.ts';

/** The coordinators' topics. Kafka reads their settings only when it creates them, whatever the cluster's size is later. Pure. */

/** With the broker settings for each. The offsets follow the cluster's min.insync.replicas. */
export const internalTopics = new Map<string, { factor: string; minIsr?: string }>([
  ['__consumer_offsets', { factor: 'offsets.topic.replication.factor' }],
  [
    '__transaction_state',
    { factor: 'transaction.state.log.replication.factor', minIsr: 'transaction.state.log.min.isr' },
  ],
  [
    '__share_group_state',
    {
      factor: 'share.coordinator.state.topic.replication.factor',
      minIsr: 'share.coordinator.state.topic.min.isr',
    },
  ],
]);

export const isInternal = ({ topic }: Pick<Partition, 'topic'>): boolean => internalTopics.has(topic);

export function internalFact(
  partitions: Partition[],
  minOf: (topic: string) => number,
): { internal?: InternalFact } {
  const led = partitions.filter(hasLeader);
  const topics = [...Map.groupBy(led.filter(isInternal), ({ topic }) => topic)]
    .map(([name, some]) => ({
      name,
      fewestCopies: Math.min(...some.map(({ wanted }) => wanted.length)),
      mostCopies: Math.max(...some.map(({ wanted }) => wanted.length)),
      fewestInSync: Math.min(...some.map(({ inSync }) => inSync.length)),
      minIsr: minOf(name),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  if (topics.length === 0) return {};
  const mostOfOthers = led.reduce(
    (most, each) => (isInternal(each) ? most : Math.max(most, each.wanted.length)),
    0,
  );
  return { internal: { topics, mostOfOthers } };
}
