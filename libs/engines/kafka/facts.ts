import { type Answer, counted, type Facts } from '../../sdk/internal/plan.ts';
import type { Topic, TopicsFact } from './topics.ts';
import type { UsersStatus } from './users.ts';

/** Facts reported by Kafka members. Values that change in a steady state are omitted. */

export type KafkaMemberStatus = Answer<MemberFact>;

export interface KafkaFacts extends Facts<KafkaMemberStatus> {
  /** The actual state of the topics in the spec, and of `topicsDue`. */
  topics?: Answer<TopicsFact>;
  /** The next Topic resources to change. Kafka has validated them. */
  topicsDue?: Topic[];
  /** Set only if the spec has users. */
  access?: Answer<UsersStatus>;
}

export interface MemberFact {
  /** Its self-reported role in the controller quorum, or `broker` if it is not a controller. */
  role: 'leader' | 'follower' | 'broker';
  /** Reported only by the active controller. */
  quorum?: QuorumFact;
  /** Reported by the active controller if it is also a broker, and otherwise by the first few brokers. */
  ofBrokers?: BrokersFact;
}

export type OverviewFact = QuorumFact & BrokersFact;

export interface QuorumFact {
  /** If two controllers claim leadership, the higher epoch wins. */
  epoch: number;
  /** The observers include brokers. */
  voters: ControllerFact[];
  observers: ControllerFact[];
  /** The registered listener names of each voter, by node ID. */
  listeners: Record<string, string[]>;
}

export interface BrokersFact {
  /** The IDs of the live brokers. */
  brokers: number[];
  /** The rack of each broker that has one. */
  zones?: Zones;
  partitions: PartitionsFact;
  /** Absent until Kafka has created an internal topic. */
  internal?: InternalFact;
  /** How many partitions the next rebalancing round would move. */
  uneven: number;
  /** The reassignment throttle per broker, in bytes per second. `null` if unset. */
  rate: number | null;
  /**
   * The dynamic cluster-wide min.insync.replicas, which overrides the static config. Clusters have it if they were
   * created on 4.1 or later, or upgraded to those features.
   */
  leastInSync: number | null;
  /** Upgradable features, with their finalized and highest supported levels. */
  held: Record<string, [used: number, known: number]>;
}

/** Of the partitions that have a leader. See internal-topics.ts. */
export interface InternalFact {
  topics: InternalTopicFact[];
  /** The highest replication factor of all other topics. */
  mostOfOthers: number;
}

export interface InternalTopicFact {
  name: string;
  fewestCopies: number;
  mostCopies: number;
  fewestInSync: number;
  minIsr: number;
}

export interface ControllerFact {
  /** The node ID. */
  number: number;
  /** The directory ID. With a new disk, a controller has a new identity. */
  directory: string;
  /** It caught up with the leader within the last few seconds. */
  isCurrent: boolean;
  /** The end of its metadata log, if it is not current. */
  stoppedAt?: string;
}

/** By node ID. */
export type Zones = Record<string, string>;

export function zonesFact(brokers: { nodeId: number; rack?: string | null | undefined }[]): {
  zones?: Zones;
} {
  const known = brokers.flatMap(({ nodeId, rack }) => (rack ? [[nodeId, rack]] : []));
  return known.length > 0 ? { zones: Object.fromEntries(known) } : {};
}

export const metadataVersion = 'metadata.version';

/**
 * Kafka 3.9 treats a missing metadata.version as the oldest one, and Kafka 4 exits immediately. It goes missing if the
 * first active controller loses leadership before its records are replicated, and regains it while the log is still
 * empty (KAFKA-20839).
 */
export const lacksMetadataVersion = ({ held }: BrokersFact): boolean => (held[metadataVersion]?.[0] ?? 2) < 2;

/** Except for `leaderless`, the counts cover only partitions that have a leader. */
export interface PartitionsFact {
  /** Assigned replicas per broker, counting reassignments as complete. */
  copies: Record<string, number>;
  /** Per broker: the partitions that would fall below min.insync.replicas without it. */
  needed: Record<string, number>;
  /** Per broker: the partitions for which it is the only in-sync replica. */
  sole?: Record<string, number>;
  /** Per broker: its out-of-sync replicas. */
  behind?: Record<string, number>;
  /** Partitions being reassigned to live brokers. */
  moving: number;
  /** The highest replication factor. */
  mostCopies: number;
  /** Replicated partitions that take no write with `acks=all`. */
  unwritable?: number;
  leaderless: number;
  firstLeaderless?: string;
}

