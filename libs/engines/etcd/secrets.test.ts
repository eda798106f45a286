import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { runReconcile } from '../../reconciler/reconcile.ts';
import { replay } from '../../reconciler/replay.ts';
import { everything } from '../../reconciler/scope.ts';
import { engine as etcd } from './index.ts';
import { etcdResourceType } from './resource.ts';

const engine = etcd as Engine;
const canary = 'canary-5f2d8c';
const annotations = { networks: '[{"name":"production-net"}]' };
const etcdEnv = [
  { name: 'STAGE', value: 'production' },
  { name: 'PASSWORD', value: canary },
];

test('a secret value that collides with other names changes no step or message, and no secret is recorded', async () => {
  const kube = createMemoryKube();
  kube.put(etcdResourceType, {
    apiVersion: 'etcd.database.coreos.com/v1beta2',
    kind: 'EtcdCluster',
    metadata: { namespace: 'default', name: 'production-db', creationTimestamp: new Date().toISOString() },
    spec: { size: 1, pod: { annotations, etcdEnv } },
  });
  const pass = () =>
    runReconcile({
      engine: engine,
      kube,
      scope: everything,
      now: Date.now,
      key: { engine: 'etcd', namespace: 'default', name: 'production-db' },
      digestKey: 'a key',
      id: 'pass',
      traceId: 't',
      worker: 'w',
      wokenBy: [],
      signal: new AbortController().signal,
    });
  const first = await pass();
  const pod = await kube.get(resourceTypes.pod, 'default', 'production-db-1');
  assert.equal(pod?.metadata.annotations?.['networks'], annotations.networks);
  const { containers } = pod['spec'] as { containers: { env: object[] }[] };
  assert.deepEqual(containers[0]?.env.slice(-2), etcdEnv);
  const made = first.steps.find(({ step }) => step === 'createPod');
  assert.equal(made?.why, 'pod production-db-1: seed 1 of 1');

  const second = await pass();
  assert.deepEqual(
    [second.plan?.reason, second.steps],
    ['Seeding', []],
    'the created objects match the spec',
  );
  for (const record of [first, second]) {
    assert.doesNotMatch(JSON.stringify(record), RegExp(canary));
    assert.deepEqual(replay(engine, record), { outcome: 'equal' });
  }
});
