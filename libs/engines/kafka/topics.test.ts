import assert from 'node:assert/strict';
import { test } from 'node:test';
import { kafkaSpec } from './resource.ts';
import { topicCauses, topicsAfter, topicsChange } from './topics.ts';

const topicsOf = (...given: object[]) => kafkaSpec.parse({ topics: given }).topics ?? [];

test('topics are created, expanded and reconfigured until they match the spec', () => {
  const asked = topicsOf(
    { name: 'orders', partitions: 3, config: { 'retention.ms': 1000 } },
    { name: 'mail' },
  );
  const first = topicsChange(asked, { orders: { partitions: 1, config: { 'retention.ms': '5' } } });
  assert.ok(first);
  assert.deepEqual(first.grown, { orders: 3 });
  assert.deepEqual(first.configs, { orders: { 'retention.ms': '1000' } });
  assert.deepEqual(
    first.created.map(({ name }) => name),
    ['mail'],
  );
  const after = topicsAfter({ orders: { partitions: 1, config: {} } }, first);
  assert.equal(topicsChange(asked, after), undefined);
});

test('a topic may have the name of an Object property', () => {
  const asked = topicsOf({ name: 'constructor', config: { 'retention.ms': 1 } });
  const change = topicsChange(asked, {}) ?? assert.fail();
  assert.deepEqual(change.created, asked);
  assert.equal(topicsChange(asked, topicsAfter({}, change)), undefined);
});

test('values that Kafka normalizes compare as equal', () => {
  const config = { 'min.cleanable.dirty.ratio': 1, 'cleanup.policy': 'compact, delete', preallocate: true };
  const reported = {
    'min.cleanable.dirty.ratio': '1.0',
    'cleanup.policy': 'compact,delete',
    preallocate: 'true',
  };
  assert.equal(
    topicsChange(topicsOf({ name: 'a', config }), { a: { partitions: 1, config: reported } }),
    undefined,
  );
});

test('a lower partition count is reported and not applied', () => {
  const asked = topicsOf({ name: 'orders', partitions: 2 });
  const present = { orders: { partitions: 5, config: {} } };
  assert.equal(topicsChange(asked, present), undefined);
  const [cause] = topicCauses(asked, { ok: true, value: present });
  assert.match(cause?.problem ?? '', /has 5 partitions and the spec has 2/);
});

test('rejects impossible topics', () => {
  const refusal = (...given: object[]) =>
    kafkaSpec.safeParse({ topics: given }).error?.issues.map(({ message }) => message);
  assert.equal(refusal({ name: 'orders', copies: 3 }), undefined);
  assert.deepEqual(refusal({ name: 'orders', copies: 4 }), ['replication factor 4 exceeds the 3 members']);
  assert.deepEqual(refusal({ name: 'a' }, { name: 'a' }), ['a is listed twice']);
  assert.equal(refusal({ name: '__consumer_offsets' })?.length, 1);
});
