import type { FaultTolerance } from '../../reconciler/contract.ts';
import { diskFaultOf } from '../disks/state.ts';
import type { Rules } from '../rules.ts';
import type { StoredState } from '../state.ts';
import { type Facts, isTerminating, type PodFact } from './facts.ts';

/** Which members serve, and how many must. Pure. */

/** The pod is ready in its intended version, and neither the member's answer nor its peers' contradict that. */
export function servesIn(world: { rules: Rules; facts: Facts }, pod: PodFact): boolean {
  const { rules, facts } = world;
  if (diskFaultOf(world, pod.name)) return false;
  if (rules.isCutOff?.(pod, facts.members)) return false;
  const answer = facts.members[pod.name];
  return pod.ready && !isTerminating(pod) && answer !== undefined && (rules.serves?.(answer) ?? true);
}

/** The kubelet alone may have failed. Kubernetes then marks the pod unready, so the member's own answer counts. */
export function answers({ facts, rules }: { rules: Rules; facts: Facts }, { name }: PodFact): boolean {
  const answer = facts.members[name] as { ok?: boolean } | undefined;
  return answer !== undefined && (answer.ok === true || rules.role?.(answer) !== undefined);
}

/** Minimum available members for the database to serve. */
export const neededOf = ({ needed }: Rules, members: number): number => needed?.(members) ?? 1;

/** More than half: what databases ask for whose members vote. */
export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

export function faultToleranceOf(rules: Rules, facts: Facts): FaultTolerance | undefined {
  const { pods } = facts;
  if (!pods.ok || pods.value.length === 0) return undefined;
  const away = pods.value.filter((pod) => !servesIn({ rules, facts }, pod)).map(({ name }) => name);
  const of = pods.value.length;
  return { serving: of - away.length, of, needed: neededOf(rules, of), away };
}

/**
 * Fault tolerance without elections. The primary serves alone, but may itself be lost. Failover needs `heirsNeeded`
 * replicas, and is impossible if that is `undefined`.
 */
export function failoverTolerance(
  counted: FaultTolerance,
  { resource, members }: Facts,
  candidatesNeeded: (leader: NonNullable<StoredState['leader']>) => number | undefined,
): FaultTolerance {
  const { serving, away } = counted;
  const leader = resource?.notes.state === 'recorded' ? resource.notes.notes.leader : undefined;
  if (!leader) return { ...counted, needed: Math.max(1, serving) };
  const serves = (name: string) => name in members && !away.includes(name);
  const candidatesToSpare =
    Object.keys(leader.followers).filter(serves).length -
    (candidatesNeeded(leader) || Number.POSITIVE_INFINITY);
  // However many followers are missing, the primary is enough.
  const spare = Math.max(-1, candidatesToSpare) + (serves(leader.name) ? 1 : 0);
  return { ...counted, needed: serving - spare };
}
