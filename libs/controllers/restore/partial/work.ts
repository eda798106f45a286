import { isDeepStrictEqual } from 'node:util';
import type { BackupPodFact } from '../../../members/backup/facts.ts';
import type { PartialReport } from '../../../members/backup/partial/job.ts';
import { deletePods } from '../../../members/backup/pod.ts';
import type { RestoreSpec } from '../../../members/backup/restore-resource.ts';
import { hasEnded, jobVerdict } from '../../../members/lifecycle/auxiliary.ts';
import { sharedStep } from '../../../members/steps/builder.ts';
import type { Plan, Reason, Step } from '../../../reconciler/contract.ts';
import { digest } from '../../../reconciler/digest.ts';
import { partialStep, restoreStep } from '../builder.ts';
import type { PartialFacts, Work } from './facts.ts';
import { podName, scratchName } from './names.ts';
import { recoveryRestore, taskPod } from './objects.ts';
import {
  type Failure,
  type PartialState,
  partialFinalizer,
  type Request,
  type Run,
  requestIn,
} from './state.ts';
import { ended, idleMs, keptUntilMs, purposes, report, titleOf, whyNoUndo } from './status.ts';
import { whyNotAllowed } from './tenant.ts';

/**
 * The tasks of a partial restore, in the cluster's namespace. Each is recorded before it begins. Pure.
 *
 *     check → recover → copy → (kept) → expire
 *                        ↓        ↓↑
 *                     discard    undo
 *
 * A task's pod may be lost at any moment. The next one goes on from the journal in the database, see services/backup/partial.ts.
 */

interface Situation extends Omit<PartialFacts, 'partial'>, Work {
  /** `undefined` if it is invalid, and the Restore is being deleted. */
  spec: RestoreSpec | undefined;
  nowMs: number;
}

type Task = NonNullable<Run['task']>;

const maxFailures = 10;
const retryAfterMs = 5000;

const reasons: Record<Task, Reason> = {
  ...{ check: 'Checking', recover: 'Restoring', copy: 'CopyingPart', discard: 'Discarding' },
  ...{ undo: 'Undoing', expire: 'Complete', drops: 'Searching' },
};

/** These leave something in the cluster if they are interrupted. */
const unfinished: (Task | undefined)[] = ['copy', 'discard', 'undo'];

export function planWork(now: Situation): Plan {
  const { namespace, resource, requester, recovery, pods, target } = now;
  const {
    name,
    uid,
    resourceVersion,
    finalizers,
    isDeleting,
    state: { partial: run },
  } = resource;
  const decided = run ? proceed(now, run) : start(now);
  const isNeeded = unfinished.includes(run?.task) && target !== null;
  if (isNeeded !== finalizers.includes(partialFinalizer) && !(isNeeded && isDeleting)) {
    const wanted = isNeeded
      ? [...finalizers, partialFinalizer]
      : finalizers.filter((each) => each !== partialFinalizer);
    const args = { namespace, name, patch: { metadata: { uid, resourceVersion, finalizers: wanted } } };
    const why = isNeeded
      ? 'a deletion must first clean up in the database'
      : 'nothing is left to clean up in the database';
    return { ...decided, steps: [partialStep('patchRestore', { why, args })] };
  }
  if (requester?.isGone && !isDeleting) {
    const why = `Restore ${requester.namespace}/${requester.name}, which has asked for it, is gone`;
    return { ...decided, steps: [restoreStep('deleteRequest', { why, args: { name, uid } })] };
  }
  const leftovers = deletePods(
    pods.filter((pod) => !run?.task || pod.name !== podName(resource, run)),
    'its task has ended',
  );
  if (recovery && !recovery.isDeleting && run?.task !== 'recover' && run?.task !== 'copy') {
    const why = `the scratch cluster ${scratchName(resource)} is no longer needed`;
    leftovers.push(
      restoreStep('deleteRequest', {
        subject: recovery.name,
        why,
        args: { name: recovery.name, uid: recovery.uid },
      }),
    );
  }
  return { ...decided, steps: [...leftovers, ...decided.steps] };
}

