import {
  availability,
  type ClusterStatus,
  type Condition,
  type ConditionType,
  clientServiceName,
  counted,
  type Decided,
  differingFields,
  diskTrouble,
  isServing,
  lowestVersion,
  type Reason,
  servingWithout,
  specApplied,
} from '../../sdk/internal/plan.ts';
import { authenticationOn } from './alarms.ts';
import { clientPort } from './names.ts';
import { health } from './quorum.ts';
import type { EtcdSpec } from './resource.ts';
import { progress, restarting, targetOf } from './situations/upgrade.ts';
import type { Member } from './topology.ts';
import type { World } from './world.ts';

/** The status of an EtcdCluster. Pure. */
export function statusOf(world: World, reason: Reason, decided: Decided): ClusterStatus {
  const { membership, notes, cluster, spec } = world;
  const listed = membership?.members.map((member) => member.name) ?? world.pods.map((pod) => pod.name);
  const ready = servingWithout(world, []);
  const failed = reason === 'QuorumLost';
  const target = upgradeTarget(world);
  return {
    phase: failed ? 'Failed' : isFormed(world) ? 'Running' : 'Creating',
    ...(failed && { reason: decided.message }),
    controlPaused: spec.paused,
    size: membership?.voters.length ?? 0,
    serviceName: clientServiceName(cluster.name),
    clientPort,
    members: { ready, unready: listed.filter((name) => !ready.includes(name)) },
    readyMembers: ready.length,
    ...(notes && { currentVersion: currentVersion(world, notes.version) }),
    ...(target && { targetVersion: target }),
    conditions: [
      ...conditions(world, reason, decided),
      specApplied(world, adviceFor(world), unusedFields(spec)),
    ],
  };
}

/** Without stored state, a quorum also proves that the cluster is bootstrapped. */
const isFormed = ({ notes, membership }: World): boolean => notes?.formed ?? membership !== undefined;

/** The lowest version that a voting member was started with, or else the recorded version. */
const currentVersion = ({ membership }: World, recorded: string): string =>
  lowestVersion(membership?.voters.flatMap(startedWith) ?? []) ?? recorded;

/** The version that the pod is set to. Right after an image change the old container still runs, and its reported version counts. */
const startedWith = ({ changing, runs, assigned }: Member): string[] =>
  [(changing ? runs : assigned) ?? []].flat();

/** Without quorum, only the recorded target is known. */
function upgradeTarget(world: World): string | undefined {
  const { membership, notes } = world;
  if (membership) return targetOf({ ...world, membership });
  return notes?.upgradingFrom === undefined ? undefined : notes.version;
}

/**
 * The conditions Available, Recovering, Scaling and Upgrading. While authentication hides the member list, Recovering and Scaling
 * are Unknown.
 */
function conditions(world: World, reason: Reason, decided: Decided): Condition[] {
  const { membership, template } = world;
  const { message } = decided;
  const isLocked = membership === undefined && reason === authenticationOn;
  const condition = (
    type: ConditionType,
    holds: boolean | undefined,
    ifTrue: [Reason, string],
    ifFalse: [Reason, string],
  ): Condition => {
    if (holds === undefined)
      return { type, status: 'Unknown', reason, message: 'unknown: etcd authentication is on' };
    const [conditionReason, text] = holds ? ifTrue : ifFalse;
    return { type, status: holds ? 'True' : 'False', reason: conditionReason, message: text };
  };
  const formed = isFormed(world);
  const trouble = diskTrouble(world);
  const target = upgradeTarget(world);
  const lowest = currentVersion(world, template.version);
  const upgraded = membership ? restarting({ ...world, membership }, target) : undefined;
  // A planned restart is not a recovery.
  const silent =
    membership?.voters
      .filter((voter) => !voter.healthy && voter.id !== upgraded?.id)
      .map((voter) => voter.name) ?? [];
  const voters = membership?.voters.length ?? 0;
  const isRecovering = formed && (!membership || silent.length > 0 || trouble !== undefined);
  const isScaling =
    formed &&
    membership !== undefined &&
    (voters !== world.template.members || membership.learners.length > 0);
  return [
    availability(
      world,
      formed && isServing(world),
      ['Quorum', membership ? health(membership) : message],
      [reason, message],
    ),
    condition(
      'Recovering',
      isLocked ? undefined : isRecovering,
      trouble ?? [reason, silent.length > 0 ? `not responding: ${silent.join(', ')}` : message],
      ['MembersAnswer', formed ? 'all voting members respond' : 'there is nothing to recover yet'],
    ),
    condition(
      'Scaling',
      isLocked ? undefined : isScaling,
      [reason, `${counted(voters, 'voting member')}, ${world.template.members} wanted`],
      ['SizeReached', `${counted(world.template.members, 'member')} wanted`],
    ),
    condition(
      'Upgrading',
      target !== undefined,
      ['RollingUpgrade', membership && target ? progress({ ...world, membership }, target) : message],
      ['NoUpgrade', `no upgrade is in progress; all members run ${lowest} or later`],
    ),
  ];
}

/** How pending changes get applied. If that would break quorum, the user decides. */
function adviceFor(world: World): string {
  const { membership, claims, spec, pods, cluster } = world;
  if (!membership) return 'Members are updated once they have quorum.';
  if (membership.voters.length >= 3) return 'Members are updated one at a time.';
  const why = 'With fewer than three voting members, any restart breaks quorum, so none is restarted.';
  const grow = `set spec.size to 3, and back to ${spec.size} when this condition is True`;
  const next = pods.find((pod) => differingFields(world, pod).length > 0);
  const wait = `or delete these pods one at a time, with downtime until each is back: kubectl -n ${cluster.namespace} delete pod ${next?.name}`;
  return `${why} What you can do: ${[grow, ...(next && claims.length > 0 ? [wait] : [])].join('; ')}.`;
}

/** The fields that the schema accepts, but that have no effect. The condition SpecApplied names those that are set. */
const unusedFields = ({ pod = {} }: EtcdSpec): string[] =>
  (['busyboxImage', 'DNSTimeoutInSecond'] as const)
    .filter((field) => pod[field] !== undefined)
    .map((field) => `spec.pod.${field}`);
