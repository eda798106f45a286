import { randomUUID } from 'node:crypto';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type ClusterKey, parseKey } from '../../libs/kube/key.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import type { LookHandler } from '../../libs/queue/looks.ts';
import type { TaskHandler } from '../../libs/queue/run.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { runPass } from '../../libs/reconciler/reconcile.ts';
import type { Scope } from '../../libs/reconciler/scope.ts';
import type { Log } from '../../libs/service/log.ts';
import type { Tracing } from '../../libs/service/tracing.ts';
import type { Looks } from './look.ts';
import { startPassSpan } from './spans.ts';

/** How soon a pass follows one whose record was not stored in time, in milliseconds. */
const unrecordedMs = 10_000;

/**
 * Runs one pass per task, and hands on the decision record of each pass. A pass that ended
 * with an error fails the task: it backs off.
 */
export function reconcile(options: {
  kube: Kube;
  engines: Engine[];
  /** Takes the record of every pass, and says whether it was stored in time, see `Outbox`. */
  record: (key: ClusterKey, decision: Decision, signal: AbortSignal) => Promise<boolean>;
  worker: string;
  /** Keys the tokens that stand for secrets in records. */
  digestKey: string;
  tracing: Tracing;
  scope: Scope;
  looks: Looks;
  log: Log;
}): TaskHandler {
  const { kube, engines, record, worker, digestKey, tracing, scope, looks, log } = options;
  return async (task, signal) => {
    const key = parseKey(task.key);
    const engine = engines.find(({ name }) => name === key?.engine);
    if (!key || !engine) {
      log.error({ key: task.key }, 'task dropped: its key names no known engine and cluster');
      return {};
    }
    if (scope.namespaces?.includes(key.namespace) === false) {
      log.debug({ key: task.key }, 'task dropped: its namespace is not looked after here');
      return {};
    }
    const [parent, ...links] = task.wokenBy.flatMap(({ traceparent }) => traceparent ?? []).reverse();
    const span = startPassSpan(tracing, { parent, links, startMs: Date.now() });
    const { traceId, spanId, sampled } = span.context;
    const decision = await runPass({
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
    });
    span.end(decision, Date.now());
    const isRecorded = await record(key, decision, signal);
    const { plan, error } = decision;
    const fields = { key: task.key, decision: decision.id, traceId: decision.traceId };
    if (error) {
      log.debug({ ...fields, ...error }, 'pass ended with an error');
      throw new QuorateError('PASS_FAILED', error.message, fields);
    }
    log.debug({ ...fields, reason: plan?.reason, steps: decision.steps.length }, 'pass done');
    const ending = looks.after(engine, decision);
    // Until a record is stored in time, there are passes, since only a record leads to a status.
    return isRecorded
      ? ending
      : { requeueAfterMs: Math.min(ending.requeueAfterMs ?? unrecordedMs, unrecordedMs) };
  };
}

/** Looks at a cluster between its passes. One that is not looked after here is left to its task, which is dropped. */
export function lookAt({
  engines,
  scope,
  looks,
}: {
  engines: Engine[];
  scope: Scope;
  looks: Looks;
}): LookHandler {
  return async (text, note, signal) => {
    const key = parseKey(text);
    const engine = engines.find(({ name }) => name === key?.engine);
    if (!key || !engine || scope.namespaces?.includes(key.namespace) === false) return 'unknown';
    return looks.look(engine, note, signal);
  };
}
