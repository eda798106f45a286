import { isDeepStrictEqual } from 'node:util';
import { dataUidOf, memberHost, recordState, type Step } from '../../../sdk/internal/plan.ts';
import { requiresReplica } from '../durability.ts';
import type { Position, SyncStandbys } from '../facts.ts';
import { awaitedStandby, fencingStandbys } from '../facts.ts';
import {
  isRunningPrimary,
  type Leader,
  type Responding,
  type Server,
  streamingReplicas,
  type World,
} from '../topology.ts';
import { postgresStep } from './builder.ts';
import type { CatchUp, Follow, Process, Promote, Proof, Resync, SetSyncStandbys } from './index.ts';
import type { Designate } from './standby.ts';

/**
 * Builds the plan steps for a primary and its replicas. index.ts runs them, and builder.ts says what each step's name means. Pure.
 *
 * A `Leader` is the primary as the stored state has it: `followers` are its synchronous standbys, and `copies` of them have each
 * acknowledged write. `confirming` is a server's actual `synchronous_standby_names`.
 */

/** Identifies the observed server process. A step does not run on a server that has restarted since. */
export const processOf = ({ name, pod, report }: Responding): Process => ({
  name,
  ip: pod.ip ?? '',
  id: report.id,
});

/** No step if the stored state already says so. */
export function recordPrimary(world: World, leader: Leader, why: string): Step[] {
  const { notes } = world;
  if (!notes || isDeepStrictEqual(notes.leader, leader)) return [];
  return [recordState(world, { ...notes, leader }, why)];
}

/** The stored state of a new primary: no replica is known to have its data yet. */
export const leaderAt = (server: Server, timeline: number): Leader => ({
  name: server.name,
  claim: dataUidOf(server) ?? '',
  followers: {},
  timeline,
});

/** The recorded synchronous standbys. Empty if no replica may be promoted. */
export const syncStandbysOf = ({ followers, copies = 0 }: Leader): SyncStandbys => ({
  count: copies,
  names: Object.keys(followers).sort(),
});

/** How many standbys a commit waits for: half of the members, rounded down. At least one, but never more than there are `names`. */
export const requiredAcks = (members: number, names: string[]): number =>
  Math.min(Math.max(1, Math.floor(members / 2)), names.length);

/** Stops a replica's streaming, so that it acknowledges no more commits of the old primary. */
export const detach = (server: Responding, why: string): Step =>
  postgresStep('turnAway', { subject: server.name, why, args: processOf(server) });

export const awaitReplay = (server: Responding, primary: Responding): Step =>
  postgresStep('awaitReplay', {
    subject: server.name,
    why: `${server.name}: catching up while ${primary.name} still takes writes`,
    args: { ...processOf(server), primary: processOf(primary) },
    independent: true,
  });

/** Stops the plan if one of the `rivals` is ahead or still attached. `timeline` is the one that the promotion will start. */
export const detachCandidate = (server: Responding, rivals: Process[], timeline: number): Step =>
  postgresStep('detachCandidate', {
    subject: server.name,
    why: `detaching ${server.name}, and checking that no replica is ahead of it`,
    args: { ...processOf(server), rivals, timeline },
  });

export const endSessions = (server: Responding): Step =>
  postgresStep('endSessions', {
    subject: server.name,
    why: `${server.name}: disconnecting the clients of the former primary`,
    args: processOf(server),
    independent: true,
  });

/** True only in the last TLS mode, which is reached after every member accepts TLS. */
export const replicationRequiresTls = ({ template }: Pick<World, 'template'>): boolean =>
  template.tls?.members?.isOnly === true;

/** Points a replica at the primary. If it has diverged, or needs WAL that is gone, the step rewinds or re-clones it instead. */
export function follow(world: World, server: Responding, primary: Responding): Step {
  const why = `${server.name}: replicating from ${primary.name}`;
  const host = memberHost(world.cluster, primary.number);
  const args: Follow = {
    ...processOf(server),
    primary: { ...processOf(primary), host },
    isSecured: replicationRequiresTls(world),
  };
  return postgresStep('follow', { subject: server.name, why, args });
}

export function catchUp(world: World, server: Responding, ahead: Responding, position: Position): Step {
  const why = `${server.name} has logical slots that ${ahead.name} lacks: fetching the last WAL from it`;
  const args: CatchUp = {
    ...processOf(server),
    from: { ...processOf(ahead), host: memberHost(world.cluster, ahead.number) },
    position,
    isSecured: replicationRequiresTls(world),
  };
  return postgresStep('catchUp', { subject: server.name, why, args });
}

/** Has a former primary rewound at its next start. With `isRestarted`, the step also restarts it. */
export function resync(server: Responding, primary: Responding, isRestarted: boolean, why: string): Step {
  const args: Resync = { ...processOf(server), primary: processOf(primary), isRestarted };
  return postgresStep('beginAnew', {
    subject: server.name,
    why,
    args,
    ...(isRestarted && { disruptive: true }),
  });
}

