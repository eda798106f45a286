import {
  type World as AnyWorld,
  claimOf,
  isKept,
  memberName,
  memberNumber,
  type PodFact,
} from '../../members/index.ts';
import { groupOf } from '../../members/spec/groups.ts';
import { compareVersions, minorOf } from '../../members/spec/versions.ts';
import { seedNumbers } from '../../members/state.ts';
import { isCurrent, type KafkaFacts, type KafkaSaid, type OverviewFact } from './facts.ts';
import { groups, type KafkaSpec } from './resource.ts';
import type { Notes } from './state.ts';

/** What all members are together, by the word of their leader. Pure. */

export interface World extends AnyWorld<KafkaSpec, KafkaSaid, Notes> {
  facts: KafkaFacts;
  /** `undefined` where nobody leads the controllers, or nobody who answers; or where no broker does. */
  overview: Overview | undefined;
  /** By the spec, also where the data cannot be brought to it: `wantedVersion` is one that it can be brought to. */
  askedVersion: string;
}

export interface Overview extends OverviewFact {
  place: Place;
}

/** Who is spoken to. */
export interface Place {
  /** Where the leader is. */
  ip: string;
  /** The broker that tells of partitions, if the leader is none. */
  broker?: { ip: string; number: number };
}

export function overviewOf(facts: KafkaFacts, pods: PodFact[]): Overview | undefined {
  const members = pods
    .flatMap(({ name, ip }) => {
      const said = facts.members[name];
      return said?.ok && ip !== null
        ? [{ ...said.value, ip, number: memberNumber(facts.name, name) ?? 0 }]
        : [];
    })
    .sort((a, b) => a.number - b.number);
  const [leader] = members.toSorted((a, b) => (b.quorum?.epoch ?? -1) - (a.quorum?.epoch ?? -1));
  if (!leader?.quorum) return undefined;
  const { quorum, ip } = leader;
  if (leader.ofBrokers) return { ...quorum, ...leader.ofBrokers, place: { ip } };
  // The first, since the last is who leaves.
  const broker = members.find(({ role, number }) => role === 'broker' && isCurrent(quorum, number));
  if (!broker?.ofBrokers) return undefined;
  return { ...quorum, ...broker.ofBrokers, place: { ip, broker: { ip: broker.ip, number: broker.number } } };
}

/** Whether members can go on with their data in the wanted version. */
export const isReadable = ({ notes, wantedVersion }: Pick<World, 'notes' | 'wantedVersion'>): boolean =>
  notes?.features === undefined || compareVersions(minorOf(wantedVersion), notes.features) >= 0;

export const numberIn = ({ cluster }: Pick<AnyWorld, 'cluster'>, { name }: { name: string }): number =>
  memberNumber(cluster.name, name) ?? 0;

export const nameIn = ({ cluster }: Pick<AnyWorld, 'cluster'>, number: number): string =>
  memberName(cluster.name, number);

/** The numbers of the members that are here, in order. */
export const numbersIn = (world: AnyWorld): number[] =>
  world.pods.map((pod) => numberIn(world, pod)).sort((a, b) => a - b);

/** Those of them that are brokers. A member without a group is a broker and a controller. */
export const brokersIn = (world: AnyWorld): number[] =>
  numbersIn(world).filter((number) => groupOf(world, number) !== groups.controller);

export const isController = (world: AnyWorld, number: number): boolean =>
  groupOf(world, number) !== groups.broker;

export const controllersIn = (world: AnyWorld): number[] =>
  numbersIn(world).filter((number) => isController(world, number));

/** The controllers that a cluster begins with. All of them vote. */
export const foundersOf = (notes: Notes): number[] =>
  seedNumbers(notes).filter((_, index) => notes.seedGroups?.[index] !== groups.broker);

/** It runs, or its data is there and it will. */
export const hasData = (world: AnyWorld, number: number): boolean =>
  world.pods.some(({ name }) => name === nameIn(world, number)) || isKept(claimOf(world, number));
