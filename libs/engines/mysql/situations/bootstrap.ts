import {
  addingMembers,
  counted,
  createMember,
  ensureServices,
  ensureUnformed,
  isFollowing,
  isTerminating,
  memberName,
  notBootstrappedWith,
  recordState,
  type Situation,
  seedNumbers,
  setImage,
} from '../../../sdk/internal/plan.ts';
import { isServing } from '../facts.ts';
import { roles } from '../rules.ts';
import { mysqlStep } from '../steps/builder.ts';
import { bootstrapGroup, joinGroup, leaderWith, processOf } from '../steps/plan.ts';
import { isResponding, type World } from '../topology.ts';
import { isTooOld } from '../upgrade-path.ts';

/**
 * Bootstrap, scale-out and joining. One member bootstraps the replication group, and the others join it one at a time.
 *
 * A member that is outside any group reports its GTID set as `has`. An empty set means that it has no data.
 */

/** How long a member waits to join after it has lost a role label: three rounds of ending sessions, in which kube-proxy follows. */
const leaveMs = 2000;

/** Only one member bootstraps the group. The others join it. */
export const notBootstrapped = notBootstrappedWith<World>(() => 1);

/**
 * Starts the first member, bootstraps the group on it, and then records the cluster as formed. A cluster that follows `spec.source`
 * is recorded as formed without a group, which `groupLost` in recovery.ts bootstraps after the first copy.
 */
export const bootstrapping: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, servers, cluster } = world;
    if (!notes || notes.formed) return undefined;
    const [number = notes.lastNumber] = seedNumbers(notes);
    const name = memberName(cluster.name, number);
    const first = servers.find((server) => server.number === number);
    if (!first?.pod) {
      const why = 'it bootstraps the cluster';
      return { message: `starting ${name}: ${why}`, steps: createMember(world, number, undefined, why) };
    }
    // An earlier pod has initialized the volume, and was lost before spec.version was lowered.
    if (isTooOld(first.pod) && !first.pod.deleting) {
      const why = `${first.pod.version} cannot read its data`;
      const steps = [setImage(world, first.pod, world.wantedVersion, why)];
      return { message: `${name}: ${why}`, steps, requeueAfterMs: 500 };
    }
    const services = ensureUnformed(world);
    if (!isResponding(first) || first.report.isBusy)
      return {
        message: `waiting for ${name} to respond`,
        about: [name],
        steps: services,
        requeueAfterMs: 500,
      };
    // The source pod needs a formed cluster, and the group must wait for the first copy.
    const awaitsCopy = isFollowing(notes?.source) && first.report.has === '';
    if (first.report.isReadOnly && !isFollowing(notes?.source)) {
      const why = `${name}: allowing writes, because its backup is of a read-only standby`;
      const step = mysqlStep('allowWrites', { subject: name, why, args: processOf(first) });
      return { message: why, steps: [...services, step], requeueAfterMs: 200 };
    }
    if (!isServing(first.report) && !awaitsCopy) {
      const why = `bootstrapping the group on ${name}`;
      return {
        message: why,
        steps: [...services, bootstrapGroup(world, first, [], why)],
        requeueAfterMs: 200,
      };
    }
    const why = awaitsCopy
      ? `${name} is ready for the first copy of spec.source`
      : `${name} has formed the group: opening the cluster to clients`;
    return {
      message: why,
      steps: [
        recordState(world, { ...notes, formed: true, leader: leaderWith(first, []) }, why),
        ...ensureServices(world, true),
      ],
      requeueAfterMs: 100,
    };
  },
};

/** Pods are created at once, and then join one at a time. */
export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { servers, template, primary } = world;
    const missing = template.members - servers.length;
    if (missing <= 0 || !primary) return undefined;
    const why = `${counted(servers.length, 'member')}, ${template.members} wanted`;
    return addingMembers(world, missing, undefined, why);
  },
};

/** How long one member may try to join before the next one is tried. */
const joinAttemptMs = 20_000;

/** Joins one member at a time, because each may clone a donor. A member that cannot join does not block the others. */
export const joining: Situation<World> = {
  reason: 'MemberJoining',
  decide(world) {
    const { servers, primary, template } = world;
    if (!primary) return undefined;
    const responding = servers.filter(isResponding);
    // A member whose applier is deadlocked never finishes its recovery, so it is not waited for.
    const isAnotherJoining = responding.some(
      ({ report }) => report.isBusy || (report.state === 'recovering' && !report.isDeadlocked),
    );
    if (isAnotherJoining) return undefined;
    const isScalingIn = servers.length > template.members;
    const candidates = responding
      .filter(({ report }) => report.state === 'offline')
      // A terminating member would become unreachable, which could cost the group its majority.
      .filter(({ pod }) => !isTerminating(pod))
      // No empty member is cloned while the cluster has too many members.
      .filter(({ report }) => report.has !== '' || !isScalingIn)
      // A join holds up the reconcile for many seconds. The clients of a restarted primary must be sent away first.
      .filter(({ pod }) => pod.role !== roles.primary && world.nowMs >= (pod.departure?.atMs ?? 0) + leaveMs)
      // Until the member's previous incarnation is expelled, the group may still lose its majority.
      .filter(({ name }) => !primary.report.group.some((peer) => peer.name === name))
      // Within one rotation, members with data come before those that must be cloned.
      .sort((a, b) => Number(a.report.has === '') - Number(b.report.has === ''));
    // The clock rotates through the candidates, so that no attempt has to be recorded.
    const server = candidates[Math.floor(world.nowMs / joinAttemptMs) % candidates.length];
    if (!server) return undefined;
    const why = `${server.name}: joining the group of ${primary.name}${server.report.has === '' ? ' and copying its data' : ''}`;
    return { message: why, steps: [joinGroup(world, server, primary, why)], requeueAfterMs: 500 };
  },
};
