import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { labels, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { backupType } from '../backup/resource.ts';
import { ownKind } from '../own-kind.ts';
import { podMetricsType, takeSample } from './holdings.ts';
import { amountsOf } from './sample.ts';

test('a sample adds up the pods that run, what they use, the claims and the complete backups of each cluster', async () => {
  const kube = createMemoryKube();
  const own = { [labels.managedBy]: labels.managedByValue, [labels.engine]: 'toy', [labels.cluster]: 'a' };
  const put = (type: ResourceType, name: string, fields: object) =>
    kube.put(type, {
      apiVersion: '',
      kind: type.kind,
      metadata: { namespace: 'shop', name, labels: own },
      ...fields,
    });
  const spec = { containers: [{ resources: { requests: { cpu: '250m', memory: '1Gi' } } }, {}] };
  for (const phase of ['Running', 'Pending', 'Failed'])
    put(resourceTypes.pod, phase, { spec, status: { phase } });
  put(podMetricsType, 'Running', {
    containers: [{ usage: { cpu: '12500000n', memory: '2048Ki' } }, { usage: { cpu: '500u' } }],
  });
  put(resourceTypes.claim, 'a-0', { spec: { resources: { requests: { storage: '5G' } } } });
  const cluster = { kind: 'Toy', name: 'a' };
  put(backupType, 'done', {
    spec: { cluster },
    status: { sizeBytes: 700, completedAt: '2026-01-01T00:00:00Z' },
  });
  put(backupType, 'running', { spec: { cluster }, status: { sizeBytes: 50 } });

  const resource = ownKind({ kind: 'Toy', plural: 'toys', description: '', spec: z.object({}) });
  const { signal } = new AbortController();
  const { clusters, unmeasured } = await takeSample(kube, [{ name: 'toy', resource }], {
    everyMs: 1,
    signal,
  });
  const ofPods = { cpuAsked: 0.5, cpuUsed: 0.013, memoryAsked: 2 ** 31, memoryUsed: 2 ** 21 };
  assert.deepEqual(clusters, { 'toy/shop/a': amountsOf({ ...ofPods, storage: 5e9, backups: 700 }) });
  assert.equal(unmeasured, undefined);
});
