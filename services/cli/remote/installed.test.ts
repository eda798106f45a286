import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../../libs/kube/memory-kube.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { findInstalled } from './installed.ts';

test("a pod with Quorate's label in another namespace is not taken for Quorate, unless the CRDs are of a release there", async () => {
  const kube = createMemoryKube();
  const put = (namespace: string) =>
    kube.put(resourceTypes.pod, {
      apiVersion: 'v1',
      kind: 'Pod',
      status: { phase: 'Running' },
      metadata: { namespace, name: 'operator', labels: { 'app.kubernetes.io/name': 'quorate' } },
      spec: { containers: [{ name: 'operator', env: [{ name: 'REDIS_URL', value: namespace }] }] },
    });
  const found = async () => (await findInstalled(kube))?.settings['REDIS_URL'];
  put('a-tenant');
  assert.equal(await found(), undefined);
  put('quorate');
  assert.equal(await found(), 'quorate');
  put('operators');
  kube.put(resourceTypes.customResourceDefinition, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: 'etcdclusters.etcd.database.coreos.com',
      annotations: { 'meta.helm.sh/release-namespace': 'operators' },
    },
  });
  assert.equal(await found(), 'operators');
});

test('a ready worker is preferred, because one on a lost node still counts as running', async () => {
  const kube = createMemoryKube();
  for (const [name, status] of Object.entries({ lost: 'False', ready: 'True' }))
    kube.put(resourceTypes.pod, {
      apiVersion: 'v1',
      kind: 'Pod',
      status: { phase: 'Running', conditions: [{ type: 'Ready', status }] },
      metadata: { namespace: 'quorate', name, labels: { 'app.kubernetes.io/name': 'quorate' } },
      spec: { containers: [{ name: 'worker', env: [{ name: 'REDIS_URL', value: name }] }] },
    });
  assert.equal((await findInstalled(kube))?.settings['REDIS_URL'], 'ready');
});
