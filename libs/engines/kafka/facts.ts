import type { Facts } from '../../members/facts/facts.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { TopicsFact } from './topics.ts';
import type { UsersSaid } from './users.ts';

/** What the members of Kafka say, as facts. What changes while nothing happens is left out. Pure. */

export type KafkaSaid = Answer<MemberFact>;

export interface KafkaFacts extends Facts<KafkaSaid> {
  /** Those that the spec asks for, as the leader tells of them. */
  topics?: Answer<TopicsFact>;
  /** Where the spec has users. */
  access?: Answer<UsersSaid>;
}

export interface MemberFact {
  /** Of the controllers, by its own word; `broker` if it is none. */
  role: 'leader' | 'follower' | 'broker';
  /** The leader alone tells it. */
  quorum?: QuorumFact;
  /** The leader tells it if it is a broker, too. Else each broker does. */
  ofBrokers?: BrokersFact;
}

/** What all members are together. */
export type OverviewFact = QuorumFact & BrokersFact;

export interface QuorumFact {
  /** Of two that say they lead, the one with the higher epoch does. */
  epoch: number;
  /** The controllers that vote, and those that follow without a vote. Brokers are among these. */
  voters: ControllerFact[];
  observers: ControllerFact[];
  /** By which of its listeners all know each controller that votes, by the number of its member. */
  listeners: Record<string, string[]>;
}

export interface BrokersFact {
  /** The numbers of the members whose brokers take part. */
  brokers: number[];
  /** In which zone each of them is, where they know. */
  zones?: Zones;
  partitions: PartitionsFact;
  /** How many partitions could move now so that members have equally much. */
  uneven: number;
  /** What a member sends and receives at most for partitions that move, in bytes a second; `null` without a limit. */
  rate: number | null;
  /**
   * How many copies of a partition must be in sync, where the cluster itself keeps that: then it wins over the settings of members.
   * New clusters do from 4.1 on, and older ones as soon as they use the features of such a version.
   */
  leastInSync: number | null;
  /** Features that members could use and do not: the level that is used, and the one that they know. */
  held: Record<string, [used: number, known: number]>;
}

export interface ControllerFact {
  /** The number of its member. */
  number: number;
  /** Names its disk: with another one it is another controller. */
  directory: string;
  /** It has what the leader has, but for the last seconds. */
  isCurrent: boolean;
}

/** By the number of the member. */
export type Zones = Record<string, string>;

/** What brokers say of where they are. */
export function zonesFact(brokers: { nodeId: number; rack?: string | null | undefined }[]): {
  zones?: Zones;
} {
  const known = brokers.flatMap(({ nodeId, rack }) => (rack ? [[nodeId, rack]] : []));
  return known.length > 0 ? { zones: Object.fromEntries(known) } : {};
}

/** Which form the controllers' log has. */
export const metadataVersion = 'metadata.version';

/**
 * The log has none. Kafka 3.9 takes that for the first version that there was, and members of Kafka 4 end at once. It happens where the
 * first controller that led lost that role before the others had what it wrote, and led again while the log was still empty
 * (KAFKA-20839).
 */
export const lacksMetadataVersion = ({ held }: BrokersFact): boolean => (held[metadataVersion]?.[0] ?? 2) < 2;

/** Of those that have a leader, but for `leaderless`. */
export interface PartitionsFact {
  /** How many copies each member has, or is to have, by its number. */
  copies: Record<string, number>;
  /** Without these members, so many partitions would have fewer copies in sync than they need. */
  needed: Record<string, number>;
  /** Of so many partitions this member alone has all messages; absent where there are none. */
  sole?: Record<string, number>;
  /** Of so many partitions this member has a copy that is not in sync; absent where there are none. */
  behind?: Record<string, number>;
  /** How many are on their way to members that are there. */
  moving: number;
  /** The most copies that a partition has. */
  mostCopies: number;
  /** How many have no leader, and the first of them. */
  leaderless: number;
  firstLeaderless?: string;
}

/** A partition, as the members know it. The first of `copies` leads where it can. */
export interface Partition {
  topic: string;
  index: number;
  /** The number of the member that leads it. */
  leader: number | undefined;
  /** Who has a copy, or gets one; those that are about to lose theirs included. */
  copies: number[];
  /** Who is to have one, when nothing moves any more. */
  wanted: number[];
  inSync: number[];
}

/** Without a leader nothing moves. */
export const isLed = ({ leader }: Partition): boolean => leader !== undefined;

export const nameOf = ({ topic, index }: Partition): string => `${topic}-${index}`;

export const isMoving = ({ copies, wanted }: Partition): boolean => copies.join() !== wanted.join();

/**
 * `leastOf`: how many copies of a topic's partitions must be in sync for it to take writes; it is asked of topics alone that have
 * copies behind. A partition with as few copies as that stops in any case when one of them does.
 */
export function partitionsFact(
  partitions: Partition[],
  brokers: number[],
  leastOf: (topic: string) => number,
): PartitionsFact {
  const copies: Record<string, number> = {};
  const needed: Record<string, number> = {};
  const sole: Record<string, number> = {};
  const behind: Record<string, number> = {};
  const count = (counts: Record<string, number>, number: number) => {
    counts[number] = (counts[number] ?? 0) + 1;
  };
  const led = partitions.filter(isLed);
  for (const partition of led) {
    for (const number of partition.wanted) count(copies, number);
    const { inSync } = partition;
    if (inSync.length === 1) count(sole, inSync[0] ?? 0);
    if (inSync.length >= partition.copies.length) continue;
    for (const number of partition.copies) if (!inSync.includes(number)) count(behind, number);
    const least = Math.min(leastOf(partition.topic), partition.copies.length - 1);
    if (inSync.length <= least) for (const number of inSync) count(needed, number);
  }
  const isOnItsWay = (each: Partition) =>
    isMoving(each) && each.wanted.every((number) => brokers.includes(number));
  const leaderless = partitions.filter((each) => !isLed(each)).map(nameOf);
  const [firstLeaderless] = leaderless.sort();
  return {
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

/** Whether this member has what the leader has, and so can tell of partitions. */
export const isCurrent = ({ voters, observers }: QuorumFact, number: number): boolean =>
  [...voters, ...observers].some((each) => each.number === number && each.isCurrent);

/** Why the member of this number cannot be away for a moment, if so. */
export function whyNeeded({ partitions, voters }: OverviewFact, number: number): string | undefined {
  const needing = partitions.needed[number];
  if (needing !== undefined)
    return `${needing} partitions would have fewer copies in sync than they need for writes`;
  const behind = voters.find((voter) => voter.number !== number && !voter.isCurrent);
  return behind && `the controller of member ${behind.number} has not caught up`;
}
