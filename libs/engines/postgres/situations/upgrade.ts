import {
  type Blocked,
  createMember,
  cutoverBlocked,
  type Decided,
  deletePod,
  deletions,
  highestNumber,
  memberName,
  partsOf,
  recordState,
  reportOf,
  type Situation,
} from '../../../sdk/internal/plan.ts';
import { maxSlotWalSize } from '../config.ts';
import { guardedSlots } from '../planned-losses.ts';
import { formedLine } from '../pod/files.ts';
import { logicalLine, upgradeLine } from '../pod/major-upgrade.ts';
import { followsSource } from '../source/mode.ts';
import type { State } from '../state.ts';
import { postgresStep } from '../steps/builder.ts';
import { processOf } from '../steps/plan.ts';
import { isRunningPrimary, type Responding, type World } from '../topology.ts';
import { slotsBlock } from './slot-guard.ts';

/**
 * A major upgrade. A server on the new version, the target, gets all data while the primary still serves. The stored state has the
 * target as `notes.successor`, and the `World` has its pod and PVC as `successor`.
 *
 * 1. Config lines make the primary run the prechecks, and set `wal_level` if needed (`upgradeSourceLines`).
 * 2. If the prechecks find no obstacle, record the target, and then create its pod (`upgrading`).
 * 3. Wait for the copy. That is the phase Following of the source pod (`<cluster>-source`), whose report is `reportOf`.
 * 4. Order the phase Draining, in which the source pod compares the target with the primary.
 * 5. If they are equal, start the cutover by recording `takingAtMs`. cutover.ts then makes the target the primary.
 *
 * ../runbook.ts reaches `upgrading` only while all members are ready and no rolling update can proceed. Until the cutover, the
 * primary has all data, so the target can be discarded (`upgradeTargetOutdated`). The old PVCs are retained until the user deletes
 * them.
 */

/** The longest time that clients are refused. */
export const cutoverTimeoutsMs = { logical: 60_000, pg_upgrade: 30 * 60_000 };

/** Backoff after a cutover was given up. */
const backoffMs = 10 * 60_000;

const methodOf = ({ spec }: Pick<World, 'spec'>) => spec.majorUpgrade ?? 'logical';

/** What the prechecks have found against the chosen method. `undefined` until the primary has run them. */
const obstaclesOf = (world: Pick<World, 'spec' | 'primary'>): string[] | undefined =>
  world.primary?.report?.[methodOf(world) === 'logical' ? 'obstacles' : 'physicalObstacles'];

const costs = {
  logical:
    'by logical replication: it takes a rolling restart and one more volume, and clients pause for seconds',
  pg_upgrade:
    'by pg_upgrade: it takes one more volume, and clients pause while it runs, which grows with the number of tables',
};

/** Why the target is of no more use. A target without `copy` is from an earlier release of Quorate, and cannot be compared. */
export function whyOutdated(world: World): string | undefined {
  const { notes, askedVersion } = world;
  const { version = '', of: copiedPvcUid, copy } = notes?.successor ?? {};
  if (majorOf(askedVersion) !== majorOf(version)) return `spec.version is now ${askedVersion}`;
  if (notes?.leader?.claim !== copiedPvcUid) return 'the primary has changed';
  return copy?.method === methodOf(world) ? undefined : 'the method has changed';
}

export const majorOf = (version: string): number => partsOf(version).major;

/** Step 1: the config lines that prepare the old members. `sizes` are those of the volumes that hold the WAL. */
export function upgradeSourceLines(
  { notes, pods, askedVersion, template, primary, isHeld, spec }: Omit<World, 'keptLimits'>,
  sizes: readonly string[],
): string[] {
  if (!notes?.formed || (!notes.successor && majorOf(askedVersion) <= majorOf(template.version))) return [];
  if (followsSource({ notes }) && !notes.successor) return [];
  const maxWalSize = maxSlotWalSize(sizes);
  // Setting `wal_level` takes a restart, so it waits for the maintenance window (`isHeld`) and for prechecks without obstacles.
  // Once set, it is kept: reverting takes another restart, and obstacles can be intermittent.
  const hasLogicalTarget = notes.successor !== undefined && notes.successor.copy?.method !== 'pg_upgrade';
  const isAlreadySet = pods.some(({ config }) => config?.includes(logicalLine));
  const mayBeSet = !isHeld && methodOf({ spec }) === 'logical' && primary?.report?.obstacles?.length === 0;
  return [
    `${upgradeLine}: ${maxWalSize}`,
    ...(hasLogicalTarget || isAlreadySet || mayBeSet ? [logicalLine] : []),
    // The limit applies to all slots, so it is set only while there is a target.
    ...(notes.successor ? [`max_slot_wal_keep_size = '${maxWalSize}'`] : []),
  ];
}

