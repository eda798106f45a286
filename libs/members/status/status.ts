import type { ClusterStatus, Condition, ConditionType, Reason } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { isKept, isTerminating } from '../facts/facts.ts';
import { isServing } from '../health/model.ts';
import { memberNames } from '../health/report.ts';
import { neededOf } from '../health/serving.ts';
import { heldVersion } from '../maintenance/hold.ts';
import { roleServiceName } from '../names.ts';
import { servingWithout } from '../nodes/survival.ts';
import { lowestVersion } from '../spec/versions.ts';
import { diskTrouble } from '../storage/disk-faults/status.ts';
import { type Decided, type World, wantedNames } from '../world.ts';
import { availability, outageMessage, type Why } from './availability.ts';
import { specApplied } from './spec-applied.ts';

/**
 * Builds the status of Quorate's own kinds: the phase, the members, and the conditions Available, Recovering, Scaling, Upgrading and
 * SpecApplied. An engine overrides the defaults where it knows better, and compose.ts adds the shared rest. Pure.
 */

/** A cluster's health, in terms common to all databases. */
export interface Health {
  /** @deprecated Report replica sets with `Rules.health`. */
  serves: boolean;
  /** The message of Available while it is true. */
  sentence: string;
  ready: string[];
  unready: string[];
  /** Desired number of members. */
  wanted: number;
  /** Current members, including those joining or leaving. */
  present: number;
  /** Data is being rebalanced. */
  isMoving?: boolean;
  currentVersion: string;
  /** The target of an upgrade. */
  targetVersion?: string | undefined;
  /** It has served before. */
  formed: boolean;
  /** What the user can do about outdated pods. */
  advice: string;
  /** Why the cluster is recovering although all members are ready. */
  recovery?: Why | undefined;
  /** Conditions of the engine's own. */
  conditions?: Condition[];
}

/** A member whose pod is being recreated still has its PVC. The cluster then recovers, and does not scale. */
function presentCount(world: World): number {
  const { pods, claims, template } = world;
  const hasPod = (name: string): boolean => pods.some((pod) => pod.name === name);
  const returning = wantedNames(world).filter(
    (name) => !hasPod(name) && isKept(claims.find((pvc) => pvc.name === name)),
  );
  return Math.max(pods.length, Math.min(pods.length + returning.length, template.members));
}

/** What the health model and the pods say. */
function defaultsOf(world: World): Health {
  const { pods, rules, template, notes, wantedVersion: version } = world;
  const { members } = template;
  const ready = servingWithout(world, []);
  // A spec is recorded as working only once its members have served.
  const hasServed = ready.length > 0 || members === 0 || (world.resource.rollout?.members ?? 0) > 0;
  const older = pods.find((pod) => !pod.deleting && pod.version !== '' && pod.version !== version);
  return {
    serves: rules.health ? isServing(world) : members === 0 || ready.length >= neededOf(rules, members),
    sentence: `${ready.length} of ${members} members are ready`,
    ready,
    unready: wantedNames(world).filter((name) => !ready.includes(name)),
    wanted: members,
    present: presentCount(world),
    // An ordered set of pods has no state, or one that says `formed` before its first member has started.
    formed: notes && !rules.isGapless ? notes.formed : notes?.formed !== false && hasServed,
    currentVersion: older?.version ?? version,
    targetVersion: older && version,
    advice: 'A rolling update applies the change.',
  };
}

/** The overrides for a database with a primary. `asked` is the version in the spec, which its members may be unable to run. */
export function ofPrimary(
  { pods, template, notes }: World,
  asked: string,
  isReadOnly = false,
): Partial<Health> {
  const currentVersion = lowestVersion(pods.flatMap(({ version }) => version || [])) ?? template.version;
  const formed = notes?.formed === true;
  // In a downgrade, the first updated member already has the lowest version.
  const isChanging =
    currentVersion !== asked || pods.some(({ version }) => version !== '' && version !== asked);
  return {
    sentence: isReadOnly ? 'the primary is read-only' : 'the primary accepts writes',
    formed,
    currentVersion,
    targetVersion: formed && isChanging ? asked : undefined,
    advice: 'Members are updated one at a time.',
  };
}

/** The status of a cluster. `own` has the values that the engine knows better than `defaultsOf`. */
export function statusOf(
  world: World,
  reason: Reason,
  decided: Decided,
  own: Partial<Health> = {},
): ClusterStatus {
  const { message } = decided;
  const health = { ...defaultsOf(world), ...own };
  const { isMoving = false, currentVersion, formed, sentence, wanted, present } = health;
  // An upgrade that waits for its maintenance window is not in progress.
  const targetVersion = heldVersion(world) === undefined ? health.targetVersion : undefined;
  const serves = health.serves && (formed || !world.rules.health || world.rules.isGapless === true);
  // A terminating member may still serve, but is reported as unready.
  const ending = memberNames(world.pods.filter(isTerminating)).filter((name) => health.ready.includes(name));
  const ready = health.ready.filter((name) => !ending.includes(name));
  const unready = [...health.unready, ...ending];
  // A new cluster may serve before its last member has joined, and is not Ready until then.
  const isGrowing = serves && ready.length < wanted;
  const isScaling = formed ? present !== wanted || isMoving : isGrowing;
  const phaseOnceFormed = serves ? 'Running' : 'Failed';
  const notReady: Why | undefined =
    formed && unready.length > 0 ? [reason, `not ready: ${unready.join(', ')}`] : undefined;
  const recovery = diskTrouble(world) ?? notReady ?? health.recovery;
  const recovered: Why = [
    'MembersReady',
    formed ? 'all members are ready' : 'there is nothing to recover yet',
  ];
  return {
    phase: formed ? phaseOnceFormed : 'Creating',
    members: { ready, unready },
    readyMembers: ready.length,
    ...(currentVersion !== '' && { currentVersion }),
    ...(targetVersion !== undefined && { targetVersion }),
    serviceName: roleServiceName(world.cluster.name, world.template.roles?.[0] ?? 'client'),
    conditions: [
      availability(
        world,
        serves,
        ['Serving', sentence],
        [reason, formed ? outageMessage(decided, unready) : message],
      ),
      condition('Recovering', recovery !== undefined, recovery ?? recovered, recovered),
      condition(
        'Scaling',
        isScaling,
        [
          reason,
          present === wanted || isMoving ? message : `${counted(present, 'member')}, ${wanted} wanted`,
        ],
        ['SizeReached', `${counted(wanted, 'member')} wanted`],
      ),
      condition(
        'Upgrading',
        targetVersion !== undefined,
        ['RollingUpgrade', message],
        ['NoUpgrade', 'no upgrade in progress'],
      ),
      specApplied(world, health.advice),
      ...(health.conditions ?? []),
    ],
  };
}

/** A condition with the reason and the sentence for whether it holds. */
export function condition(
  type: ConditionType,
  holds: boolean,
  yes: [reason: Reason, message: string],
  no: [reason: Reason, message: string],
): Condition {
  const [reason, message] = holds ? yes : no;
  return { type, status: holds ? 'True' : 'False', reason, message };
}