/** The first of `copies` is the preferred leader. */
export interface Partition {
  topic: string;
  index: number;
  leader: number | undefined;
  /** All replicas, including those being added or removed. */
  copies: number[];
  /** The replicas after reassignment. */
  wanted: number[];
  /** Kafka lists a reassignment for it. One that only adds replicas shows in nothing else. */
  isReassigned?: boolean;
  inSync: number[];
}

/** A leaderless partition cannot be reassigned. */
export const hasLeader = ({ leader }: Partition): boolean => leader !== undefined;

export const nameOf = ({ topic, index }: Partition): string => `${topic}-${index}`;

export const isMoving = ({ copies, wanted, isReassigned = false }: Partition): boolean =>
  isReassigned || copies.length !== wanted.length || copies.some((number, place) => number !== wanted[place]);

/**
 * `leastOf` returns a topic's min.insync.replicas, and is called only for under-replicated topics. It is capped below
 * the replication factor, because at that value any restart blocks writes anyway.
 */
export function partitionsFact(
  partitions: Partition[],
  brokers: number[],
  minOf: (topic: string) => number,
): PartitionsFact {
  const copies: Record<string, number> = {};
  const needed: Record<string, number> = {};
  const sole: Record<string, number> = {};
  const behind: Record<string, number> = {};
  const count = (counts: Record<string, number>, number: number) => {
    counts[number] = (counts[number] ?? 0) + 1;
  };
  const led = partitions.filter(hasLeader);
  for (const partition of led) {
    for (const number of partition.wanted) count(copies, number);
    const { inSync } = partition;
    if (inSync.length === 1) count(sole, inSync[0] ?? 0);
    if (inSync.length >= partition.copies.length) continue;
    for (const number of partition.copies) if (!inSync.includes(number)) count(behind, number);
    const least = Math.min(minOf(partition.topic), partition.copies.length - 1);
    if (inSync.length <= least) for (const number of inSync) count(needed, number);
  }
  // Such a partition waits for its last in-sync replica.
  for (const each of partitions)
    if (!hasLeader(each) && each.copies.length > 1) for (const number of each.inSync) count(needed, number);
  const isOnItsWay = (each: Partition) =>
    isMoving(each) && each.wanted.every((number) => brokers.includes(number));
  const leaderless = partitions.filter((each) => !hasLeader(each)).map(nameOf);
  const firstLeaderless = leaderless.toSorted()[0];
  const unwritable = partitions.filter(
    (each) =>
      each.copies.length > 1 &&
      (!hasLeader(each) ||
        (each.inSync.length < each.copies.length && each.inSync.length < minOf(each.topic))),
  ).length;
  return {
    ...(unwritable > 0 && { unwritable }),
    copies,
    needed,
    moving: led.filter(isOnItsWay).length,
    ...(Object.keys(sole).length > 0 && { sole }),
    ...(Object.keys(behind).length > 0 && { behind }),
    mostCopies: Math.max(0, ...led.map(({ wanted }) => wanted.length)),
    leaderless: leaderless.length,
    ...(firstLeaderless !== undefined && { firstLeaderless }),
  };
}

/** Whether this member's metadata is current, so that its view of partitions is reliable. */
export const isCurrent = ({ voters, observers }: QuorumFact, number: number): boolean =>
  [...voters, ...observers].some((each) => each.number === number && each.isCurrent);

/** Why this member cannot be restarted now. */
export function whyNeeded({ partitions, voters }: OverviewFact, number: number): string | undefined {
  const needing = partitions.needed[number];
  if (needing !== undefined) return `${counted(needing, 'partition')} would fall below min.insync.replicas`;
  const behind = voters.find((voter) => voter.number !== number && !voter.isCurrent);
  return behind && `the controller of member ${behind.number} has not caught up`;
}