/** The stored state without the upgrade target. */
export const withoutTarget = ({ notes }: World) => {
  if (!notes) throw new Error('there is no stored state');
  const { successor: _successor, ...rest } = notes;
  return rest;
};

/**
 * A changed patch version normally reaches the target in a later rolling update. But if the target's image cannot be pulled, its pod
 * is recreated on the version in the spec, and keeps the copied data.
 */
function withOtherImage(world: World): Decided | undefined {
  const { notes, askedVersion, successor } = world;
  const pod = successor?.pod;
  if (!notes?.successor || pod?.hindrance?.reason !== 'ImagePull') return undefined;
  const { version } = notes.successor;
  if (askedVersion === version) return undefined;
  const why = `${pod.name} cannot pull the image of version ${version}; using ${askedVersion}`;
  const steps = [
    ...(pod.deleting ? [] : [deletePod(pod, why)]),
    recordState(world, { ...notes, successor: { ...notes.successor, version: askedVersion } }, why),
  ];
  return { message: why, about: [pod.name], steps, requeueAfterMs: 300 };
}

/**
 * Discards a target that is of no more use. Its pod and PVC go first. Once they are gone, the replication setup on the primary is
 * removed, and the target is taken off the stored state.
 */
export const upgradeTargetOutdated: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, facts, successor, primary } = world;
    const noted = notes?.successor;
    if (!noted || !notes) return undefined;
    const why = whyOutdated(world);
    if (why === undefined) return withOtherImage(world);
    // The source pod must be gone too, or it would create its slots on the primary again.
    const hasSourcePod =
      noted.copy && facts.source?.ok && facts.source.value.pod?.ownerUid === world.cluster.uid;
    const { pod, claim } = successor ?? {};
    const steps = [
      ...(pod && !pod.deleting ? deletions({ type: 'pod', objects: [pod] }, why) : []),
      ...(claim && !claim.deleting ? deletions({ type: 'claim', objects: [claim] }, why) : []),
      ...(pod || claim || hasSourcePod || !isRunningPrimary(primary)
        ? []
        : [
            postgresStep('forgetSuccessor', { subject: primary.name, why, args: processOf(primary) }),
            recordState(world, withoutTarget(world), why),
          ]),
    ];
    const name = memberName(world.cluster.name, noted.number);
    return {
      message: `discarding upgrade target ${name}: ${why}`,
      about: [name],
      steps,
      requeueAfterMs: 300,
    };
  },
};

export const refused = (
  evidence: string,
  action: string,
  rule = 'a major upgrade starts only if it can migrate all data',
) => {
  const blocked: Blocked = { rule, evidence, action };
  return { message: evidence, blocked, requeueAfterMs: 10_000 };
};

/** The old members' config without the lines that mark a formed cluster or prepare the source of an upgrade. */
function targetConfigOf(text: string): string {
  const dropped = [formedLine, upgradeLine, logicalLine, 'max_slot_wal_keep_size'];
  const lines = text.split('\n');
  // Quorate's own lines begin at `formedLine`. The same settings in spec.config come before it, and stay.
  const firstOwnLine = lines.indexOf(formedLine);
  return lines
    .filter((line, index) => index < firstOwnLine || !dropped.some((prefix) => line.startsWith(prefix)))
    .join('\n');
}

/** The `World` from which the target's pod is built: with the new version, and the target's own config and PVC. */
function worldOfTarget(world: World, version: string): World {
  const { template, successor } = world;
  const { config } = template;
  return {
    ...world,
    claims: successor?.claim ? [successor.claim] : [],
    template: {
      ...template,
      version,
      ...(config && { config: { ...config, text: targetConfigOf(config.text) } }),
    },
  };
}

