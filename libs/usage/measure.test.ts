import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { createMemoryKube } from '../kube/memory-kube.ts';
import { labels, type ResourceType, resourceTypes } from '../kube/object.ts';
import { backupType } from '../members/backup/backup-resource.ts';
import { ownKind } from '../members/spec/resource.ts';
import { podMetricsType, takeSample } from './measure.ts';
import { amountsOf, sum, usageSample } from './sample.ts';

/** `printed`: what `du` says in each pod. The first letter of an object's name is its cluster. */
function kubeOf(printed: Record<string, string> = {}) {
  const asked: string[] = [];
  const kube = createMemoryKube({
    async exec({ name, container }, command) {
      asked.push(`${name} ${container}: ${command.join(' ')}`);
      return { exitCode: 1, output: printed[name] ?? 'du: not found' };
    },
  });
  function put(type: ResourceType, name: string, fields: object): void {
    const own = {
      [labels.managedBy]: labels.managedByValue,
      [labels.engine]: 'toy',
      [labels.cluster]: name.charAt(0),
    };
    kube.put(type, {
      apiVersion: '',
      kind: type.kind,
      metadata: { namespace: 'shop', name, labels: own },
      ...fields,
    });
  }
  const resource = ownKind({ kind: 'Toy', plural: 'toys', description: '', spec: z.object({}) });
  const { signal } = new AbortController();
  const requests = { cpu: '250m', memory: '1Gi' };
  const usage = [{ usage: { cpu: '12500000n', memory: '2048Ki' } }, { usage: { cpu: '500u' } }];
  return {
    put,
    asked,
    pod(name: string, phase = 'Running') {
      const volumeMounts = [
        { name: 'other', mountPath: '/other' },
        { name: 'data', mountPath: '/data' },
      ];
      const spec = {
        ...(phase !== 'Pending' && { nodeName: 'node' }),
        containers: [{ name: 'beside' }, { name: 'toy', resources: { requests }, volumeMounts }],
        volumes: [{ name: 'other' }, { name: 'data', persistentVolumeClaim: { claimName: name } }],
      };
      put(resourceTypes.pod, name, { spec, status: { phase } });
    },
    metrics: (name: string) => put(podMetricsType, name, { containers: usage }),
    claim: (name: string) =>
      put(resourceTypes.claim, name, { spec: { resources: { requests: { storage: '5G' } } } }),
    sample: (mayExec = true) =>
      takeSample(kube, [{ name: 'toy', resource }], { everyMs: 60_000, mayExec, signal }),
  };
}

test("a sample sums each cluster's running pods, PVCs, their usage and complete backups", async () => {
  const { put, pod, metrics, claim, sample, asked } = kubeOf({
    'a-Running': "du: cannot read directory '/data/lost+found': Permission denied\n300\t/data\n",
  });
  for (const phase of ['Running', 'Pending', 'Failed']) pod(`a-${phase}`, phase);
  metrics('a-Running');
  claim('a-Running');
  const spec = { cluster: { kind: 'Toy', name: 'a' } };
  put(backupType, 'done', { spec, status: { sizeBytes: 700, completedAt: '2026-01-01T00:00:00Z' } });
  put(backupType, 'running', { spec, status: { sizeBytes: 50 } });

  const { clusters, lacks } = await sample();
  const ofPods = { cpuAsked: 0.5, cpuUsed: 0.013, memoryAsked: 2 ** 31, memoryUsed: 2 ** 21 };
  const stored = { storageAsked: 5e9, storageUsed: 300 * 1024, backups: 700 };
  assert.deepEqual([clusters, lacks], [{ 'toy/shop/a': amountsOf({ ...ofPods, ...stored }) }, {}]);
  assert.deepEqual(asked, ['a-Running toy: du -skx /data']);
});

test('it names the clusters with an unmeasured pod or PVC', async () => {
  const { pod, metrics, claim, sample } = kubeOf({ 'a-0': '1\t/data', 'b-0': '1\t/data' });
  for (const name of ['a-0', 'a-1', 'b-0', 'c-0']) pod(name);
  for (const name of ['a-0', 'b-0', 'c-0']) metrics(name);
  for (const name of ['a-0', 'b-0', 'c-0', 'd-0']) claim(name);
  assert.deepEqual((await sample()).lacks, {
    pods: { why: 'metrics-server has no data for pod shop/a-1', keys: ['toy/shop/a'] },
    claims: {
      why: 'PVC shop/c-0: du exited with 1, and printed no size',
      keys: ['toy/shop/c', 'toy/shop/d'],
    },
  });
});

test('without the exec permission it runs nothing in pods, and says so', async () => {
  const { pod, claim, sample, asked } = kubeOf();
  pod('a-0');
  claim('a-0');
  assert.match((await sample(false)).lacks.claims?.why ?? '', /worker\.exec/);
  assert.deepEqual(asked, []);
});

test('a sample of a version that had fewer measures still counts', () => {
  const { clusters, lacks } = usageSample.parse({ atMs: 0, everyMs: 1, clusters: { a: [1, 0, 0, 0, 5, 6] } });
  assert.deepEqual(
    sum(undefined, clusters['a'] ?? []),
    amountsOf({ cpuAsked: 1, storageAsked: 5, backups: 6 }),
  );
  assert.ok(lacks.claims);
});
