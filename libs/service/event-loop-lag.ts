import { createHistogram } from 'node:perf_hooks';
import { Gauge, type Registry } from 'prom-client';

const everyMs = 250;

/**
 * Fills prom-client's `nodejs_eventloop_lag_*_seconds` from how late a slow timer fires. The timer starts with the first scrape, so a
 * process that is not scraped pays nothing. Each scrape reports the time since the one before.
 */
export function sampleEventLoopLag(registry: Registry): void {
  const lagNs = createHistogram();
  const statistics: Record<string, () => number> = {
    min: () => lagNs.min,
    max: () => lagNs.max,
    mean: () => lagNs.mean,
    stddev: () => lagNs.stddev,
    p50: () => lagNs.percentile(50),
    p90: () => lagNs.percentile(90),
    p99: () => lagNs.percentile(99),
  };
  let isSampling = false;
  const sample = (): void => {
    isSampling = true;
    const dueMs = performance.now() + everyMs;
    setTimeout(() => {
      lagNs.record(Math.max(1, Math.round((performance.now() - dueMs) * 1e6)));
      sample();
    }, everyMs).unref();
  };
  const all = Object.entries(statistics);
  for (const [index, [which, read]] of all.entries()) {
    const name = `nodejs_eventloop_lag_${which}_seconds`;
    registry.removeSingleMetric(name);
    new Gauge({
      name,
      help: `The ${which} of the event loop delays since the last scrape`,
      registers: [registry],
      collect() {
        if (!isSampling) sample();
        this.set(lagNs.count === 0 ? 0 : read() / 1e9);
        // Gauges are collected in the order of their registration.
        if (index === all.length - 1) lagNs.reset();
      },
    });
  }
}
