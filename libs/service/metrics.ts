import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import { sampleEventLoopLag } from './event-loop-lag.ts';
import { version } from './version.ts';

/** The process metrics. Services add their own. */
export function createMetrics(service: string): Registry {
  const registry = new Registry();
  // Node's own monitor of the event loop would wake an idle process a hundred times a second. It cannot be turned off.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: 3_600_000 });
  sampleEventLoopLag(registry);
  new Gauge({
    name: 'quorate_build_info',
    help: 'Always 1. The labels give the service, its version and the Node.js version',
    labelNames: ['service', 'version', 'node'],
    registers: [registry],
  }).set({ service, version, node: process.version }, 1);
  return registry;
}

export function countDeadLetters(registry: Registry, count: () => number): void {
  scrapedCounter(registry, count, {
    name: 'quorate_dead_letters_total',
    help: 'Unusable messages moved to the stream DEAD',
  });
}

export function countRedeliveries(registry: Registry, count: () => number): void {
  scrapedCounter(registry, count, {
    name: 'quorate_redeliveries_total',
    help: 'Unacknowledged messages that NATS redelivered: events to a worker, or decision records to the observer',
  });
}

/** The sources of each counter from `scrapedCounter`. */
const countsOf = new WeakMap<object, (() => number)[]>();

/** A counter that is read at scrape time. Several services in one process are summed. */
function scrapedCounter(
  registry: Registry,
  count: () => number,
  about: { name: string; help: string },
): void {
  const counter =
    registry.getSingleMetric(about.name) ??
    new Counter({
      ...about,
      registers: [registry],
      collect() {
        this.reset();
        for (const each of countsOf.get(this) ?? []) this.inc(each());
      },
    });
  countsOf.set(counter, [...(countsOf.get(counter) ?? []), count]);
}

/** Never negative, despite clock skew. */
export const secondsSince = (atMs: number): number => Math.max(0, Date.now() - atMs) / 1000;

/** The timeout of the API server check. */
const answerWithinMs = 2000;

/** Reports whether each API server responds. Registered once per process. */
export function reportKubes(
  registry: Registry,
  kubes: ReadonlyMap<string, { answers(signal: AbortSignal): Promise<boolean> }>,
): void {
  const name = 'quorate_kube_answers';
  if (registry.getSingleMetric(name)) return;
  new Gauge({
    name,
    help: "1 if the API server of a managed Kubernetes cluster responds and accepts Quorate's credentials, otherwise 0",
    labelNames: ['kube'],
    registers: [registry],
    async collect() {
      const asked = [...kubes].map(async ([kube, { answers }]) => {
        const isAnswered = await answers(AbortSignal.timeout(answerWithinMs)).catch(() => false);
        return [kube, isAnswered] as const;
      });
      const reported = await Promise.all(asked);
      this.reset();
      for (const [kube, isAnswered] of reported) this.set({ kube }, isAnswered ? 1 : 0);
    },
  });
}
