import { attributesOf } from '../../libs/reconciler/attributes.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { formatTraceparent, type TraceContext } from '../../libs/service/traceparent.ts';
import type { SpanAttributes, SpanOptions, Tracing } from '../../libs/service/tracing.ts';

/** Spans are derived from the finished record, so the reconciler knows nothing of tracing. */
export interface ReconcileSpan {
  name: string;
  startMs: number;
  endMs: number;
  attributes: SpanAttributes;
  /** The code of the error that ended it. */
  error?: string;
  parts: ReconcileSpan[];
}

/** The observe, plan and act phases that ran, and the steps, which end with act. Pure. */
export function reconcileSpans(decision: Decision, endMs: number): ReconcileSpan[] {
  const { time, facts, plan, durationMs, steps, error } = decision;
  const startMs = Date.parse(time);
  const failed = error === undefined ? {} : { error: error.code };
  const part = (
    name: string,
    from: number,
    to: number,
    more: Partial<ReconcileSpan> = {},
  ): ReconcileSpan => ({
    name,
    startMs: from,
    endMs: to,
    attributes: {},
    parts: [],
    ...more,
  });
  // The record has no duration for the phase that failed.
  if (facts === null) return [part('observe', startMs, endMs, failed)];
  const observedMs = startMs + durationMs.observe;
  const observe = part('observe', startMs, observedMs);
  if (plan === undefined) return [observe, part('plan', observedMs, endMs, failed)];
  const plannedMs = observedMs + durationMs.plan;
  const actedMs = steps.length === 0 ? endMs : plannedMs + durationMs.act;
  let stepMs = actedMs - steps.reduce((sum, step) => sum + step.durationMs, 0);
  const ran = steps.map(({ step, outcome, durationMs: lastedMs }) => {
    const from = stepMs;
    stepMs += lastedMs;
    const attributes = { 'quorate.step': step, 'quorate.outcome': outcome };
    return part(`step ${step}`, from, stepMs, { attributes, ...(outcome === 'failed' && failed) });
  });
  return [
    observe,
    part('plan', observedMs, plannedMs, { attributes: { 'quorate.reason': plan.reason } }),
    part('act', plannedMs, actedMs, { ...failed, parts: ran }),
  ];
}

/** `end` adds the child spans from the record. */
export function startReconcileSpan(
  tracing: Tracing,
  options: SpanOptions,
): { context: TraceContext; end(decision: Decision, endMs: number): void } {
  const span = tracing.start('pass', options);
  const tell = (parts: ReconcileSpan[], of: TraceContext): void => {
    const parent = formatTraceparent(of);
    for (const { name, startMs, endMs, attributes, error, parts: within } of parts) {
      const child = tracing.start(name, { parent, startMs, attributes });
      tell(within, child.context);
      child.end({ endMs, ...(error !== undefined && { error }) });
    }
  };
  return {
    context: span.context,
    end(decision, endMs) {
      if (span.context.sampled) tell(reconcileSpans(decision, endMs), span.context);
      const failed = decision.error === undefined ? {} : { error: decision.error.code };
      span.end({ endMs, attributes: attributesOf(decision), ...failed });
    },
  };
}
