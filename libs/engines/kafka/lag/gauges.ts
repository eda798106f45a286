import type { GaugeValue, SampledGauge } from '../../../sdk/internal/plan.ts';

/** Turns offsets into the metrics of consumer lag. Pure. */

/** For each cluster. Any client may create groups, so Prometheus must not get a series for each. */
export const maxSeries = 500;

export const lagGauge: SampledGauge = {
  name: 'quorate_kafka_consumer_lag',
  help: `Offsets between a consumer group's commits and the end of a topic, summed over its partitions. Only the ${maxSeries} largest values of each cluster are exported`,
  labels: ['group', 'topic'],
};

export const completeGauge: SampledGauge = {
  name: 'quorate_kafka_consumer_lag_complete',
  help: '1 if quorate_kafka_consumer_lag has all the lag of a cluster. 0 if a broker did not answer, or a limit was reached',
  labels: [],
};

export interface Commit {
  group: string;
  topic: string;
  index: number;
  offset: bigint;
}

export interface Offsets {
  commits: Commit[];
  /** The high watermarks, by `nameOf` the partition. */
  ends: Map<string, bigint>;
  /** No commit was left unread. */
  isComplete: boolean;
}

export function lagValues({ commits, ends, isComplete }: Offsets): GaugeValue[] {
  const series = new Map<string, GaugeValue>();
  let lacksEnd = false;
  for (const { group, topic, index, offset } of commits) {
    const end = ends.get(`${topic}-${index}`);
    if (end === undefined) {
      lacksEnd = true;
      continue;
    }
    // A topic's name has no space.
    const key = `${topic} ${group}`;
    const sum = series.get(key) ?? { gauge: lagGauge.name, labels: { group, topic }, value: 0 };
    // A client may commit any offset.
    sum.value += Math.max(0, Number(end - offset));
    series.set(key, sum);
  }
  const largestFirst = [...series.values()].sort((a, b) => b.value - a.value);
  const omitsLag = (largestFirst[maxSeries]?.value ?? 0) > 0;
  return [
    ...largestFirst.slice(0, maxSeries),
    { gauge: completeGauge.name, labels: {}, value: Number(isComplete && !lacksEnd && !omitsLag) },
  ];
}
