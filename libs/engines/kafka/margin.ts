import type { Margin } from '../../engine/contract.ts';
import { marginOf } from '../../members/serving.ts';
import { kafkaRules } from './rules.ts';
import type { KafkaFacts } from './said.ts';

/** Of the group that has the fewest members to spare: neither controllers nor brokers stand in for the others. Pure. */
export function margin(facts: KafkaFacts): Margin | undefined {
  const { pods } = facts;
  if (!pods.ok) return undefined;
  const margins = [...Map.groupBy(pods.value, ({ group }) => group).values()].flatMap(
    (value) => marginOf(kafkaRules, { ...facts, pods: { ok: true, value } }) ?? [],
  );
  return margins.sort((a, b) => a.serving - a.needed - (b.serving - b.needed))[0];
}
