import { isDeepStrictEqual } from 'node:util';
import {
  dataUidOf,
  isReadOnly,
  memberHost,
  recordState,
  type Step,
  type StoredState,
  type Transfer,
} from '../../../sdk/internal/plan.ts';
import { clientPort } from '../pod/start.ts';
import { namesOf, type Responding, type Server, type World } from '../topology.ts';
import { mysqlStep } from './builder.ts';
import type { BootstrapGroup, JoinGroup, LeaveGroup, Process, SetPrimary } from './index.ts';

/** Builds the plan steps for the replication group. index.ts runs them, and rechecks their preconditions. Pure. */

/** Identifies the observed server by its `server_uuid`. A step does not run if another server has taken its IP. */
export const processOf = ({ name, pod, report }: Responding): Process => ({
  name,
  ip: pod.ip ?? '',
  id: report.id,
});

/**
 * The step first checks that none of `others` is in a group, or there would be two, and that the server's GTID set (`has`) is
 * unchanged.
 */
export function bootstrapGroup(
  { spec, notes }: World,
  server: Responding,
  others: Responding[],
  why: string,
): Step {
  const args: BootstrapGroup = {
    ...processOf(server),
    has: server.report.has ?? '',
    others: others.map(processOf),
    isMultiPrimary: spec.multiMaster === true,
    ...(isReadOnly(notes?.source) && { isReadOnly: true }),
  };
  return mysqlStep('beginGroup', { subject: server.name, why, args });
}

export function joinGroup(
  { cluster, group }: World,
  server: Responding,
  primary: Responding,
  why: string,
): Step {
  const args: JoinGroup = {
    ...processOf(server),
    primary: processOf(primary),
    seeds: group.map(({ number }) => `${memberHost(cluster, number)}:${clientPort}`),
  };
  return mysqlStep('joinGroup', { subject: server.name, why, args });
}

/** `isLost`: the group has permanently lost its majority. */
export function leaveGroup(server: Responding, isLost: boolean, why: string): Step {
  const args: LeaveGroup = { ...processOf(server), isLost };
  return mysqlStep('leaveGroup', { subject: server.name, why, args });
}

/**
 * A switchover. MySQL stops the writes first, and then waits for the candidate's backlog without a limit, so the candidate's applier
 * is checked beforehand. If the plan is interrupted, the runbook labels whichever member is primary.
 */
export function setPrimary(primary: Responding, candidate: Responding, why: string): Transfer {
  const args: SetPrimary = { ...processOf(primary), heir: processOf(candidate) };
  return {
    prepare: [mysqlStep('checkApplier', { subject: candidate.name, why, args: args.heir })],
    steps: [mysqlStep('handOver', { subject: candidate.name, why, args })],
  };
}

const uidOf = (server: Server): string => dataUidOf(server) ?? '';

/** After a change of the primary, enables the scheduled events that the previous primary ran. */
export function enableEvents({ primary }: World): Step[] {
  if (!primary?.report.areEventsLate) return [];
  const why = 'enabling scheduled events on the primary';
  return [mysqlStep('takeEvents', { subject: primary.name, why, args: processOf(primary) })];
}

/** The primary and its up-to-date replicas, as the stored state has them: each with the uid of its PVC. */
export const leaderWith = (primary: Server, followers: Server[]): NonNullable<StoredState['leader']> => ({
  name: primary.name,
  claim: uidOf(primary),
  followers: Object.fromEntries(followers.map((server) => [server.name, uidOf(server)])),
});

/**
 * Records which members are up to date, so that no stale member bootstraps the group after a full outage. An
 * unreachable member counts until it is expelled.
 */
export function recordGroup(world: World): Step[] {
  const { notes, servers, primary } = world;
  if (!notes?.formed || !primary) return [];
  const wasRecorded = (name: string) => name in (notes.leader?.followers ?? {});
  const isUpToDate = ({ name }: Server) =>
    primary.report.group.some(
      (peer) => peer.name === name && (peer.isOnline || (!peer.isHeard && wasRecorded(name))),
    );
  const followers = servers.filter((server) => server !== primary && isUpToDate(server));
  const leader = leaderWith(primary, followers);
  if (isDeepStrictEqual(notes.leader, leader)) return [];
  const why = `recording primary ${primary.name} and the up-to-date members ${namesOf([primary, ...followers])}`;
  return [recordState(world, { ...notes, leader }, why)];
}

export const keepSessionHooks = ({ group }: World): Step[] =>
  group
    .filter(({ report }) => report.isSessionHookStale)
    .map((member) => {
      const why = `${member.name}: applying the users' generatedPrimaryKeys to new sessions`;
      return mysqlStep('keepSessionHook', {
        subject: member.name,
        why,
        args: processOf(member),
        independent: true,
      });
    });
