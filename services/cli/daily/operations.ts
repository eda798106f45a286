import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { EditForecast } from '../../../libs/inspect/forecast/forecast.ts';
import type { KubeCondition, KubeObject } from '../../../libs/kube/object.ts';
import { isReady } from '../../../libs/members/backup/job-pod.ts';
import { replacementAnnotation } from '../../../libs/members/backup/origin.ts';
import { switchoverDone } from '../../../libs/members/commands/switchover.ts';
import { timeOf } from '../../../libs/members/facts/time.ts';
import { obstacleTo, type Work } from '../../../libs/members/precedence/table.ts';
import { rotationRefused } from '../../../libs/members/rotation/plan.ts';
import {
  commandAnnotations,
  rotationResultAnnotation,
  switchoverResultAnnotation,
} from '../../../libs/members/state/commands.ts';
import { counted } from '../../../libs/reconciler/counted.ts';
import { didYouMean, namesOf } from '../remote/inputs.ts';

/** Each daily command is one edit of the resource, and a way to tell that it has ended. Pure. */

export interface Cluster {
  resource: KubeObject;
  /** The members' pods. */
  pods: KubeObject[];
}

export interface Edit {
  spec?: Record<string, unknown>;
  annotations?: Record<string, string | null>;
}

export interface Result {
  isDone: boolean;
  message: string;
}

export interface Operation {
  /** The start of the confirmation prompt, before the cluster's name. */
  verb: string;
  /** Throws COMMAND_REFUSED if the command does not fit the cluster's state. */
  edit(cluster: Cluster, nowMs: number): Edit;
  /** Why the forecast shows that the edit would have no effect. */
  whyFutile?(forecast: EditForecast['forecast']): string | undefined;
  /** The edit is written even if the forecast is blocked. */
  ignoresBlocked?: true;
  /** `undefined` while it is in progress. */
  result(cluster: Cluster, nowMs: number): Result | undefined;
}

/** Only a condition of the current spec counts. */
export function holding({ metadata, status }: KubeObject, type: string): KubeCondition | undefined {
  const { conditions = [], observedGeneration } = (status ?? {}) as {
    conditions?: KubeCondition[];
    observedGeneration?: number;
  };
  const found = conditions.find((each) => each.type === type && each.status === 'True');
  return observedGeneration === metadata.generation ? found : undefined;
}

const done = (message: string): Result => ({ isDone: true, message });

const specOf = ({ resource }: Pick<Cluster, 'resource'>) =>
  (resource['spec'] ?? {}) as { paused?: boolean; stopped?: boolean; maintenance?: object };

/** What holds such work up, by the table that the planner uses. */
export function obstacleIn(
  { resource }: Pick<Cluster, 'resource'>,
  work: Work,
): ReturnType<typeof obstacleTo> {
  const { paused, stopped } = specOf({ resource });
  return obstacleTo(work, {
    paused,
    stopped,
    restore: resource.metadata.annotations?.[replacementAnnotation],
  });
}

/** A command is also refused if it would wait for a person. A restore ends by itself. */
export function assertRuns(cluster: Pick<Cluster, 'resource'>, work: Work): void {
  const found = obstacleIn(cluster, work);
  if (!found || (found.obstacle === 'restore' && !found.isRefused)) return;
  const { name } = cluster.resource.metadata;
  if (found.obstacle === 'restore') throw new QuorateError('COMMAND_REFUSED', `${name}: ${found.cause}`);
  const remedy = found.obstacle === 'paused' ? 'resume' : 'start';
  throw new QuorateError(
    'COMMAND_REFUSED',
    `${name} has spec.${found.obstacle}: true, which "quorate ${remedy}" removes`,
  );
}

/** The API of another operator may define Ready as "available". */
const isInForce = (resource: KubeObject): boolean =>
  holding(resource, 'Ready') !== undefined && holding(resource, 'Reconciling') === undefined;

/** Work that waits for a maintenance window keeps Ready false. */
const isSettled = ({ resource }: Pick<Cluster, 'resource'>): boolean =>
  isInForce(resource) ||
  (['MaintenancePending', 'Available'].every((type) => holding(resource, type)) &&
    !holding(resource, 'Recovering'));

export const switchover = (member: string): Operation => ({
  verb: `Make ${member} the primary of`,
  edit(cluster) {
    assertRuns(cluster, 'switchover');
    const names = namesOf(cluster.pods);
    if (!names.includes(member)) {
      const { name } = cluster.resource.metadata;
      const has = `${name} has ${names.join(', ') || 'no member pods'}, but not "${member}"`;
      throw new QuorateError('MEMBER_NOT_FOUND', `${has}${didYouMean(member, names)}`);
    }
    return { annotations: { [commandAnnotations.switchoverTo]: member } };
  },
  whyFutile: ({ steps }) => steps.find(({ reason }) => reason === 'SwitchoverFailed')?.why,
  result({ resource: { metadata } }) {
    const { [commandAnnotations.switchoverTo]: asked, [switchoverResultAnnotation]: result = '' } =
      metadata.annotations ?? {};
    if (asked !== undefined) return undefined;
    return { isDone: result.startsWith(`${switchoverDone}: ${member} `), message: `Switchover ${result}` };
  },
});

