import { type World as AnyWorld, claimOf, isKept, memberNumber, type PodFact } from '../../members/index.ts';
import { balanceOf, groupOf } from '../../members/spec/groups.ts';
import { wantedNames } from '../../members/world.ts';
import type { CassandraSaid, MemberFact } from './facts.ts';
import type { CassandraSpec } from './resource.ts';
import type { Notes } from './state.ts';

/** The ring of all data, in which each member has a place; put together from what the members said. Pure. */

export interface World extends AnyWorld<CassandraSpec, CassandraSaid, Notes> {
  ring: Ring;
}

export interface Ring {
  /** The members that answer. Whoever does has joined. */
  members: Member[];
  /** Places of members whose data is gone. */
  lost: Place[];
}

export interface Member {
  name: string;
  ip: string;
  pod: PodFact;
  said: MemberFact;
}

export interface Place {
  id: string;
  /** Whose it was; `undefined` where that was never noted. */
  name: string | undefined;
  /** Where that member was last. */
  ip: string;
  /** `undefined` in a cluster without racks. */
  rack: string | undefined;
}

export const numberIn = ({ cluster }: Pick<AnyWorld, 'cluster'>, name: string): number =>
  memberNumber(cluster.name, name) ?? 0;

/** The numbers of the members that are here, or whose data is, in order. */
export const numbersIn = (world: AnyWorld): number[] =>
  wantedNames(world)
    .map((name) => numberIn(world, name))
    .sort((a, b) => a - b);

/** It runs, or its data is there and it will. */
export const hasData = (world: AnyWorld, name: string): boolean =>
  world.pods.some((pod) => pod.name === name) || isKept(claimOf(world, numberIn(world, name)));

/** Whether the rack of this member has more members than it is to have. */
export function isRackOverfull(world: AnyWorld, name: string): boolean {
  const rack = groupOf(world, numberIn(world, name));
  return balanceOf(world).surplus.some((number) => groupOf(world, number) === rack);
}

const mebibyte = 2 ** 20;

/** How far the data is that moves because the ring changes, as the end of a sentence. Whole percents keep writes of the status few. */
export function sentSoFar({ members }: Ring): string {
  const all = members.flatMap(({ said }) => said.streams ?? []);
  const streams = all.filter(({ id }) => all.some((other) => other.id === id && !other.isOver));
  const sum = (field: 'bytes' | 'sentBytes') => streams.reduce((total, each) => total + each[field], 0);
  if (sum('bytes') === 0) return '';
  const percent = Math.min(100, Math.floor((100 * sum('sentBytes')) / sum('bytes')));
  return `: ${percent}% of ${Math.ceil(sum('bytes') / mebibyte)} MiB are sent`;
}

export function ringOf(world: AnyWorld<CassandraSpec, CassandraSaid, Notes>): Ring {
  const { facts, pods, notes, template } = world;
  const members = pods.flatMap((pod): Member[] => {
    const said = facts.members[pod.name];
    return said?.ok && pod.ip !== null ? [{ name: pod.name, ip: pod.ip, pod, said: said.value }] : [];
  });
  const known = Object.assign({}, ...members.map(({ said }) => said.peers)) as Record<string, string>;
  const places = Object.entries(notes?.places ?? {});
  const isNoted = ({ name }: PodFact) => places.some(([noted]) => noted === name);
  const lost = Object.entries(known)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([id, ip]): Place[] => {
      if (members.some(({ said }) => said.id === id)) return [];
      const name = places.find(([, noted]) => noted.id === id)?.[0];
      // It may be that of a member that has joined a moment ago.
      const isGone = name === undefined ? pods.every(isNoted) : !hasData(world, name);
      const rack = template.groups && members.map(({ said }) => said.racks[id]).find(Boolean);
      return isGone ? [{ id, name, ip, rack }] : [];
    });
  return { members, lost };
}