/** Records the next state, and shows it. */
function advance(now: Situation, run: Run, change: Partial<Run>, why: string): Plan {
  const { uid, resourceVersion } = now.resource;
  const isRetry = !('task' in change);
  const next: Run = {
    ...run,
    attempt: run.attempt + 1,
    ...(!isRetry && { failures: 0, lastError: undefined }),
    ...change,
  };
  const isDone = !next.task || next.outcome !== undefined;
  const notes: PartialState = JSON.parse(JSON.stringify({ ...(isDone && { isDone }), partial: next }));
  const steps: Step[] = [sharedStep('recordNotes', { why, args: { uid, resourceVersion, notes } })];
  return { ...shown(now, next, why), steps };
}

function shown({ spec, resource }: Situation, run: Run, activity: string): Plan {
  const { task, request } = run;
  if (task && task !== 'expire') return report('Running', reasons[task], activity);
  const plan = ended(run, spec?.database ?? {}, resource.generation);
  if (!spec || isDeepStrictEqual(JSON.parse(JSON.stringify(requestIn(spec))), request) || !plan.status)
    return plan;
  const message =
    'the spec has changed since the restore began. Only undo and keepReplaced have an effect then: create another Restore';
  const warning = { type: 'Warning', status: 'True', reason: 'RestoreLimited', message } as const;
  return { ...plan, status: { ...plan.status, conditions: [...plan.status.conditions, warning] } };
}

function start(now: Situation): Plan {
  const { spec, namespace, resource, requester, kind, latest } = now;
  if (!spec || resource.isDeleting)
    return { reason: 'Gone', message: 'the Restore is being deleted', steps: [], status: undefined };
  const request: Request = JSON.parse(JSON.stringify(requestIn(spec)));
  // Not by the uid: a tool that creates the same Restore again must not replace the data again.
  const id = digest([requester?.namespace ?? namespace, requester?.name ?? resource.name, request]);
  const run: Run = { request, kind: kind ?? '', id, attempt: 0, failures: 0, ...(latest && { latest }) };
  const failure = whyRefused(now, request);
  if (failure) return advance(now, run, { task: undefined, failure }, failure.message);
  return request.listDrops
    ? advance(now, run, { task: 'drops' }, 'searching the archive')
    : advance(now, run, { task: 'check' }, `checking whether ${titleOf(request)} can be restored`);
}

function whyRefused(
  { kind, kinds, target, requester, latest, backupOf }: Situation,
  request: Request,
): Failure | undefined {
  const { cluster, backup, of, from, at, database } = request;
  const denial = requester && whyNotAllowed(request, requester.allowance);
  if (denial) return { reason: 'NotAllowed', message: denial };
  if (backup !== undefined && (!backupOf || (of && !isDeepStrictEqual(backupOf, of))))
    return {
      reason: 'NoBackup',
      message: `there is no Backup ${backup}${of ? ` of ${of.kind} ${of.name}` : ''}`,
    };
  if (!kinds.includes(kind ?? ''))
    return {
      reason: 'InvalidSpec',
      message: `a ${kind} can be restored only as a whole. These kinds have databases: ${kinds.join(', ')}`,
    };
  if (!target) return { reason: 'NoCluster', message: `${kind} ${cluster} does not exist` };
  if (!database)
    return target.hasArchive
      ? undefined
      : { reason: 'NoBackup', message: `${cluster} has no archive: that needs spec.backup.continuous` };
  if (target.isFollowing)
    return { reason: 'NotInPlace', message: `${cluster} follows its spec.source, and takes no writes` };
  if (!(backup ?? from ?? at ?? latest))
    return { reason: 'NoBackup', message: `${of?.kind} ${of?.name} has no complete Backup` };
  return undefined;
}

