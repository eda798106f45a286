import { randomUUID } from 'node:crypto';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type ClusterKey, parseKey } from '../../libs/kube/key.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import type { PollHandler } from '../../libs/queue/health-polls.ts';
import type { TaskHandler } from '../../libs/queue/run.ts';
import type { Attempt } from '../../libs/reconciler/attempts.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { type ReconcileOptions, runReconcile } from '../../libs/reconciler/reconcile.ts';
import type { Scope } from '../../libs/reconciler/scope.ts';
import { resumeTimers, withTimers } from '../../libs/reconciler/timers.ts';
import type { Log } from '../../libs/service/log.ts';
import type { Tracing } from '../../libs/service/tracing.ts';
import { criticalMs, longestMs, type Polls } from './health-polls.ts';
import { startReconcileSpan } from './spans.ts';
import { urgencyAfter } from './urgency.ts';

/** The requeue delay after a late record. */
const unrecordedMs = 10_000;

/** Runs one reconcile per task, and records it. An error fails the task, which then backs off. */
export function reconcile(options: {
  kube: Kube;
  engines: Engine[];
  /** Resolves to whether the record was stored in time, see `Outbox`. */
  record: (key: ClusterKey, decision: Decision, signal: AbortSignal) => Promise<boolean>;
  worker: string;
  /** The key for the digests of secrets. */
  digestKey: string;
  tracing: Tracing;
  scope: Scope;
  looks: Polls;
  /** See crash-guard.ts. */
  attempt: Attempt;
  log: Log;
}): TaskHandler {
  const { kube, engines, record, worker, digestKey, tracing, scope, looks, attempt, log } = options;
  return async (task, signal, leave) => {
    const key = parseKey(task.key);
    const engine = engines.find(({ name }) => name === key?.engine);
    if (!key || !engine) {
      log.error({ key: task.key }, 'task dropped: its key names no known engine and cluster');
      return {};
    }
    if (scope.namespaces?.includes(key.namespace) === false) {
      log.debug({ key: task.key }, 'task dropped: its namespace is not managed here');
      return {};
    }
    const [parent, ...links] = task.wokenBy.flatMap(({ traceparent }) => traceparent ?? []).reverse();
    const span = startReconcileSpan(tracing, { parent, links, startMs: Date.now() });
    const { traceId, spanId, sampled } = span.context;
    const timers = resumeTimers(task.memo);
    const reconciling: ReconcileOptions = {
      engine,
      kube,
      key,
      scope,
      wokenBy: task.wokenBy.map((wake) => wake.eventId),
      failures: task.failures,
      id: randomUUID(),
      traceId,
      ...(sampled && { spanId }),
      worker,
      digestKey,
      now: Date.now,
      signal,
      attempt: (what, work, id) => attempt(what, work, `${task.key} ${id}`),
    };
    const decision = await withTimers(timers, () => runReconcile(reconciling));
    span.end(decision, Date.now());
    const isRecorded = await record(key, { ...decision, ...looks.takeTimes(task.key) }, signal);
    leave({ urgency: urgencyAfter(decision), memo: timers.running() });
    const { plan, error } = decision;
    const fields = { key: task.key, decision: decision.id, traceId: decision.traceId };
    if (error?.code === 'WORKER_CRASHED' && plan) {
      // A failed task backs off for up to 30 s, and a lost primary must be noticed as soon as ever.
      const hasCritical = Boolean(engine.look?.critical?.(decision.facts).length);
      return { requeueAfterMs: hasCritical ? criticalMs : longestMs };
    }
    if (error) {
      log.debug({ ...fields, ...error }, 'reconcile failed');
      throw new QuorateError('PASS_FAILED', error.message, fields);
    }
    log.debug({ ...fields, reason: plan?.reason, steps: decision.steps.length }, 'reconcile done');
    const ending = looks.after(engine, decision);
    // Keep reconciling until a record is stored in time, because the status depends on it.
    return isRecorded
      ? ending
      : { requeueAfterMs: Math.min(ending.requeueAfterMs ?? unrecordedMs, unrecordedMs) };
  };
}

/** The health poll. An unmanaged cluster falls through to its task, which is dropped. */
export function pollHandler({
  engines,
  scope,
  looks,
}: {
  engines: Engine[];
  scope: Scope;
  looks: Polls;
}): PollHandler {
  return async (text, note, signal) => {
    const key = parseKey(text);
    const engine = engines.find(({ name }) => name === key?.engine);
    if (!key || !engine || scope.namespaces?.includes(key.namespace) === false) return 'unknown';
    return looks.look(engine, note, signal, text);
  };
}
