import { faultToleranceOf } from '../../members/facts/serving.ts';
import type { FaultTolerance } from '../../reconciler/contract.ts';
import type { KafkaFacts } from './facts.ts';
import { kafkaRules } from './rules.ts';

/** The fault tolerance of the weaker group. Controllers and brokers cannot substitute for each other. */
export function margin(facts: KafkaFacts): FaultTolerance | undefined {
  const { pods } = facts;
  if (!pods.ok) return undefined;
  const margins = [...Map.groupBy(pods.value, ({ group }) => group).values()].flatMap(
    (value) => faultToleranceOf(kafkaRules, { ...facts, pods: { ok: true, value } }) ?? [],
  );
  return margins.sort((a, b) => a.serving - a.needed - (b.serving - b.needed))[0];
}
