import assert from 'node:assert/strict';
import type { Engine, Plan } from '../../reconciler/contract.ts';
import { decide, type Given } from '../../reconciler/decide.ts';
import { differencesOf } from '../../reconciler/difference.ts';
import { redact } from '../../reconciler/secrets.ts';

/**
 * A plan depends on its facts alone: not on the order in which they were read, nor on the secrets that a record hides.
 */
export function assertFactsDecide(engine: Engine, given: Given, plan: Plan): void {
  assert.deepEqual(decide(engine, { ...given, facts: reversed(given.facts) }).plan, plan);
  const [hidden, recorded] = redact(JSON.parse(JSON.stringify([given, plan])) as [Given, Plan], 'a key');
  assert.deepEqual(differencesOf(recorded, decide(engine, hidden).plan), []);
  assert.deepEqual(engine.look?.answers(hidden.facts), engine.look?.answers(given.facts));
}

/** The same facts with every table and every list of things the other way round. */
function reversed<Value>(value: Value): Value {
  if (Array.isArray(value)) {
    const isList = value.every((each) => typeof each === 'object' && !Array.isArray(each));
    return (isList ? value.map(reversed).reverse() : value) as Value;
  }
  if (typeof value !== 'object' || value === null) return value;
  // These have the order in which they are stored.
  const fields = Object.entries(value).map(([field, inner]) => [
    field,
    ['rollout', 'env', 'replacement', 'spec'].includes(field) ? inner : reversed(inner),
  ]);
  return Object.fromEntries(fields.reverse()) as Value;
}