const createdAtMs = ({ metadata }: KubeObject): number => timeOf(metadata.creationTimestamp);

export const restart: Operation = {
  verb: 'Restart the members of',
  edit(cluster, nowMs) {
    assertRuns(cluster, 'request');
    // This machine's clock may be behind the API server's.
    const atMs = Math.max(nowMs, ...cluster.pods.map((pod) => createdAtMs(pod) + 1000));
    return { annotations: { [commandAnnotations.restartAt]: new Date(atMs).toISOString() } };
  },
  whyFutile({ steps, status, end }) {
    const applied = status?.conditions.find(({ type }) => type === 'SpecApplied');
    const isLeft = applied?.status === 'False' && !steps.some(({ disruptive }) => disruptive);
    return end === 'rests' && isLeft ? applied.message : undefined;
  },
  result(cluster) {
    const { resource, pods } = cluster;
    const atMs = timeOf(resource.metadata.annotations?.[commandAnnotations.restartAt]);
    const isOver = pods.length > 0 && pods.every((pod) => createdAtMs(pod) >= atMs && isReady(pod));
    return isOver && isSettled(cluster) ? done(`Restarted ${counted(pods.length, 'member')}.`) : undefined;
  },
};

export const rotate = (isImmediate: boolean): Operation => ({
  verb: 'Replace the credentials of',
  edit(cluster) {
    assertRuns(cluster, 'request');
    const value = isImmediate ? 'now' : 'planned';
    return { annotations: { [commandAnnotations.rotate]: value, [rotationResultAnnotation]: null } };
  },
  whyFutile: ({ steps }) => steps.find(({ why }) => why.startsWith(rotationRefused))?.why,
  result({ resource }) {
    const { [commandAnnotations.rotate]: asked, [rotationResultAnnotation]: result } =
      resource.metadata.annotations ?? {};
    if (asked !== undefined || result === undefined) return undefined;
    return { isDone: !result.startsWith(rotationRefused), message: `${result}.` };
  },
});

export const stop: Operation = {
  verb: 'Stop all members of',
  edit(cluster) {
    assertRuns(cluster, 'stop');
    return { spec: { stopped: true } };
  },
  result: ({ resource }) => holding(resource, 'Stopped') && done('Stopped. The PVCs and Secrets are kept.'),
};

export const start: Operation = {
  verb: 'Start',
  edit(cluster) {
    assertRuns(cluster, 'stop');
    return { spec: { stopped: null } };
  },
  result: (cluster) =>
    isSettled(cluster) ? done(`Started ${counted(cluster.pods.length, 'member')}.`) : undefined,
};

const isObserved = ({ metadata, status }: KubeObject): boolean =>
  (status as { observedGeneration?: number } | undefined)?.observedGeneration === metadata.generation;

/** It ends once a reconcile has seen the pause, because the one before it may still take steps. */
export const pause: Operation = {
  verb: 'Pause failovers, repairs and edits of',
  ignoresBlocked: true,
  edit: () => ({ spec: { paused: true } }),
  result: ({ resource }) =>
    isObserved(resource) ? done('Paused. Quorate repairs nothing until "quorate resume".') : undefined,
};

/** It does not wait for the work that was held up, which may need a maintenance window or a person. */
export const resume: Operation = {
  verb: 'Resume',
  ignoresBlocked: true,
  edit: () => ({ spec: { paused: null } }),
  result({ resource }) {
    if (!isObserved(resource) || holding(resource, 'Blocked')) return undefined;
    const work = holding(resource, 'Reconciling');
    return done(work ? `Resumed. In progress: ${work.message}` : 'Resumed.');
  },
};

export const secure = (spec: Record<string, unknown>): Operation => ({
  verb: 'Apply this edit to',
  edit(cluster) {
    assertRuns(cluster, 'change');
    return { spec };
  },
  result({ resource }) {
    const pending = holding(resource, 'MaintenancePending');
    if (isInForce(resource)) return done('The edit is in force.');
    return pending && isSettled({ resource }) ? done(`The edit is applied; ${pending.message}`) : undefined;
  },
});

export const maintenance = (lengthMs: number): Operation => ({
  verb: 'Open a maintenance window for',
  edit(cluster, nowMs) {
    assertRuns(cluster, 'planned');
    if (!specOf(cluster).maintenance)
      throw new QuorateError(
        'COMMAND_REFUSED',
        `${cluster.resource.metadata.name} has no spec.maintenance, so nothing waits`,
      );
    return {
      annotations: { [commandAnnotations.maintenanceUntil]: new Date(nowMs + lengthMs).toISOString() },
    };
  },
  result({ resource }, nowMs) {
    const pending = holding(resource, 'MaintenancePending');
    const untilMs = timeOf(resource.metadata.annotations?.[commandAnnotations.maintenanceUntil]);
    if (pending)
      return untilMs < nowMs
        ? { isDone: false, message: `The window has closed; ${pending.message}` }
        : undefined;
    return isInForce(resource) ? done('Nothing waits any more.') : undefined;
  },
});