function proceed(now: Situation, run: Run): Plan {
  const { task } = run;
  if (!task) return resting(now, run);
  const interruption = ['check', 'recover', 'copy', 'drops'].includes(task)
    ? whyStopped(now, run)
    : undefined;
  if (interruption) return fail(now, run, interruption);
  if (!now.target) return giveUp(now, run, `${run.kind} ${run.request.cluster} no longer exists`);
  if (task === 'recover' || task === 'copy') {
    const waiting = recovering(now, run);
    if (waiting) return waiting;
  }
  return task === 'recover'
    ? advance(now, run, { task: 'copy' }, 'the backup is recovered')
    : running(now, run, task);
}

function whyStopped(
  { spec, resource, requester, target }: Situation,
  { request, kind }: Run,
): Failure | undefined {
  if (!target) return { reason: 'NoCluster', message: `${kind} ${request.cluster} no longer exists` };
  const denial = requester && whyNotAllowed(request, requester.allowance);
  if (denial) return { reason: 'NotAllowed', message: denial };
  if (resource.isDeleting || spec?.database?.undo)
    return { reason: 'Cancelled', message: 'the restore was cancelled' };
  return undefined;
}

/** Only `copy` has changed anything. */
const fail = (now: Situation, run: Run, failure: Failure): Plan =>
  run.task === 'copy' && now.target
    ? advance(now, run, { task: 'discard', failure }, `dropping what was loaded, because ${failure.message}`)
    : advance(now, run, { task: undefined, failure }, failure.message);

/** `undefined` once the scratch cluster serves. */
function recovering(now: Situation, run: Run): Plan | undefined {
  const { spec, resource, recovery, vacancy, scratch, pods } = now;
  const name = scratchName(resource);
  if (recovery?.failure) {
    const { reason, message } = recovery.failure;
    return fail(now, run, { reason: reason === 'NoBackup' ? reason : 'RecoveryFailed', message });
  }
  // A pod that has begun tells by itself whether it still needs the scratch cluster.
  if (pods.some((pod) => pod.name === podName(resource, run))) return undefined;
  if (recovery?.isComplete && !recovery.isDeleting && scratch?.hosts.length) return undefined;
  if (recovery) {
    const activity = recovery.isComplete
      ? `waiting for ${name} to be ready`
      : (recovery.activity ?? 'starting');
    return report('Running', 'Restoring', `recovering the backup in a scratch cluster: ${activity}`);
  }
  if (!vacancy)
    return report('Waiting', 'Queued', 'this namespace has as many scratch clusters as it may have at once');
  const object = recoveryRestore(now, run, vacancy.name, { ...vacancy.spec, ...spec?.cluster.spec });
  const why = `Restore ${vacancy.name}: recovers the backup in the scratch cluster ${name}`;
  return {
    ...report('Running', 'Restoring', why),
    steps: [partialStep('createRestore', { subject: vacancy.name, why, args: { object } })],
  };
}

function running(now: Situation, run: Run, task: Task): Plan {
  const { resource, target, pods, activity, nowMs } = now;
  const name = podName(resource, run);
  const pod = pods.find((each) => each.name === name);
  const retried = run.lastError ? ` (attempt ${run.failures + 1} of ${maxFailures})` : '';
  const waiting = (reason: Reason, message: string): Plan =>
    task === 'expire'
      ? { ...shown(now, run, message), requeueAfterMs: retryAfterMs }
      : report('Running', reason, message);
  if (pod?.partial) return succeeded(now, run, task, pod.partial);
  const error = pod && errorOf(pod, nowMs);
  if (pod && error) {
    if (isFinal(run, error)) return giveUp(now, run, error.message);
    if (run.failures + 1 >= maxFailures)
      return giveUp(now, run, `${maxFailures} attempts have failed. The last: ${error.message}`);
    if ((pod.endedAtMs ?? 0) + retryAfterMs > nowMs) return waiting('Retrying', error.message);
    const { code, message } = error;
    return advance(
      now,
      run,
      { failures: run.failures + 1, lastError: { code, message } },
      'the last attempt has failed: retrying',
    );
  }
  if (pod?.trouble) return { ...waiting('Retrying', `pod ${name}: ${pod.trouble}`), about: [name] };
  if (pod) return { ...waiting(reasons[task], `${activity ?? purposes[task]}${retried}`), about: [name] };
  if (!target?.isAvailable || target.members.hosts.length === 0)
    return waiting('NoMember', `waiting for ${run.request.cluster} to be available`);
  const args = { type: 'pod' as const, object: taskPod(now, run, now, target) };
  const steps = [
    sharedStep('createPod', {
      subject: name,
      why: `pod ${name}: runs the task ${task} of the restore`,
      args,
    }),
  ];
  return { ...waiting(reasons[task], `${purposes[task]}${retried}`), steps };
}

