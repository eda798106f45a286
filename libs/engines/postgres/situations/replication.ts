import { isDeepStrictEqual } from 'node:util';
import { endsSoon, isTerminating, type Situation, updatePod } from '../../../sdk/internal/plan.ts';
import { ownRole } from '../account.ts';
import { requiresReplica } from '../durability.ts';
import { fencingStandbys, type ServerFact } from '../facts.ts';
import { postgresStep } from '../steps/builder.ts';
import {
  follow,
  processOf,
  replicationRequiresTls,
  requiredAcks,
  resync,
  setSyncStandbys,
} from '../steps/plan.ts';
import {
  isResponding,
  isRunningPrimary,
  namesOf,
  partition,
  streamingReplicas,
  type World,
} from '../topology.ts';
import { updateIn } from './rolling-update.ts';

/**
 * Attaches the replicas to the recorded primary, and maintains its synchronous standbys. ../runbook.ts lists these situations after
 * the failover, because `joining` would reattach the replicas that a failover has detached.
 */

/**
 * A member other than the recorded primary reports itself as primary. It is rewound with pg_rewind, which discards its
 * unacknowledged writes. In a standby cluster it has no writes of its own, and only stops streaming from the source.
 */
export const deposed: Situation<World> = {
  reason: 'PrimaryDeposed',
  decide(world) {
    const { primary, replicas } = world;
    const server = replicas.filter(isRunningPrimary).find(({ pod }) => !isTerminating(pod));
    if (!server || !isRunningPrimary(primary)) return undefined;
    if (server.report.standby) {
      const why = `${server.name}: no longer streams from the source, because ${primary.name} is primary`;
      const step = postgresStep('leaveSource', { subject: server.name, why, args: processOf(server) });
      return { message: why, steps: [step], requeueAfterMs: 100 };
    }
    // A rewind that loses its source leaves no usable copy.
    if (endsSoon(world, primary.pod)) return undefined;
    const why = `${server.name}: rewinding the former primary to rejoin as a replica of ${primary.name}`;
    const update = updateIn(world, server);
    // The rewind runs at the server's next start. A pending update of the pod causes that restart anyway.
    const needsRestart = update === undefined;
    const steps = [
      resync(server, primary, needsRestart, why),
      ...(update ? [updatePod(world, server.pod, update, why)] : []),
    ];
    return { message: why, steps, requeueAfterMs: 500 };
  },
};

/**
 * Restores Quorate's own database role. The primary goes first, because the role replicates from it. runbook.ts lists this before
 * `joining`, which makes a replica log in with that role.
 */
export const accountMissing: Situation<World> = {
  reason: 'AccountRestored',
  decide({ primary, replicas }) {
    if (!isRunningPrimary(primary)) return undefined;
    const lacking = [primary, ...replicas.filter(isResponding)].filter(
      ({ report, pod }) => report.lacksAccount && !pod.deleting,
    );
    if (lacking.length === 0) return undefined;
    const why = `${namesOf(lacking)}: allowing the role ${ownRole} to log in and replicate`;
    const steps = lacking.map((server) =>
      postgresStep('restoreAccount', { subject: server.name, why, args: processOf(server) }),
    );
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** Sets `primary_conninfo` on each replica that points at another member or at none, or that has the wrong TLS setting. */
export const joining: Situation<World> = {
  reason: 'ReplicaJoining',
  decide(world) {
    const { primary, replicas } = world;
    if (!isRunningPrimary(primary)) return undefined;
    const isConfigured = ({ follows, isSecured }: ServerFact) =>
      follows === primary.name && isSecured === replicationRequiresTls(world);
    const misconfigured = replicas
      .filter(isResponding)
      .filter(({ report, pod }) => !report.isPrimary && !isConfigured(report) && !pod.deleting);
    if (misconfigured.length === 0) return undefined;
    const why = `${namesOf(misconfigured)}: configuring replication from ${primary.name}`;
    return {
      message: why,
      about: [primary.name],
      steps: misconfigured.map((server) => follow(world, server, primary)),
      requeueAfterMs: 200,
    };
  },
};

/**
 * Every streaming replica is a synchronous standby, and a commit waits for half of the replicas that the spec asks for. With fewer
 * left, that count is lowered, but only once a commit is blocked: a replica may be back in a moment.
 */
export const syncStandbysChanged: Situation<World> = {
  reason: 'WritesConfirmed',
  decide(world) {
    const { primary, template, notes } = world;
    // A primary that is cut off from a majority of running members must not go on alone (libs/members/nodes/partition.ts).
    if (!isRunningPrimary(primary) || !notes?.leader || partition.causes(world).length > 0) return undefined;
    // The fence of an upgrade's cutover stays until the cutover has ended or is given up.
    if (notes.successor?.takingAtMs !== undefined) return undefined;
    const names = streamingReplicas(world).map(({ name }) => name);
    const { confirming: present, standby } = primary.report;
    // Whether something waits for the missing replicas: a commit, or in a standby cluster, which has none, its promotion.
    const isAwaited =
      primary.report.isAwaited || (standby !== undefined && notes.source?.phase === 'Detaching');
    const count = requiredAcks(template.members, names);
    // A lone primary that is still fenced after an aborted upgrade would block its next client.
    const mustUnfence = isDeepStrictEqual(present, fencingStandbys) && notes.leader.copies === undefined;
    const hasTooFewReplicas = count < present.count && names.length < present.count;
    if (hasTooFewReplicas && !isAwaited && !mustUnfence) return undefined;
    const who =
      names.length > 0 ? `${count} of ${names.join(', ')}` : `${requiresReplica(world) ? 'a' : 'no'} replica`;
    const why = `synchronous replication: commits on ${primary.name} wait for ${who}`;
    const steps = setSyncStandbys(world, primary, names, why);
    return steps.length === 0 ? undefined : { message: why, steps, requeueAfterMs: 300 };
  },
};

/** Later situations wait until every member is ready and every replica is streaming. */
export const unready: Situation<World> = {
  reason: 'MembersNotReady',
  decide(world) {
    const { primary, replicas, pods } = world;
    const streaming = streamingReplicas(world);
    const stuck = replicas.filter((server) => !streaming.some((each) => each === server));
    const names = [...stuck, ...pods.filter((pod) => !pod.ready || pod.deleting)].map(({ name }) => name);
    if (names.length === 0 && isRunningPrimary(primary)) return undefined;
    const who = [...new Set(names)].sort();
    const trouble = pods.flatMap(({ name, trouble: report }) => (report ? [`${name}: ${report}`] : []));
    const why = `waiting for ${who.join(', ')}${trouble.length > 0 ? ` (${trouble.join('; ')})` : ''}`;
    return {
      message: why,
      about: who,
      // A replica may need WAL that the primary has removed, or may have diverged. `follow` finds out, and re-clones or rewinds it.
      steps: isRunningPrimary(primary)
        ? stuck
            .filter(isResponding)
            .filter(({ report, pod }) => !report.isLinked && !report.isPrimary && !pod.deleting)
            .map((server) => follow(world, server, primary))
        : [],
      requeueAfterMs: 1000,
    };
  },
};
