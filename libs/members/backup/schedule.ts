import { Cron } from 'croner';
import type { ResourceDefinition } from '../../kube/definition.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Condition, ConditionType, Reason, Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import type { ClusterName } from '../names.ts';
import { isFollowing } from '../source/state.ts';
import { isOpen } from '../state.ts';
import { sharedStep } from '../steps/builder.ts';
import { recordState } from '../steps/plan.ts';
import type { Decided, World } from '../world.ts';
import { archivingCondition, logSinceMs } from './archiving.ts';
import { backupResource } from './backup-resource.ts';
import { intervalMs } from './job.ts';
import type { Outcome } from './last-outcome.ts';
import { drillTimeoutMs, restoreResource } from './restore-resource.ts';
import type { ClusterBackup } from './spec.ts';

/** Creates a cluster's scheduled backups and drills. Each is a separate resource with its own reconciles. */

export interface CreateRequest {
  object: KubeObject;
}

const dayMs = 24 * 3_600_000;

/** How long a due backup waits for other operations. */
const timeoutMs = 10 * 60_000;

/**
 * Adds due requests to a decision once nothing else is left to do. Other steps can fail in every reconcile, so an
 * overdue backup is requested anyway and recorded later. A drill can wait. Nothing is requested while no member is
 * ready, or all queued backups would start at once when the cluster returns.
 */
export function withBackup(world: World, decided: Decided): Decided {
  const { backup } = world.template;
  const { steps: others = [] } = decided;
  if (!backup || !isOpen(world.notes) || !world.pods.some(({ ready }) => ready)) return decided;
  if (others.length === 0) {
    const steps = backupSteps(world, backup) ?? drillSteps(world);
    return steps ? { ...decided, steps } : decided;
  }
  const isLate = dueBackup(world, backup, world.nowMs - timeoutMs) !== undefined;
  const [ask] = (isLate && backupSteps(world, backup)) || [];
  return ask ? { ...decided, steps: [{ ...ask, independent: true }, ...others] } : decided;
}

/**
 * The due time of the latest backup not yet requested, if any. `isExtra`: an unscheduled backup, at most one between
 * two scheduled ones.
 */
function dueBackup(
  world: World,
  backup: ClusterBackup,
  atMs: number,
): { dueMs: number; isExtra?: true } | undefined {
  const { notes, resource, nowMs } = world;
  const [scheduledMs = 0] = dueTimesMs(backup, atMs);
  const askedMs = knownMs(notes?.backedUpAtMs, nowMs);
  const lastMs = askedMs ?? resource.createdAtMs;
  // After the log archive restarts, PITR needs a newer backup.
  const dueMs = Math.max(scheduledMs, logSinceMs(world) ?? 0);
  if (dueMs <= lastMs) return undefined;
  if (scheduledMs > lastMs) return { dueMs };
  const { origin, lastBackup } = resource;
  const restoredMs = origin && origin !== 'damaged' ? origin.askedAtMs : 0;
  // An archive that keeps breaking must not cause constant backups, whose load may be what breaks it.
  const isFirst =
    askedMs === undefined ||
    askedMs <= Math.max(scheduledMs, notes?.scheduledAtMs ?? 0, restoredMs, notes?.newLogAtMs ?? 0);
  const isUnderWay = askedMs !== undefined && !(lastBackup && Date.parse(lastBackup.at) >= askedMs);
  return isFirst && !isUnderWay ? { dueMs, isExtra: true } : undefined;
}

function backupSteps(world: World, backup: ClusterBackup): Step[] | undefined {
  const { notes, nowMs, cluster } = world;
  const due = dueBackup(world, backup, nowMs);
  if (!notes || !due) return undefined;
  const { dueMs, isExtra } = due;
  const spec = { cluster: clusterIn(world), keep: backup.keep, ...(isExtra && { extra: true }) };
  const object = requestFor(backupResource, cluster, dueMs, spec);
  const why = `a backup has been due since ${isoMinutes(dueMs)}`;
  const scheduled = !isExtra && { scheduledAtMs: dueMs };
  return [
    create('backup', object, why),
    recordState(world, { ...notes, ...scheduled, backedUpAtMs: dueMs }, `${why}: recording the request`),
  ];
}

/** Its longest Service, `-primary`, has to fit into 63 characters. */
const drillName = (name: string): string =>
  `${name.length <= 49 ? name : `${name.slice(0, 40)}-${digest(name).slice(0, 8)}`}-drill`;

/** The first drill runs right after the first backup, so that backups are not untested for a whole interval. */
function drillSteps(world: World): Step[] | undefined {
  const { notes, nowMs, resource, cluster } = world;
  const { lastBackup } = resource;
  const dueMs = drillDueMs(world);
  if (!notes || dueMs === undefined || dueMs > nowMs || !lastBackup?.isComplete) return undefined;
  // It replays the archive, so it waits for a backup that the archive continues.
  const isEarly = archivingCondition(world).some(
    ({ reason }) => reason === 'NoBackup' || (reason === 'Starting' && !isFollowing(notes.source)),
  );
  if (isEarly) return undefined;
  const spec = { backup: lastBackup.name, cluster: { name: drillName(cluster.name) }, drill: true };
  const object = requestFor(restoreResource, { ...cluster, ...spec.cluster }, nowMs, spec);
  const why = `a restore drill of ${lastBackup.name} is due`;
  return [
    create('restore', object, why),
    recordState(world, { ...notes, drilledAtMs: nowMs }, `${why}: recording the request`),
  ];
}