/** A server that is being demoted refuses statements too, and a failover during the comparison can look like a difference. */
function isFinal(
  { task, lastError }: Run,
  { code, retryable }: NonNullable<BackupPodFact['failed']>,
): boolean {
  if (task === 'drops') return !retryable;
  if (code === 'COPY_DIFFERS') return lastError?.code === code;
  return code === 'PARTIAL_RESTORE_REFUSED' || code === 'CONFIG_INVALID';
}

function errorOf(pod: BackupPodFact, nowMs: number): BackupPodFact['failed'] {
  const lost = (why: string): BackupPodFact['failed'] => ({
    code: 'UNEXPECTED',
    message: `pod ${pod.name} ${why}`,
    retryable: true,
  });
  if (pod.failed) return pod.failed;
  if (pod.deleting) return lost('was deleted');
  if (hasEnded(pod)) return lost('ended without a termination message');
  // It may still run. The journal stops it once the next pod has begun.
  if (pod.isOnLostNode) return lost('is on a lost node');
  return jobVerdict(pod, nowMs).cause === 'neverStarts'
    ? lost(`did not start: ${pod.trouble ?? 'no reason is known'}`)
    : null;
}

function succeeded(now: Situation, run: Run, task: Task, { outcome, listed }: PartialReport): Plan {
  const why = `the task ${task} has ended`;
  if (task === 'check' && !outcome) return advance(now, run, { task: 'recover' }, 'recovering the backup');
  const kept = outcome?.kept !== undefined && { keptSinceMs: now.nowMs };
  return advance(now, run, { task: undefined, outcome, listed, ...kept }, why);
}

function giveUp(now: Situation, run: Run, message: string): Plan {
  const end = (change: Partial<Run>): Plan => advance(now, run, { task: undefined, ...change }, message);
  const { task, failure, id } = run;
  if (task === 'undo') return end({ undoFailure: { generation: now.resource.generation, message } });
  if (task === 'expire') return end({ keptFor: message });
  if (task !== 'discard')
    return fail(now, run, { reason: task === 'drops' ? 'SearchFailed' : 'CopyFailed', message });
  const left = `${failure?.message}. What was loaded may be left, under a name with quorate_restore_${id}: ${message}`;
  return end({ failure: { reason: failure?.reason ?? 'CopyFailed', message: left } });
}

function resting(now: Situation, run: Run): Plan {
  const { spec, resource, requester, nowMs } = now;
  const { outcome, request } = run;
  const [wishes, plan] = [spec?.database ?? {}, shown(now, run, '')];
  if (!spec || resource.isDeleting) return plan;
  if (
    spec.database?.undo &&
    outcome &&
    !outcome.isUndone &&
    whyNoUndo(run, resource.generation) === undefined
  ) {
    const message = requester && whyNotAllowed(request, requester.allowance);
    return message
      ? advance(
          now,
          run,
          { task: undefined, undoFailure: { generation: resource.generation, message } },
          message,
        )
      : advance(now, run, { task: 'undo' }, `bringing back the replaced ${titleOf(request)}`);
  }
  // Data that a person has asked to get back is not dropped.
  const dueAtMs = spec.database?.undo && !outcome?.isUndone ? undefined : keptUntilMs(run, wishes);
  if (dueAtMs === undefined) return plan;
  if (dueAtMs <= nowMs)
    return advance(
      now,
      run,
      { task: 'expire' },
      `${outcome?.kept} has been kept for as long as keepReplaced says`,
    );
  return { ...plan, dueAtMs, requeueAfterMs: Math.min(idleMs, dueAtMs - nowMs) };
}
