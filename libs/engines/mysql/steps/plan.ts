import { isDeepStrictEqual } from 'node:util';
import { memberHost, type Notes, recordNotes } from '../../../members/index.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { clientPort } from '../pod/start.ts';
import { type Living, namesOf, type Server, type World } from '../topology.ts';
import type { BeginGroup, HandOver, JoinGroup, LeaveGroup, Process } from './index.ts';

/** Builds the plan steps for the group. Pure. */

export const processOf = ({ name, pod, said }: Living): Process => ({ name, ip: pod.ip ?? '', id: said.id });

/** None of `others` may be in a group, or there would be two. */
export function beginGroup({ spec }: World, server: Living, others: Living[], why: string): Step {
  const args: BeginGroup = {
    ...processOf(server),
    has: server.said.has ?? '',
    others: others.map(processOf),
    isMultiPrimary: spec.multiMaster === true,
  };
  return { step: 'beginGroup', subject: server.name, why, args };
}

export function joinGroup({ cluster, group }: World, server: Living, primary: Living, why: string): Step {
  const args: JoinGroup = {
    ...processOf(server),
    primary: processOf(primary),
    seeds: group.map(({ number }) => `${memberHost(cluster, number)}:${clientPort}`),
  };
  return { step: 'joinGroup', subject: server.name, why, args };
}

/** `isLost`: the group has permanently lost its majority. */
export function leaveGroup(server: Living, isLost: boolean, why: string): Step {
  const args: LeaveGroup = { ...processOf(server), isLost };
  return { step: 'leaveGroup', subject: server.name, why, args };
}

export function handOver(primary: Living, heir: Living, why: string): Step {
  const args: HandOver = { ...processOf(primary), heir: processOf(heir) };
  return { step: 'handOver', subject: heir.name, why, args };
}

const uidOf = ({ claim }: Server): string => claim?.uid ?? '';

/** Needed after a failover. Independent of the other steps. */
export function takeEvents({ primary }: World): Step[] {
  if (!primary?.said.areEventsLate) return [];
  const why = 'enabling scheduled events on the primary';
  return [{ step: 'takeEvents', subject: primary.name, why, args: processOf(primary) }];
}

/** The primary and its up-to-date replicas, as stored. */
export const leaderWith = (primary: Server, followers: Server[]): NonNullable<Notes['leader']> => ({
  name: primary.name,
  claim: uidOf(primary),
  followers: Object.fromEntries(followers.map((server) => [server.name, uidOf(server)])),
});

/**
 * Records which members are up to date, so that no stale member bootstraps the group after a full outage. An
 * unreachable member counts until it is expelled.
 */
export function noteGroup(world: World): Step[] {
  const { notes, servers, primary } = world;
  if (!notes?.formed || !primary) return [];
  const isIn = ({ name }: Server) =>
    primary.said.group.some(
      (peer) =>
        peer.name === name && (peer.isOnline || (!peer.isHeard && name in (notes.leader?.followers ?? {}))),
    );
  const followers = servers.filter((server) => server !== primary && isIn(server));
  const leader = leaderWith(primary, followers);
  if (isDeepStrictEqual(notes.leader, leader)) return [];
  const why = `recording primary ${primary.name} and the up-to-date members ${namesOf([primary, ...followers])}`;
  return [recordNotes(world, { ...notes, leader }, why)];
}
