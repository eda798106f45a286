import {
  type World as AnyWorld,
  dataUidOf,
  diskFaultOf,
  isBeforeChange,
  isKept,
  type Member,
  memberNumber,
  membersOf,
  type Observation,
  type PodFact,
  partitionBy,
} from '../../sdk/internal/plan.ts';
import { requiresReplica } from './durability.ts';
import type { PostgresStatus, ServerFact } from './facts.ts';
import type { PostgresSpec } from './resource.ts';
import type { State } from './state.ts';

/**
 * Sorts the members into the primary and its replicas, for all of PostgreSQL's situations. The stored state names the primary, and
 * not the servers' own reports: after a failover, the former primary may still consider itself one. Pure.
 */

/** The primary and its synchronous standbys, as the stored state has them. */
export type Leader = NonNullable<State['leader']>;

export type Server = Member<ServerFact>;

/** A server that responds. */
export type Responding = Server & { pod: PodFact; report: ServerFact };

export interface World extends AnyWorld<PostgresSpec, PostgresStatus, State> {
  /** Members with a pod or data, sorted by number. */
  servers: Server[];
  /** The recorded primary. `undefined` if there is none, or its data is permanently lost. */
  primary: Server | undefined;
  /** All others. */
  replicas: Server[];
  /** The target of a major upgrade. Not a member yet. */
  successor: Server | undefined;
  /** Objects of the pre-upgrade members. They appear in no other field. */
  former: Pick<AnyWorld, 'pods' | 'claims'>;
  /** spec.version, even if it cannot read the data directory. `wantedVersion` always can. */
  askedVersion: string;
  /** The config lines of limits such as `max_connections` that stay at their running values, until the primary has the lower ones. */
  keptLimits: string[];
}

type Seen = Observation<PostgresStatus, State>;

/** Splits pods and PVCs into current members, pre-upgrade members and the upgrade target. */
function generationsOf({ cluster, notes, facts, pods, claims }: Seen) {
  // A restore in place replaces all of them, so all count as current members then.
  const { before, successor } = facts.resource?.replacement ? {} : (notes ?? {});
  const generationOf = ({ name }: { name: string }) => {
    const number = memberNumber(cluster.name, name) ?? -1;
    if (before?.members.includes(number)) return 'former';
    return number === successor?.number ? 'next' : 'present';
  };
  const of = (wanted: string) => ({
    pods: pods.filter((pod) => generationOf(pod) === wanted),
    claims: claims.filter((claim) => generationOf(claim) === wanted),
  });
  return { present: of('present'), former: of('former'), next: of('next') };
}

export function serversOf(
  seen: Seen,
): Pick<World, 'pods' | 'claims' | 'servers' | 'primary' | 'replicas' | 'successor' | 'former'> {
  const { present, former, next } = generationsOf(seen);
  const servers = membersOf({ ...seen, ...present });
  const leader = seen.notes?.leader;
  // The primary is identified by the uid of its volume. Another volume with the same name does not have its data.
  const primary = leader && servers.find((server) => dataUidOf(server) === leader.claim);
  const replicas = servers.filter((server) => server !== primary);
  return { ...present, servers, primary, replicas, former, successor: membersOf({ ...seen, ...next })[0] };
}

export const isResponding = (server: Server | undefined): server is Responding =>
  server?.report !== undefined && server.pod !== undefined;

/** The server answers, and reports itself as primary. So does the designated primary of a standby cluster. */
export const isRunningPrimary = (server: Server | undefined): server is Responding =>
  isResponding(server) && server.report.isPrimary;

/** The member has a pod, or a PVC that will get one. It need not be running. */
export const hasReturned = ({ pod, claim }: Server): boolean => pod !== undefined || isKept(claim);

/**
 * The replicas that stream from the primary, by their own report (`isLinked`, `follows`) and by the primary's (`copies`). Left out
 * are those whose disk takes no writes, whose pod is being deleted, or whose container is about to restart on another image.
 */
export const streamingReplicas = (world: World): Responding[] =>
  world.replicas
    .filter(isResponding)
    .filter(
      ({ report, pod, name }) =>
        report.isLinked &&
        report.follows === world.primary?.name &&
        world.primary.report?.copies.includes(name) &&
        !diskFaultOf(world, name) &&
        !pod.deleting &&
        !isBeforeChange(pod),
    );

/** How many logical slots would survive this replica's promotion. A replica gets no copy of a slot whose consumer is behind. */
export const syncedSlots = ({ report }: Server): number => report?.slotSync?.synced.length ?? 0;

/** The replicas with the most synced logical slots, in their given order. */
export const withMostSlots = <Replica extends Server>(replicas: Replica[]): Replica[] =>
  replicas.filter((one) => replicas.every((other) => syncedSlots(one) >= syncedSlots(other)));

/** Detects a primary that is cut off (libs/members/nodes/partition.ts). The test here: commits need a replica, and none streams. */
export const partition = partitionBy<World>(
  (world) =>
    isRunningPrimary(world.primary) &&
    world.primary.report.confirming.count > 0 &&
    streamingReplicas(world).length === 0,
);

export const namesOf = (servers: { name: string }[]): string => servers.map(({ name }) => name).join(', ');

/** Whether `spec.durability: strict` blocks commits, because no synchronous standby streams. A standby cluster has no commits. */
export const awaitsReplica = (world: World): boolean =>
  requiresReplica(world) &&
  isRunningPrimary(world.primary) &&
  !world.primary.report.standby &&
  !streamingReplicas(world).some(({ name }) => world.primary?.report?.confirming.names.includes(name));