/** Steps 2 to 5. A decision of the class `change` goes on outside the maintenance window, and the others wait for it. */
export const upgrading: Situation<World> = {
  reason: 'Upgrading',
  decide(world) {
    const { notes, primary, successor, askedVersion, template } = world;
    if (majorOf(askedVersion) <= majorOf(template.version) || !notes?.leader) return undefined;
    if (!isRunningPrimary(primary)) return undefined;
    if (followsSource(world) || notes.source?.phase === 'CleaningUp')
      return refused(
        'the cluster follows spec.source',
        'revert spec.version, and upgrade after the promotion',
      );
    if (!template.claim)
      return refused('the members have no PVCs', 'revert spec.version, and restore a backup');
    const slots = guardedSlots(world);
    if (slots.length > 0) {
      const evidence = `a major upgrade would drop the logical replication slots ${slots.join(', ')}`;
      return slotsBlock(world, slots, evidence, 'revert spec.version');
    }
    const obstacles = obstaclesOf(world);
    const method = methodOf(world);
    const alternative =
      primary.report.physicalObstacles?.length === 0
        ? `set spec.majorUpgrade to pg_upgrade, to upgrade ${costs.pg_upgrade}; or `
        : '';
    if (obstacles?.length)
      return refused(
        obstacles.slice(0, 5).join('; '),
        `${alternative}fix each listed problem, or revert spec.version`,
      );
    if (!notes.successor) {
      const waits = { about: [primary.name], requeueAfterMs: 500 };
      if (!obstacles) return { message: `running the upgrade prechecks on ${primary.name}`, ...waits };
      const number = highestNumber(world) + 1;
      const why = `${memberName(world.cluster.name, number)} will copy all data and become primary on version ${askedVersion}, ${costs[method]}`;
      const copy = { method, phase: 'Following', sinceMs: world.nowMs } as const;
      const noted = {
        number,
        version: askedVersion,
        of: notes.leader.claim,
        copy,
      };
      const steps = [recordState(world, { ...notes, lastNumber: number, successor: noted }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    const { number, version } = notes.successor;
    const name = memberName(world.cluster.name, number);
    if (!successor?.pod) {
      // pg_upgrade needs the programs of the old version too.
      const start = method === 'logical' ? 'successor' : { oldImage: template.imageOf(template.version) };
      const why = `creating the upgrade target on version ${version}`;
      return {
        message: `${name}: ${why}`,
        class: 'change',
        steps: createMember(worldOfTarget(world, version), number, start, why),
        requeueAfterMs: 500,
      };
    }
    return copying(world, { ...notes, successor: notes.successor }, primary);
  },
};

/** The stored state while there is a target. */
export type Upgrading = State & Required<Pick<State, 'successor'>> & { successor: object };

/**
 * Steps 3 to 5. The copy and its comparison disrupt nothing, so they go on outside the maintenance window. But the comparison begins
 * only inside a window, so that it is recent at the cutover.
 */
function copying(world: World, notes: Upgrading, primary: Responding): Decided {
  const { successor, nowMs } = world;
  const { name = '', pod, report } = successor ?? {};
  const { copy, timedOut, triedAtMs = 0, attempts = 0 } = notes.successor;
  const waits = (message: string): Decided => ({
    message,
    about: [name],
    requeueAfterMs: 1000,
    class: 'change',
  });
  const recordTarget = (changed: Partial<Upgrading['successor']>, why: string) =>
    recordState(world, { ...notes, successor: { ...notes.successor, ...changed } }, why);
  // The target does not answer as an upgrade target yet.
  if (report?.uncopied === undefined)
    return pod?.hindrance?.reason === 'ContainerFailing'
      ? refused(
          `${name} cannot copy the data: ${pod.hindrance.words}`,
          `see kubectl logs ${name}, or revert spec.version`,
        )
      : waits(`${name} is copying the primary${pod?.trouble ? ` (${pod.trouble})` : ''}`);
  const { problems, trouble, activity, isCopying, isPending, comparedMs } = reportOf(world);
  if (problems?.length) {
    const rule = 'a copy is compared before it serves';
    return {
      ...refused(`${name}: ${problems.join('; ')}`, 'fix that, or revert spec.version', rule),
      class: 'change',
      requeueAfterMs: 3000,
    };
  }
  if (trouble || isCopying || isPending || (copy?.phase === 'Draining' && !comparedMs))
    return waits(`${name}: ${trouble ?? activity}`);
  const seconds = cutoverTimeoutsMs[copy?.method ?? 'logical'] / 1000;
  const ended = `switchover to ${name} ${timedOut ? `timed out after ${seconds} s` : 'was given up'}`;
  // After a timeout, the next attempt has the same work to do, and refuses clients just as long.
  const areAttemptsSpent = attempts >= (timedOut ? 2 : 3);
  const advice =
    timedOut && copy?.method === 'logical'
      ? '. With many databases or tables, set spec.majorUpgrade: pg_upgrade, which may pause for longer'
      : '';
  // `cutoverBlocked` returns nothing if the user has allowed one more attempt. That attempt skips the backoff.
  const blocked = areAttemptsSpent && cutoverBlocked(world, { target: name, attempts, ended, advice });
  if (blocked) return blocked;
  const againMs = triedAtMs + backoffMs - nowMs;
  if (againMs > 0 && !areAttemptsSpent)
    return {
      ...waits(`${ended}; retrying in ${Math.ceil(againMs / 60_000)} min${advice}`),
      requeueAfterMs: againMs,
    };
  if (copy?.phase === 'Following') {
    const why = `${name} has all data; comparing it with ${primary.name}`;
    return {
      message: why,
      steps: [recordTarget({ copy: { ...copy, phase: 'Draining', sinceMs: nowMs } }, why)],
      requeueAfterMs: 100,
    };
  }
  const why = `${name} has copied all tables; starting the switchover`;
  return {
    message: why,
    steps: [
      postgresStep('awaitPassedOn', { subject: primary.name, why, args: processOf(primary) }),
      recordTarget({ takingAtMs: nowMs }, why),
    ],
    requeueAfterMs: 50,
  };
}
