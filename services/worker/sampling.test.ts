import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Registry } from 'prom-client';
import { kafkaResource } from '../../libs/engines/kafka/resource.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import type { Sampling } from '../../libs/reconciler/sampling.ts';
import type { Log } from '../../libs/service/log.ts';
import { sampledMetrics, takeRound } from './sampling.ts';

const sampling: Sampling = {
  gauges: [{ name: 'backlog', help: 'A backlog', labels: ['group'] }],
  async read({ key }) {
    if (key.name === 'broken') throw new Error('no answer');
    return [{ gauge: 'backlog', labels: { group: 'a "b"\n' }, value: 7 }];
  },
};

const engines = [{ name: 'kafka', resource: kafkaResource, sampling }];

test('a round is exported until it is overdue, and a cluster that fails hides no other', async () => {
  const kube = createMemoryKube();
  for (const name of ['broken', 'orders'])
    kube.put(resourceTypeOf(kafkaResource), {
      apiVersion: 'quorate.io/v1alpha1',
      kind: 'Kafka',
      metadata: { namespace: 'shop', name },
    });
  let nowMs = 0;
  const registry = new Registry();
  const samples = sampledMetrics(registry, engines, () => nowMs);
  const scrape = async () =>
    (await registry.metrics()).split('\n').filter((line) => line.startsWith('backlog'));
  const log = { debug: () => undefined } as unknown as Log;
  const clusters = await takeRound(kube, engines, log, new AbortController().signal);
  samples.rounds.set('local', { clusters, untilMs: 1000 });
  assert.equal(samples.isScraped(), false);
  assert.deepEqual(await scrape(), [
    String.raw`backlog{group="a \"b\"\n",kube="local",cluster_namespace="shop",engine="kafka",cluster="orders"} 7`,
  ]);
  assert.equal(samples.isScraped(), true);
  nowMs = 1000;
  assert.deepEqual(await scrape(), []);
});
