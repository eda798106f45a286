import type { MetricsSource } from '../../sdk/plan.ts';

export const metrics: MetricsSource = { port: 7000 };

/** For zoo.cfg. */
export const metricsSettings = [
  'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
  `metricsProvider.httpPort=${metrics.port}`,
];
