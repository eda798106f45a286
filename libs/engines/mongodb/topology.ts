import { servesIn } from '../../members/facts/serving.ts';
import {
  type Member as AnyMember,
  type World as AnyWorld,
  isKept,
  membersOf,
  type PodFact,
} from '../../members/index.ts';
import { minorOf } from '../../members/spec/versions.ts';
import { canRun, isNewer, type MemberFact, type MongodbSaid, type SetFact } from './facts.ts';
import type { MongodbSpec } from './resource.ts';

/** The replica set, put together from what all members said. Pure. */

export type Member = AnyMember<MemberFact>;

/** One that answers. */
export type Living = Member & { pod: PodFact; said: MemberFact };

export interface World extends AnyWorld<MongodbSpec, MongodbSaid> {
  /** All that have a pod or data, sorted by number. */
  members: Member[];
  /** The newest that any of them knows. */
  set: SetFact | undefined;
  /** Takes writes, by its own word. */
  primary: Living | undefined;
  /** With the features of this version the data is written; empty where nobody can tell. */
  features: string;
  /** By the spec, also where its data cannot be brought to it: `wantedVersion` is one that it can be brought to. */
  askedVersion: string;
}

export function see(world: AnyWorld<MongodbSpec, MongodbSaid>): World {
  const { template, wantedVersion } = world;
  const members = membersOf(world);
  // One that was cut off may still think that it leads.
  const known = members.filter(isLiving).sort((a, b) => newestFirst(a.said.set, b.said.set));
  const primary = known.find(({ said }) => said.state === 'primary');
  const { features = '' } = [primary, ...known].find((each) => each?.said.features)?.said ?? {};
  return {
    ...world,
    members,
    primary,
    features,
    set: known[0]?.said.set ?? undefined,
    askedVersion: wantedVersion,
    wantedVersion: isReadable(world, features) ? wantedVersion : template.version,
  };
}

/** Whether members can go on with their data in the wanted version. Where none of them tells, the next patch can always read it. */
const isReadable = ({ notes, wantedVersion, template }: AnyWorld, features: string): boolean =>
  !notes?.formed ||
  (features === '' ? minorOf(wantedVersion) === minorOf(template.version) : canRun(wantedVersion, features));

const newestFirst = (one: SetFact | null, other: SetFact | null): number =>
  !one || !other ? Number(!one) - Number(!other) : Number(isNewer(other, one)) - Number(isNewer(one, other));

export const isLiving = (member: Member | undefined): member is Living =>
  member?.said !== undefined && member.pod !== undefined;

/** Its data is there, and will be. What a pod has whose claim is gone ends with that pod. */
export const hasData = ({ pod, claim }: Member): boolean =>
  isKept(claim) || (pod !== undefined && pod.nodeName !== null);

export const namesIn = (set: SetFact | undefined): string[] => (set ? [...set.voters, ...set.others] : []);

/** Those that have a pod and do not serve, by name. */
export const silentIn = (world: World): string[] =>
  world.pods.filter((pod) => !servesIn(world, pod)).map(({ name }) => name);

/** The voters that can be elected. */
export const electableIn = ({ set }: World): string[] =>
  set?.voters.filter((name) => !set.passive?.includes(name)) ?? [];
