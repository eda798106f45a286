import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../../../kube/object.ts';
import { type SimulatedCluster, simulated } from '../../testing/simulated.ts';
import { scenarioOf } from '../testing/scenario.ts';

const modes = [
  ['redis', 6],
  ['redis with one shard', 3],
] as const;

const namesOf = ({ pods }: SimulatedCluster): string[] => pods().map(({ metadata }) => metadata.name);

async function lose(cluster: SimulatedCluster, names: string[]): Promise<void> {
  for (const { name, uid = '' } of cluster.pods().map(({ metadata }) => metadata))
    if (names.includes(name)) await cluster.node.kube.delete(resourceTypes.pod, 'default', name, { uid });
  await cluster.until('they are gone', () => namesOf(cluster).every((name) => !names.includes(name)));
}

for (const [mode, count] of modes)
  describe(`${mode}, without persistence`, () => {
    async function cache(): Promise<SimulatedCluster> {
      const cluster = simulated(mode, { persistence: false });
      await cluster.settle();
      return cluster;
    }

    test('it has no PVCs, and is never reported as durable', async () => {
      const cluster = await cache();
      const { status } = await cluster.settle();
      assert.deepEqual(cluster.node.kube.kept(resourceTypes.claim), []);
      const durable = status?.conditions.find(({ type }) => type === 'Durable');
      assert.deepEqual([durable?.status, durable?.reason], ['False', 'NoVolumes']);
    });

    for (let lost = 1; lost <= count; lost++)
      for (const end of ['first', 'last'])
        test(`it returns to full strength after the loss of its ${end} ${lost} pods, under new names`, async () => {
          const cluster = await cache();
          const names = end === 'first' ? namesOf(cluster).slice(0, lost) : namesOf(cluster).slice(-lost);
          await lose(cluster, names);
          await cluster.settle();
          assert.equal(namesOf(cluster).filter((name) => !names.includes(name)).length, count);
        });

    test('a bad edit of the pods reaches one member, and a good one all', async () => {
      const cluster = await cache();
      const { simulator, pods } = cluster;
      const has = (value: string) => pods().filter((pod) => JSON.stringify(pod).includes(value));
      const { start } = simulator;
      simulator.start = (process) =>
        has('fatal-value').some(({ metadata }) => metadata.name === process.name)
          ? 'bad variable'
          : start(process);
      cluster.edit({ pod: { env: [{ name: 'TUNING', value: 'fatal-value' }] } });
      await cluster.until('it is rolled back', ({ reason, blocked }) => {
        assert.ok(has('fatal-value').length <= 1);
        return reason === 'PodSpecRefused' && blocked !== undefined;
      });
      assert.deepEqual([has('fatal-value').length, pods().length], [0, count]);
      cluster.edit({ pod: { env: [{ name: 'TUNING', value: 'good-value' }] } });
      await cluster.settle();
      assert.equal(has('good-value').length, count);
      assert.deepEqual(Object(simulator).violations(), []);
    });

    for (const persistence of [true, false])
      test(`a change from persistence: ${persistence} is refused, and touches nothing`, async () => {
        const cluster = simulated(mode, { persistence });
        await cluster.settle();
        cluster.edit({ persistence: !persistence });
        const { reason, steps } = await cluster.pass();
        assert.deepEqual([reason, steps], ['PersistenceRefused', []]);
        cluster.edit({ persistence });
        assert.equal((await cluster.pass()).reason, 'Healthy');
      });
  });

test('one shard: a primary that restarts empty is not promoted over a replica with keys, even if another replica is lost', async () => {
  const { node, live, settle, isWhole } = await scenarioOf({ shards: 1, replicas: 2, persistence: false });
  await live(10);
  const writesOf = (name: string): number[] =>
    Object(node.running().find((each) => each.name === name)?.disk['data']).writes;
  const before = [...writesOf('example-2')];
  assert.ok(before.length > 0);
  node.kill('example-1');
  node.kill('example-3');
  await live(10);
  await settle();
  assert.ok(isWhole(2));
  for (const { name } of node.running()) assert.deepEqual(writesOf(name).slice(0, before.length), before);
});
