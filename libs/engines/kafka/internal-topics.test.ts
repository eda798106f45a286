import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Engine, scenarioWith, simulatedNode } from '../../sdk/testing/index.ts';
import type { InternalTopicFact } from './facts.ts';
import { engine as kafka } from './index.ts';
import { resizingMoves } from './reassignment.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

async function clusterOf(spec: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  /** `shown` replaces what the brokers report. */
  const topics: { actual?: InternalTopicFact[]; shown?: InternalTopicFact[] } = {};
  const engine = kafka.connectedTo((...at) => ({
    ...simulator.connect(...at),
    async look() {
      const fact = await simulator.connect(...at).look();
      const internal = fact.ofBrokers?.internal;
      if (internal) [topics.actual, internal.topics] = [internal.topics, topics.shown ?? internal.topics];
      return fact;
    },
  }));
  const scenario = scenarioWith(engine as Engine, node, kafkaSpec.parse(spec));
  await scenario.settle();
  async function copiesAfter(change: object): Promise<number | undefined> {
    scenario.edit(change);
    await scenario.settle();
    assert.deepEqual(simulator.violations, []);
    return topics.actual?.[0]?.fewestCopies;
  }
  return { ...scenario, topics, copiesAfter };
}

test('internal topics grow and shrink with the cluster, as far as spec.config lets them', async () => {
  const { copiesAfter } = await clusterOf({ members: 1 });
  assert.equal(await copiesAfter({ members: 3 }), 3);
  assert.equal(await copiesAfter({ members: 1 }), 1);
  assert.equal(await copiesAfter({ members: 3, config: { 'offsets.topic.replication.factor': 2 } }), 2);
});

test('in a cluster that has grown earlier, the replicas come first, and then the minimum ISR', async () => {
  const { topics, pass } = await clusterOf({ members: 3 });
  const name = '__transaction_state';
  async function stepsAt(copies: number, fewestInSync: number, minIsr: number): Promise<unknown[]> {
    topics.shown = [{ name, fewestCopies: copies, mostCopies: copies, fewestInSync, minIsr }];
    return (await pass()).steps.map(({ args }) => Object(args).factors ?? Object(args).configs);
  }
  assert.deepEqual(await stepsAt(1, 1, 1), [[[name, 3]]]);
  assert.deepEqual(await stepsAt(3, 1, 1), []);
  assert.deepEqual(await stepsAt(3, 3, 1), [{ [name]: { 'min.insync.replicas': '2' } }]);
  assert.deepEqual(await stepsAt(3, 3, 3), []);
});

test('a scale-in that another topic blocks takes no replica from an internal one', async () => {
  const { topics, edit, pass, node } = await clusterOf({ members: 3 });
  edit({ members: 1 });
  for (let count = 0; count < 10; count++, node.tick()) await pass();
  assert.match((await pass()).message, /have replication factor 3/);
  assert.equal(topics.actual?.[0]?.fewestCopies, 3);
});

test('growth spreads the coordinators, and removes no replica', () => {
  const topic = '__consumer_offsets';
  const partitions = [[1], [1], [1, 2, 3]].map((copies, index) => ({
    topic,
    index,
    leader: 1,
    copies,
    wanted: copies,
    inSync: copies,
  }));
  const moves = resizingMoves(partitions, new Map([[topic, 2]]), [1, 2, 3], {}, 'up');
  assert.deepEqual(
    moves.map(({ after }) => after.join()),
    ['1,2', '3,1'],
  );
});