export function promote(
  server: Responding,
  proof: Proof,
  timeline: number,
  confirming: SyncStandbys,
  why: string,
): Step {
  const args: Promote = { ...processOf(server), ...proof, timeline, confirming };
  return postgresStep('lead', { subject: server.name, why, args });
}

/** The promotion within a standby cluster: the member becomes the designated primary, and stays in recovery. */
export function designate(
  server: Responding,
  position: Position,
  confirming: SyncStandbys,
  why: string,
): Step {
  const args: Designate = { ...processOf(server), position, confirming };
  return postgresStep('designate', { subject: server.name, why, args });
}

/**
 * Whether a failover that relies on `recorded` finds every write that was acknowledged under this setting. A recorded count of 0
 * allows no failover, so it covers any setting.
 */
const covers = (recorded: SyncStandbys, { count, names }: SyncStandbys): boolean =>
  recorded.count === 0 || (recorded.count <= count && names.every((name) => recorded.names.includes(name)));

/**
 * Makes `names` the synchronous standbys. A failover can come between any two steps, and relies on the stored state. So that state
 * must cover the primary's setting at every moment.
 *
 * 1. If needed, widen the stored state to cover both the present and the wanted setting: all their names, and the lowest count.
 * 2. Reconfigure the primary.
 * 3. Narrow the stored state to the wanted setting. After step 1, that is left to the next reconcile.
 */
export function setSyncStandbys(world: World, primary: Responding, names: string[], why: string): Step[] {
  const { notes, template } = world;
  const leader = notes?.leader;
  if (!leader) return [];
  if (names.length === 0 && requiresReplica(world)) return requireStandby(primary);
  const wanted: SyncStandbys = { count: requiredAcks(template.members, names), names: names.toSorted() };
  const recorded = syncStandbysOf(leader);
  const present = primary.report.confirming;
  if (isDeepStrictEqual(recorded, wanted) && isDeepStrictEqual(present, wanted)) return [];
  const record = ({ count, names: standbys }: SyncStandbys): Step[] => {
    const { copies: _copies, ...rest } = leader;
    if (count === 0) return recordPrimary(world, { ...rest, followers: {} }, why);
    const uidOf = (name: string): string => {
      const server = world.servers.find((each) => each.name === name);
      return (server && dataUidOf(server)) ?? '';
    };
    const followers = Object.fromEntries(
      standbys.map((name) => [name, leader.followers[name] ?? uidOf(name)]),
    );
    return recordPrimary(world, { ...rest, followers, copies: count }, why);
  };
  const args: SetSyncStandbys = { ...processOf(primary), confirming: wanted, seen: present };
  const reconfigure: Step = postgresStep('confirm', { subject: primary.name, why, args });
  if (covers(recorded, present) && covers(recorded, wanted)) return [reconfigure, ...record(wanted)];
  const widened: SyncStandbys = {
    count: Math.min(recorded.count, present.count, wanted.count),
    names: [...new Set([...recorded.names, ...present.names, ...wanted.names])].sort(),
  };
  return [...record(widened), reconfigure];
}

/**
 * For `spec.durability: strict` without a streaming replica. Standbys that are down stay listed, so that a failover to them remains
 * possible. A primary that lists none, or only the fence of a cutover, gets a placeholder for which commits wait.
 */
function requireStandby(primary: Responding): Step[] {
  const { confirming: seen } = primary.report;
  const why = `commits on ${primary.name} wait for a replica, because spec.durability is strict`;
  const args: SetSyncStandbys = { ...processOf(primary), confirming: awaitedStandby, seen };
  const alreadyWaits = seen.count > 0 && !isDeepStrictEqual(seen, fencingStandbys);
  return alreadyWaits ? [] : [postgresStep('confirm', { subject: primary.name, why, args })];
}

/** Takes a replica out of the synchronous standbys before it is stopped, so that no commit waits for it. */
export function releaseStandby(world: World, server: Server): Step[] {
  const { primary } = world;
  if (!isRunningPrimary(primary)) return [];
  const names = streamingReplicas(world)
    .filter((each) => each !== server)
    .map(({ name }) => name);
  const steps = setSyncStandbys(
    world,
    primary,
    names,
    `removing ${server.name} from the synchronous standbys`,
  );
  // The steps end with the reconfiguration (`confirm`), because the stored state may list the replica while it is down. Narrowing
  // that state here would fail on any concurrent change to the resource, and the replica would become a standby again.
  return steps.slice(0, steps.findIndex(({ step }) => step === 'confirm') + 1);
}

export const restart = (server: Responding, why: string): Step =>
  postgresStep('restart', { subject: server.name, why, args: processOf(server) });
