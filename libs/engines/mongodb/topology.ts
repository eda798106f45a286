import {
  type Member as AnyMember,
  type World as AnyWorld,
  isKept,
  membersOf,
  minorOf,
  type Observation,
  type PodFact,
  servesIn,
} from '../../sdk/internal/plan.ts';
import { canRun, isNewer, type MemberFact, type MongodbMemberStatus, type SetFact } from './facts.ts';
import type { MongodbSpec } from './resource.ts';

/**
 * The view of the replica set that all of MongoDB's situations read, merged from the status of all members. Where members disagree,
 * the one with the newest replica set config counts. Pure.
 */

export type Member = AnyMember<MemberFact>;

/** A member that has a pod, and has answered. */
export type ReachableMember = Member & { pod: PodFact; report: MemberFact };

export interface World extends AnyWorld<MongodbSpec, MongodbMemberStatus> {
  /** All members with a pod or PVC, sorted by number. */
  members: Member[];
  /** The newest config that any member has. */
  set: SetFact | undefined;
  /** The member that reports itself as primary. */
  primary: ReachableMember | undefined;
  /** The feature compatibility version (FCV) of the data, e.g. "8.0". Empty if unknown. */
  features: string;
  /** The version in the spec, even if it cannot read the data. `wantedVersion` always can. */
  askedVersion: string;
}

export function replicaSetOf(
  seen: Observation<MongodbMemberStatus>,
): Pick<World, 'members' | 'primary' | 'features' | 'set'> {
  const members = membersOf(seen);
  // A partitioned member may still consider itself primary, so the members with the newest config come first.
  const reachable = members.filter(isReachable).sort((a, b) => newestFirst(a.report.set, b.report.set));
  const primary = reachable.find(({ report }) => report.state === 'primary');
  // The primary's FCV, or else that of the first member that knows one.
  const features = [primary, ...reachable].find((each) => each?.report.features)?.report.features ?? '';
  return { members, primary, features, set: reachable[0]?.report.set ?? undefined };
}

/** Builds MongoDB's `World`. A spec.version that cannot read the data is held back, so that no pod is updated to it. */
export function see(world: AnyWorld<MongodbSpec, MongodbMemberStatus>): World {
  const found = replicaSetOf(world);
  const wantedVersion = isReadable(world, found.features) ? world.wantedVersion : world.template.version;
  return { ...world, ...found, askedVersion: world.wantedVersion, wantedVersion };
}

/** Whether the desired version can read the data. If the FCV is unknown, only a patch change is safe. */
function isReadable({ notes, wantedVersion, template }: AnyWorld, features: string): boolean {
  if (!notes?.formed) return true;
  if (features === '') return minorOf(wantedVersion) === minorOf(template.version);
  return canRun(wantedVersion, features);
}

/** Compares two replica set configs for sorting. A member without one comes last. */
function newestFirst(one: SetFact | null, other: SetFact | null): number {
  if (!one || !other) return Number(!one) - Number(!other);
  return Number(isNewer(other, one)) - Number(isNewer(one, other));
}

export const isReachable = (member: Member | undefined): member is ReachableMember =>
  member?.report !== undefined && member.pod !== undefined;

/** The member has an intact PVC, or a scheduled pod. Such a pod keeps the data of a deleted PVC until the pod ends. */
export const hasData = ({ pod, claim }: Member): boolean =>
  isKept(claim) || (pod !== undefined && (pod.nodeName !== null || pod.claimName === null));

/** All members in the replica set config: the voters, and then the non-voters. */
export const namesIn = (set: SetFact | undefined): string[] => (set ? [...set.voters, ...set.others] : []);

/** The members that have a pod but are unavailable. */
export const unavailableIn = (world: World): string[] =>
  world.pods.filter((pod) => !servesIn(world, pod)).map(({ name }) => name);

/** The voters that can become primary, which leaves out those that a user has given priority 0. */
export const electableIn = ({ set }: Pick<World, 'set'>): string[] =>
  set?.voters.filter((name) => !set.passive?.includes(name)) ?? [];
