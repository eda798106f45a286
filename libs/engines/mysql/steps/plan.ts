import { isDeepStrictEqual } from 'node:util';
import { memberHost, type Notes, recordNotes } from '../../../members/index.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { clientPort } from '../pod/start.ts';
import { type Living, namesOf, type Server, type World } from '../topology.ts';
import type { BeginGroup, HandOver, JoinGroup, LeaveGroup, Process } from './index.ts';

/** Makes the steps of a plan that are about the group. Pure. */

export const processOf = ({ name, pod, said }: Living): Process => ({ name, ip: pod.ip ?? '', id: said.id });

/** `others`: nobody of them may be in a group, or there would be two. */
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

/** `isLost`: its group has lost its majority, and not for a moment. */
export function leaveGroup(server: Living, isLost: boolean, why: string): Step {
  const args: LeaveGroup = { ...processOf(server), isLost };
  return { step: 'leaveGroup', subject: server.name, why, args };
}

export function handOver(primary: Living, heir: Living, why: string): Step {
  const args: HandOver = { ...processOf(primary), heir: processOf(heir) };
  return { step: 'handOver', subject: heir.name, why, args };
}

const uidOf = ({ claim }: Server): string => claim?.uid ?? '';

/** After a failover. They wait for nothing else, and nothing waits for them. */
export function takeEvents({ primary }: World): Step[] {
  if (!primary?.said.areEventsLate) return [];
  const why = 'scheduled events run on the primary';
  return [{ step: 'takeEvents', subject: primary.name, why, args: processOf(primary) }];
}

/** Who takes writes, and who has them, too, as the notes have it. */
export const leaderWith = (primary: Server, followers: Server[]): NonNullable<Notes['leader']> => ({
  name: primary.name,
  claim: uidOf(primary),
  followers: Object.fromEntries(followers.map((server) => [server.name, uidOf(server)])),
});

/**
 * Notes who has the data: after the loss of all, one of them begins again, and nobody whose data is older. Whoever does not answer
 * counts until the group has gone on without it.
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
  const why = `${namesOf([primary, ...followers])}: have the data, and ${primary.name} leads`;
  return [recordNotes(world, { ...notes, leader }, why)];
}
