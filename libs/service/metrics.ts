import { Counter, collectDefaultMetrics, Gauge, Registry } from 'prom-client';
import { sampleEventLoopLag } from './event-loop-lag.ts';
import { version } from './version.ts';

/** The metrics of one process: those of the process itself, and what runs in it. Services add their own. */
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

/** A metric of the messages that this process has put aside, which `count` tells. */
export function countDeadLetters(registry: Registry, count: () => number): void {
  toldBy(registry, count, {
    name: 'quorate_dead_letters_total',
    help: 'Unusable messages moved to the stream DEAD',
  });
}

/** A metric of the messages of a stream that came to this process again, which `count` tells. */
export function countRedeliveries(registry: Registry, count: () => number): void {
  toldBy(registry, count, {
    name: 'quorate_redeliveries_total',
    help: 'Unacknowledged messages that NATS redelivered: events to a worker, or decision records to the observer',
  });
}

/** Who keeps the numbers of each counter that `toldBy` has made. */
const countsOf = new WeakMap<object, (() => number)[]>();

/** A counter whose number is kept elsewhere. Where several services of a process tell it, it is their sum. */
function toldBy(registry: Registry, count: () => number, about: { name: string; help: string }): void {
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

/** The seconds from a moment until now; 0 where another machine's clock says that it is yet to come. */
export const secondsSince = (atMs: number): number => Math.max(0, Date.now() - atMs) / 1000;

/** How long the API of a kube may take to answer before it counts as one that does not. */
const answerWithinMs = 2000;

/** A metric of the kubes that are served: whether their API answers. Of several services in a process, the first tells it. */
export function tellKubes(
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
      const told = await Promise.all(asked);
      this.reset();
      for (const [kube, isAnswered] of told) this.set({ kube }, isAnswered ? 1 : 0);
    },
  });
}
