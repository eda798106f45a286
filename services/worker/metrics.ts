import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import type { Bus } from '../../libs/bus/bus.ts';
import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { countDeadLetters, countRedeliveries, secondsSince } from '../../libs/service/metrics.ts';

/** A worker's metrics for one Kubernetes cluster. */
export interface KubeMetrics {
  /** An event's task was queued. */
  event(event: EventEnvelope): void;
  /** A reconcile has finished. */
  pass(decision: Decision): void;
  /** A health poll has finished. */
  look(engine: string, outcome: 'same' | 'changed'): void;
  /** Registers the count of aborted runs. */
  cutOff(count: () => number): void;
  /** Stops collecting. */
  end(): void;
}

export function workerMetrics(
  registry: Registry,
  bus: Pick<Bus, 'deadLetterCount' | 'redeliveredCount'>,
): (kube: string, tasks: Tasks) => KubeMetrics {
  const registers = [registry];
  const queues = new Map<string, Tasks>();
  const cutOffs = new Map<string, () => number>();
  countDeadLetters(registry, bus.deadLetterCount);
  countRedeliveries(registry, bus.redeliveredCount);
  const lag = new Histogram({
    name: 'quorate_event_lag_seconds',
    help: "Delay from the watcher seeing a change to the cluster's task being queued",
    labelNames: ['kube'],
    buckets: [0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 5, 30, 300],
    registers,
  });
  const passes = new Histogram({
    name: 'quorate_pass_duration_seconds',
    help: 'Reconcile duration, by kube, engine and reason: the matched situation, or the code of the error that ended the reconcile',
    labelNames: ['kube', 'engine', 'reason'],
    buckets: [0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    registers,
  });
  const steps = new Counter({
    name: 'quorate_steps_total',
    help: 'Plan steps, by kube, engine, step and outcome',
    labelNames: ['kube', 'engine', 'step', 'outcome'],
    registers,
  });
  const looks = new Counter({
    name: 'quorate_looks_total',
    help: 'Health polls of idle clusters, by kube, engine and outcome: same, or changed, which triggers a reconcile',
    labelNames: ['kube', 'engine', 'outcome'],
    registers,
  });
  new Gauge({
    name: 'quorate_tasks',
    help: 'Clusters in the task queue, by kube and state: waiting, running, delayed. Every worker reports the same value',
    labelNames: ['kube', 'state'],
    registers,
    collect() {
      this.reset();
      return eachQueue(async (kube, tasks) => {
        const counts = await tasks.counts();
        for (const [state, count] of Object.entries(counts)) this.set({ kube, state }, count);
      });
    },
  });
  new Gauge({
    name: 'quorate_task_age_seconds',
    help:
      'How long the oldest task or health poll has waited for a worker, by kube. 0 if none is waiting. Every ' +
      'worker reports the same value',
    labelNames: ['kube'],
    registers,
    collect() {
      this.reset();
      return eachQueue(async (kube, tasks) => this.set({ kube }, (await tasks.longestWaitMs()) / 1000));
    },
  });
  new Counter({
    name: 'quorate_lock_losses_total',
    help: 'Reconciles aborted because the task lock was lost or could no longer be trusted, by kube. The task runs again',
    labelNames: ['kube'],
    registers,
    collect() {
      this.reset();
      for (const [kube, count] of cutOffs) this.inc({ kube }, count());
    },
  });

  async function eachQueue(ask: (kube: string, tasks: Tasks) => Promise<void>): Promise<void> {
    await Promise.all(
      [...queues].map(([kube, tasks]) =>
        ask(kube, tasks).catch(() => {
          // While Redis is down, no value is better than a stale one.
        }),
      ),
    );
  }

  return (kube, tasks) => {
    queues.set(kube, tasks);
    return {
      event({ time, redeliveryof }) {
        // A manual redelivery keeps its original time.
        if (redeliveryof === undefined) lag.observe({ kube }, secondsSince(Date.parse(time)));
      },
      pass({ engine: { name: engine }, plan, error, durationMs, steps: done }) {
        const { observe, plan: planning, act } = durationMs;
        const reason = error?.code ?? plan?.reason ?? 'none';
        passes.observe({ kube, engine, reason }, (observe + planning + act) / 1000);
        for (const { step, outcome } of done) steps.inc({ kube, engine, step, outcome });
      },
      look: (engine, outcome) => looks.inc({ kube, engine, outcome }),
      cutOff: (count) => void cutOffs.set(kube, count),
      end() {
        queues.delete(kube);
        cutOffs.delete(kube);
      },
    };
  };
}
