import { memberHost, memberNumber } from '../../../members/index.ts';
import { deleteClaim, deletePod } from '../../../members/steps/plan.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { clientPort } from '../ports.ts';
import type { Living, Member, World } from '../topology.ts';
import type { GiveVote, Join, Named, Place, SetFeatures, SetPassword, StepUp } from './index.ts';

/** Builds plan steps for the replica set. */

export const placeOf = ({ pod }: Living): Place => ({ ip: pod.ip ?? '' });

/** A DNS name, because pod IPs change. */
export const hostOf = ({ cluster }: World, number: number): string =>
  `${memberHost(cluster, number)}:${clientPort}`;

export function initiate(world: World, member: Living, why: string): Step {
  const args: Named = { ...placeOf(member), host: hostOf(world, member.number) };
  return { step: 'initiate', subject: member.name, why, args };
}

export function join(world: World, primary: Living, member: Living, why: string): Step {
  const { name, number } = member;
  const args: Join = { ...placeOf(primary), host: hostOf(world, number), id: number };
  return { step: 'join', subject: name, why, args };
}

export function leave(world: World, primary: Living, name: string, why: string): Step {
  const host = hostOf(world, memberNumber(world.cluster.name, name) ?? 0);
  const args: Named = { ...placeOf(primary), host };
  return { step: 'leave', subject: name, why, args };
}

export function giveVote(world: World, primary: Living, member: Living, why: string): Step {
  const { name, number } = member;
  const args: GiveVote = { ...placeOf(primary), host: hostOf(world, number), memberIp: placeOf(member).ip };
  return { step: 'giveVote', subject: name, why, args };
}

export function goOnAlone(world: World, member: Living, why: string): Step {
  const args: Named = { ...placeOf(member), host: hostOf(world, member.number) };
  return { step: 'goOnAlone', subject: member.name, why, args };
}

export const handOver = (primary: Living, why: string): Step => ({
  step: 'handOver',
  subject: primary.name,
  why,
  args: placeOf(primary),
});

export function stepUp(before: string | null, members: Living[], why: string): Step {
  const args: StepUp = { before, ips: members.map((member) => placeOf(member).ip) };
  return { step: 'stepUp', why, args };
}

/** Once removed from the replica set, a member has no data that is needed. */
export function remove(world: World, primary: Living, member: Member, why: string): Step[] {
  const { name, pod, claim } = member;
  return [
    leave(world, primary, name, why),
    ...(pod && !pod.deleting ? [{ ...deletePod(pod, why), disruptive: true as const }] : []),
    ...(claim && !claim.deleting ? [deleteClaim(claim, why)] : []),
  ];
}

export function setFeatures(primary: Living, version: string, why: string): Step {
  const args: SetFeatures = { ...placeOf(primary), version };
  return { step: 'setFeatures', why, args };
}

/** Sets the application user's password if it is outdated. */
export function setPassword({ facts }: World, primary: Living): Step[] {
  const version = facts.password?.ok ? facts.password.value?.version : undefined;
  if (version === undefined || primary.said.password === version) return [];
  const args: SetPassword = { ...placeOf(primary), version };
  return [{ step: 'setPassword', why: 'setting the current password for user "app"', args }];
}