/** A drill whose backup was deleted meanwhile has no result, and is repeated when it would have timed out. */
function drillDueMs({
  template: { backup },
  notes,
  nowMs,
  resource: { lastDrill },
}: World): number | undefined {
  if (!backup?.drill) return undefined;
  const [provenMs, askedMs] = [lastDrill && Date.parse(lastDrill.at), notes?.drilledAtMs].map((ms) =>
    knownMs(ms, nowMs),
  );
  return Math.max((provenMs ?? 0) + intervalMs[backup.drill], (askedMs ?? 0) + drillTimeoutMs);
}

/** A time far in the future came from a wrong clock, and would stall the schedule. */
const knownMs = (notedMs: number | undefined, nowMs: number): number | undefined =>
  notedMs !== undefined && notedMs > nowMs + dayMs ? undefined : notedMs;

const create = (what: string, object: KubeObject, why: string): Step => {
  const { name } = object.metadata;
  const args: CreateRequest = { object };
  return sharedStep('createRequest', { subject: name, why: `${what} ${name}: ${why}`, args });
};

/** The next due time in Unix milliseconds, if any. */
export function nextBackupMs(world: World): number | undefined {
  const { template, nowMs } = world;
  const { backup } = template;
  if (!backup) return undefined;
  const times = [cronOf(backup)?.nextRun(new Date(nowMs))?.getTime(), drillDueMs(world)].filter(
    (time) => time !== undefined && time > nowMs,
  ) as number[];
  return times.length === 0 ? undefined : Math.min(...times);
}

type Timing = Pick<ClusterBackup, 'schedule' | 'timeZone'>;

export const cronOf = ({ schedule, timeZone }: Timing): Cron | undefined =>
  schedule === undefined ? undefined : new Cron(schedule, { paused: true, timezone: timeZone });

/** The most recent scheduled times up to `atMs`, newest first. */
export const dueTimesMs = (backup: Timing, atMs: number): number[] =>
  (cronOf(backup)?.previousRuns(2, new Date(atMs + 1)) ?? []).map((time) => time.getTime());

const clusterIn = ({ rules, cluster }: World) => ({ kind: rules.resource.kind, name: cluster.name });

/** The name must fit in the label that selects the backup's pod. */
const longestName = 63;

/** Named after the cluster and the time. It has no owner, so that it outlives the cluster. */
export function requestFor(
  resource: ResourceDefinition,
  asker: ClusterName,
  atMs: number,
  spec: object,
): KubeObject {
  const { group, version, kind } = resource;
  const name = `${asker.name}-${timeName(atMs)}`;
  const short =
    name.length <= longestName ? name : `${name.slice(0, longestName - 9)}-${digest(name).slice(0, 8)}`;
  return {
    apiVersion: `${group}/${version}`,
    kind,
    metadata: { name: short, namespace: asker.namespace },
    spec,
  };
}

/** E.g. 20261217-030000. */
const timeName = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');

/** Conditions for whether the scheduled backups exist and have passed a drill. */
export function backedUp(world: World): Condition[] {
  const { resource, template } = world;
  const { lastBackup, lastDrill } = resource;
  const { schedule, drill } = template.backup ?? {};
  const overdue = overdueBackup(world);
  return [
    ...(overdue
      ? [describe('BackedUp', 'Overdue', overdue)]
      : reported('BackedUp', lastBackup, schedule && 'no backup has run yet')),
    ...reported('RestoreProven', lastDrill, drill && 'no restore drill has run yet'),
  ];
}

/** The latest due backup may still be running. The one before it must have reported a result. */
function overdueBackup({ resource, template, nowMs }: World): string | undefined {
  const { lastBackup, createdAtMs } = resource;
  const [, dueMs = 0] = template.backup ? dueTimesMs(template.backup, nowMs) : [];
  if ((lastBackup ? Date.parse(lastBackup.at) : createdAtMs) >= dueMs) return undefined;
  const before = lastBackup ? `; the last was ${lastBackup.name}, ${lastBackup.at}` : '';
  return `a backup was due at ${isoMinutes(dueMs)}, and none has finished since${before}`;
}

function reported(type: ConditionType, last: Outcome | undefined, none: string | undefined): Condition[] {
  if (!last) return none ? [describe(type, 'NoneYet', none)] : [];
  const { isComplete, lastComplete } = last;
  const stop = last.message.endsWith('.') ? '' : '.';
  const before = lastComplete ? `${stop} Last complete backup: ${endOf(lastComplete)}` : '';
  return [
    describe(
      type,
      !isComplete ? 'Failed' : last.damage ? 'BackupsDamaged' : 'Complete',
      `${endOf(last)}${before}`,
    ),
  ];
}

const endOf = ({ name, at, message }: Pick<Outcome, 'name' | 'at' | 'message'>): string =>
  `${name}, ${at}: ${message}`;

const describe = (type: ConditionType, reason: Reason, message: string): Condition => ({
  type,
  status: reason === 'Complete' ? 'True' : 'False',
  reason,
  message,
});

const isoMinutes = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16)}Z`;
