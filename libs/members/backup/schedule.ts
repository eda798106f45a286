import { Cron } from 'croner';
import type { ResourceDefinition } from '../../kube/definition.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Condition, Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import type { ClusterName } from '../names.ts';
import { isOpen } from '../state.ts';
import { recordNotes } from '../steps/plan.ts';
import type { Decided, World } from '../world.ts';
import { logSinceMs } from './archiving.ts';
import { backupResource } from './backup-resource.ts';
import type { Outcome } from './last-outcome.ts';
import { drillTimeoutMs, restoreResource } from './restore-resource.ts';
import type { ClusterBackup } from './spec.ts';

/**
 * What a cluster asks for when it is time: backups by its schedule, and now and then the proof that the latest can be
 * restored. Each is a resource of its own, which has passes of its own.
 */

/** What the step `createRequest` is given. */
export interface CreateRequest {
  object: KubeObject;
}

const dayMs = 24 * 3_600_000;
const drillEveryMs = { daily: dayMs, weekly: 7 * dayMs, monthly: 30 * dayMs };

/** How long a backup that is due waits for everything else, in milliseconds. */
const patienceMs = 10 * 60_000;

/**
 * Adds what is due to what was decided, once there is nothing else to do. Some of that may fail in every pass: so a backup that
 * is late is asked for all the same, and noted later. A drill can wait. While no member is ready, nothing can be copied: were
 * it asked for all the same, a cluster that comes back after days would be copied by all that have waited, at once.
 */
export function withBackup(world: World, decided: Decided): Decided {
  const { backup } = world.template;
  const { steps: others = [] } = decided;
  if (!backup || !isOpen(world.notes) || !world.pods.some(({ ready }) => ready)) return decided;
  if (others.length === 0) {
    const steps = backupSteps(world, backup) ?? drillSteps(world);
    return steps ? { ...decided, steps } : decided;
  }
  const isLate = dueBackup(world, backup, world.nowMs - patienceMs) !== undefined;
  const [ask] = (isLate && backupSteps(world, backup)) || [];
  return ask ? { ...decided, steps: [{ ...ask, independent: true }, ...others] } : decided;
}

/**
 * When the last backup was due that nobody has been seen to ask for; `undefined` where there is none. `isExtra`: not by the schedule,
 * of which there is one at most between two of that.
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
  // Where its log begins anew, only a backup from after that leads to any moment.
  const dueMs = Math.max(scheduledMs, logSinceMs(world) ?? 0);
  if (dueMs <= lastMs) return undefined;
  if (scheduledMs > lastMs) return { dueMs };
  const { origin, lastBackup } = resource;
  const restoredMs = origin && origin !== 'damaged' ? origin.askedAtMs : 0;
  // A log that breaks again and again must not let the servers copy all the time, which may be why it breaks.
  const isFirst = askedMs === undefined || askedMs <= Math.max(scheduledMs, restoredMs);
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
  const why = `a backup is due since ${isoMinutes(dueMs)}`;
  return [
    create('backup', object, why),
    recordNotes(world, { ...notes, backedUpAtMs: dueMs }, `${why}: noted that it was asked for`),
  ];
}

/** Its longest Service, `-primary`, has to fit into 63 characters. */
const drillName = (name: string): string =>
  `${name.length <= 49 ? name : `${name.slice(0, 40)}-${digest(name).slice(0, 8)}`}-drill`;

/** The first follows the first backup at once, so that nobody has to hope for a week. */
function drillSteps(world: World): Step[] | undefined {
  const { notes, nowMs, resource, cluster } = world;
  const { lastBackup } = resource;
  const dueMs = drillDueMs(world);
  if (!notes || dueMs === undefined || dueMs > nowMs || !lastBackup?.isComplete) return undefined;
  const spec = { backup: lastBackup.name, cluster: { name: drillName(cluster.name) }, drill: true };
  const object = requestFor(restoreResource, { ...cluster, ...spec.cluster }, nowMs, spec);
  const why = `it is time to prove that ${lastBackup.name} can be restored`;
  return [
    create('restore', object, why),
    recordNotes(world, { ...notes, drilledAtMs: nowMs }, `${why}: noted that it was asked for`),
  ];
}

/** One that ended without a proof, as its backup was deleted meanwhile, is made up for when it would have been over. */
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
  return Math.max((provenMs ?? 0) + drillEveryMs[backup.drill], (askedMs ?? 0) + drillTimeoutMs);
}

/** A time that lies far ahead was noted by a clock that was wrong, and would keep us waiting for it. */
const knownMs = (notedMs: number | undefined, nowMs: number): number | undefined =>
  notedMs !== undefined && notedMs > nowMs + dayMs ? undefined : notedMs;

const create = (what: string, object: KubeObject, why: string): Step => {
  const { name } = object.metadata;
  const args: CreateRequest = { object };
  return { step: 'createRequest', subject: name, why: `${what} ${name}: ${why}`, args };
};

/** When something is due next, in milliseconds since 1970; `undefined` where nothing is. */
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

/** The latest times when a backup was due by then, the last one first. */
export const dueTimesMs = (backup: Timing, atMs: number): number[] =>
  (cronOf(backup)?.previousRuns(2, new Date(atMs + 1)) ?? []).map((time) => time.getTime());

const clusterIn = ({ rules, cluster }: World) => ({ kind: rules.resource.kind, name: cluster.name });

/** The longest name that can stand in a label, by which the pod of a backup is found. */
const longestName = 63;

/** It is called after who asks and the time. It belongs to nobody, so that it is still there when the cluster is gone. */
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

/** Whether the cluster has the backups that it asks for, and whether they are known to be good. */
export function backedUp(world: World): Condition[] {
  const { resource, template } = world;
  const { lastBackup, lastDrill } = resource;
  const { schedule, drill } = template.backup ?? {};
  const overdue = overdueBackup(world);
  return [
    ...(overdue
      ? [said('BackedUp', 'Overdue', overdue)]
      : told('BackedUp', lastBackup, schedule && 'the first backup is still to come')),
    ...told('RestoreProven', lastDrill, drill && 'no backup was tried out yet'),
  ];
}

/** The last backup that was due may be under way. That before it is not any more, and must have left a word. */
function overdueBackup({ resource, template, nowMs }: World): string | undefined {
  const { lastBackup, createdAtMs } = resource;
  const [, dueMs = 0] = template.backup ? dueTimesMs(template.backup, nowMs) : [];
  if ((lastBackup ? Date.parse(lastBackup.at) : createdAtMs) >= dueMs) return undefined;
  const before = lastBackup ? `; the last was ${lastBackup.name}, ${lastBackup.at}` : '';
  return `a backup was due at ${isoMinutes(dueMs)}, and none has ended since${before}`;
}

function told(type: string, last: Outcome | undefined, none: string | undefined): Condition[] {
  if (!last) return none ? [said(type, 'NoneYet', none)] : [];
  const { isComplete, lastComplete } = last;
  const before = lastComplete ? `. The last that was complete: ${endOf(lastComplete)}` : '';
  return [said(type, isComplete ? 'Complete' : 'Failed', `${endOf(last)}${before}`)];
}

const endOf = ({ name, at, message }: Pick<Outcome, 'name' | 'at' | 'message'>): string =>
  `${name}, ${at}: ${message}`;

const said = (type: string, reason: string, message: string): Condition => ({
  type,
  status: reason === 'Complete' ? 'True' : 'False',
  reason,
  message,
});

const isoMinutes = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16)}Z`;
