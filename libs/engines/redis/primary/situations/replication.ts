import { isDeepStrictEqual } from 'node:util';
import {
  type Cause,
  isTerminating,
  removeMember,
  type Situation,
  whySurplus,
} from '../../../../sdk/internal/plan.ts';
import { minNeeded, type Node } from '../../topology.ts';
import { departure } from '../departure.ts';
import {
  allowUnreplicatedWrites,
  aloneAs,
  copyPrimary,
  needCopies,
  recordDemotion,
  recordPrimary,
} from '../steps/plan.ts';
import { connectedReplicas, follows, isActivePrimary, isServer, partition, type World } from '../topology.ts';

/**
 * Attaches and removes replicas, and manages `min-replicas-to-write`.
 *
 * Failover relies on two fields of the stored primary, `notes.leader`. Their invariants:
 * - `followers` has the run ID of every replica that may have acknowledged a write.
 * - `history`, the primary's replication ID, is set only while the primary requires a replica for its writes. It allows failover.
 */

/**
 * Attaches the next replica, and forgets those whose process has ended. A replica can acknowledge writes, so it is stored before
 * it is attached. Each change of `followers` clears `history` (`aloneAs`), until `replicated` has shown again that a replica has
 * all data.
 */
export const joining: Situation<World> = {
  reason: 'ReplicaJoining',
  decide(world) {
    const { primary, replicas, notes } = world;
    const leader = notes?.leader;
    if (!leader || !isActivePrimary(primary)) return undefined;
    const node = replicas
      .filter(isServer)
      .find((each) => !follows(each, primary) || leader.followers[each.name] !== each.report.id);
    const followers = Object.fromEntries([
      ...Object.entries(leader.followers).filter(([name, id]) => !hasExited(replicas, name, id)),
      ...(node ? [[node.name, node.report.id]] : []),
    ]);
    const isSame = isDeepStrictEqual(followers, leader.followers);
    if (!node && isSame) return undefined;
    const why = node ? `${node.name}: replicating from ${primary.name}` : 'the set of replicas has changed';
    return {
      message: why,
      about: [primary.name],
      steps: [
        ...(isSame ? [] : recordPrimary(world, { ...aloneAs(leader), followers }, why)),
        ...(node && !follows(node, primary)
          ? [...recordDemotion(world, node), copyPrimary(node, primary, why)]
          : []),
      ],
      requeueAfterMs: 200,
    };
  },
};

/**
 * Whether the process with this run ID has ended, and so acknowledges no more writes: its pod is gone, or another process
 * responds.
 */
function hasExited(replicas: Node[], name: string, id: string): boolean {
  const node = replicas.find((each) => each.name === name);
  return !node?.pod || (node.report !== undefined && node.report.id !== id);
}

/** Lets a primary without replicas keep accepting writes. Failover is disabled meanwhile. */
export const alone: Situation<World> = {
  reason: 'PrimaryAlone',
  decide(world) {
    const { primary, notes } = world;
    const leader = notes?.leader;
    if (!leader || !isActivePrimary(primary) || connectedReplicas(world).length > 0) return undefined;
    // A majority of the members runs without a connection to the primary. That is a network partition, in which it must not write
    // alone.
    if (partition.causes(world).length > 0) return undefined;
    const why = `${primary.name} accepts unreplicated writes: no replica is connected`;
    const steps = allowUnreplicatedWrites(world, primary, leader, why);
    return steps.length === 0 ? undefined : { message: why, steps, requeueAfterMs: 500 };
  },
};

/**
 * Reports replicas that are not members. Redis counts any replica for `min-replicas-to-write`, and cannot refuse one that has the
 * password. Members announce the IP of their pod, so any other address is foreign.
 */
export function foreignReplicaCauses({ primary, pods }: World): Cause[] {
  if (!isActivePrimary(primary)) return [];
  const { counted = [] } = primary.report.copy;
  const foreign = [...new Set(counted)].filter((address) => !pods.some(({ ip }) => ip === address));
  if (foreign.length === 0) return [];
  return [
    {
      reason: 'ForeignReplica',
      object: primary.name,
      problem: `its replica at ${foreign.join(', ').slice(0, 300)} is no member, but counts for min-replicas-to-write and WAIT, so a failover can lose acknowledged writes`,
      action:
        'run REPLICAOF NO ONE on that server, or stop it. For the pod of a migration from this cluster, finish that migration',
      sinceMs: 0,
    },
  ];
}

/** The reverse of `alone`: once a replica is connected, the primary requires one for its writes, and failover is allowed again. */
export const replicated: Situation<World> = {
  reason: 'PrimaryCopied',
  decide(world) {
    const { primary, notes } = world;
    const leader = notes?.leader;
    if (!leader || !isActivePrimary(primary) || connectedReplicas(world).length === 0) return undefined;
    const { needsCopies, history } = primary.report.copy;
    if (needsCopies && history === leader.history) return undefined;
    const why = `${primary.name} now requires a replica for writes: a replica has caught up, so failover is possible`;
    return { message: why, steps: needCopies(world, primary, leader, why), requeueAfterMs: 300 };
  },
};

/** Scales in by one replica: a disconnected one, or else the newest. */
export const leaving: Situation<World> = {
  reason: 'ReplicaLeaving',
  decide(world) {
    const { replicas, ring, pods } = world;
    const node = minNeeded(replicas);
    if (!node || ring.nodes.length <= world.template.members) return undefined;
    // Only one member leaves at a time.
    if (pods.some((pod) => pod !== node.pod && isTerminating(pod))) return undefined;
    return removeMember(world, departure, node, whySurplus(world, ring.nodes.length, 'server'));
  },
};
