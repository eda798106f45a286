import { Counter, Histogram, type Registry } from 'prom-client';
import type { Bus } from '../../libs/bus/bus.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { Health } from '../../libs/service/health.ts';
import { countDeadLetters, secondsSince } from '../../libs/service/metrics.ts';
import { lastChangeOf } from './event.ts';

/** Adds metrics and liveness tracking to the bus. */
export function observedBus(bus: Bus, registry: Registry, health: Health): Bus {
  countDeadLetters(registry, bus.deadLetterCount);
  const published = new Counter({
    name: 'quorate_events_published_total',
    help: 'Events published to NATS, by kube and outcome: stored, or duplicate if another watcher or an earlier attempt stored it first',
    labelNames: ['kube', 'outcome'],
    registers: [registry],
  });
  return {
    ...bus,
    async publishEvent(parts, event) {
      const outcome = await health.work('publishing an event', () => bus.publishEvent(parts, event));
      published.inc({ kube: parts.kube, outcome });
      return outcome;
    },
    lastEvents: (...asked) => health.work('reading the last events', () => bus.lastEvents(...asked)),
  };
}

/** Returns a function to call when a change's event is stored. */
export function changeLag(registry: Registry): (kube: string, changed: KubeObject) => void {
  const lag = new Histogram({
    name: 'quorate_change_lag_seconds',
    help: 'Delay from a watched API change to its stored event. Kubernetes timestamps have a resolution of one second',
    labelNames: ['kube'],
    buckets: [1, 2, 5, 10, 30, 60, 300],
    registers: [registry],
  });
  return (kube, changed) => {
    const { atMs } = lastChangeOf(changed);
    if (atMs !== undefined) lag.observe({ kube }, secondsSince(atMs));
  };
}
