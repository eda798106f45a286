import type { ObserveContext } from './contract.ts';

/**
 * Metrics that Quorate reads from a database itself, because no member exports them. They change all the time, so they are no facts:
 * services/worker/sampling.ts reads them apart from the reconciles, and no plan or status depends on them.
 */

export interface SampledGauge {
  name: string;
  help: string;
  /** In addition to those that name the cluster. */
  labels: string[];
}

export interface GaugeValue {
  /** The name of a gauge. */
  gauge: string;
  labels: Record<string, string>;
  value: number;
}

export interface Sampling {
  gauges: SampledGauge[];
  /** It must bound the number of values, whatever the database's users create. */
  read(context: ObserveContext): Promise<GaugeValue[]>;
}
