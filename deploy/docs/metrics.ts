import type { Bus } from '../../libs/bus/bus.ts';
import { engines } from '../../libs/engines/index.ts';
import type { Health } from '../../libs/service/health.ts';
import { createMetrics, reportKubes } from '../../libs/service/metrics.ts';
import { countingKubes } from '../../services/observer/metrics.ts';
import { backupMetrics } from '../../services/watcher/backup-metrics.ts';
import { fleetMetrics } from '../../services/watcher/fleet-metrics.ts';
import { changeLag, observedBus } from '../../services/watcher/metrics.ts';
import { workerMetrics } from '../../services/worker/metrics.ts';
import { sampledMetrics } from '../../services/worker/sampling.ts';
import { usageMetrics } from '../../services/worker/usage.ts';
import { code, page, table } from './markdown.ts';

type Registry = ReturnType<typeof createMetrics>;

/** Registering a metric calls nothing. test/integration/image.test.ts compares the page with running services. */
const bus = {} as Bus;

const services: Record<string, ((registry: Registry) => unknown)[]> = {
  watcher: [(registry) => observedBus(bus, registry, {} as Health), changeLag, backupMetrics, fleetMetrics],
  worker: [
    (registry) => workerMetrics(registry, bus),
    usageMetrics,
    (registry) => sampledMetrics(registry, engines),
  ],
  observer: [(registry) => countingKubes(registry, bus)],
};

/** docs/reference/metrics.md. */
export function metricsMarkdown(): string {
  const metrics = Object.entries(services).flatMap(([service, parts]) => {
    const registry = createMetrics(service);
    reportKubes(registry, new Map());
    for (const register of parts) register(registry);
    return registry.getMetricsAsArray().map(({ name, help }) => ({ name, help, service }));
  });
  const rows = [...Map.groupBy(metrics, ({ name }) => name)]
    .filter(([name]) => name.startsWith('quorate_'))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, found]) => [
      code(name),
      found.length === Object.keys(services).length
        ? 'every service'
        : found.map(({ service }) => service).join(', '),
      found[0]?.help ?? '',
    ]);
  return page(
    "the services' metrics",
    'Metrics',
    'This page lists the Prometheus metrics that Quorate exports. The combined operator exports the metrics of all three services: the watcher, the worker and the observer. "By" introduces the labels of a metric, and the label `kube` is the ID of the Kubernetes cluster. [Monitoring](../operations/monitoring.md) covers scraping and alerts.',
    table(['Metric', 'Service', 'Meaning'], rows),
    'Each service also exports `process_*` and `nodejs_*`. The event loop lag is sampled four times a second, from the first scrape on.',
  );
}
