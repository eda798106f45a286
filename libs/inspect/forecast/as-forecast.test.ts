import assert from 'node:assert/strict';
import { test } from 'node:test';
import { etcdResourceType as type } from '../../engines/etcd/resource.ts';
import { clusterOf } from '../../engines/etcd/testing/cluster.ts';
import { isError } from '../../errors/catalogue.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { applyIfUnchanged } from './as-forecast.ts';
import { forecastEdit } from './forecast.ts';

/** A forecast edit from three members to five, and its cluster. */
async function shownEdit() {
  const { key, node, engine, observe } = await clusterOf();
  const { kube, nowMs: now } = node;
  const { resource } = await observe();
  assert.ok(resource);
  const dryKube = createMemoryKube();
  dryKube.put(type, resource);
  const found: { onLook?: () => void } = {};
  const looked: Engine['observe'] = (context) => {
    found.onLook?.();
    return engine.observe(context);
  };
  // Like a manifest that was exported from the API and edited.
  const object = { ...resource, spec: { ...(resource['spec'] as object), size: 5 }, status: { size: 3 } };
  const manifest = { engine: { ...engine, observe: looked } as Engine, key, object };
  const { signal } = new AbortController();
  const looking = { kube, dryKube, now, signal, maxCpuSeconds: Infinity };
  const shown = await forecastEdit(looking, manifest);
  const before = kube.writes.length;
  return {
    found,
    node,
    written: () => kube.writes.slice(before),
    apply: () => applyIfUnchanged(kube, () => forecastEdit(looking, manifest), manifest, shown),
    /** An unrelated write to the resource. */
    touch: () => kube.patchStatus(type, key.namespace, key.name, { status: { phase: 'Running' } }),
    present: () => kube.get(type, key.namespace, key.name),
  };
}

test('a forecast edit is applied like kubectl apply, also after a status update', async () => {
  const { found, written, apply, touch, present } = await shownEdit();
  let looks = 0;
  found.onLook = () => {
    if (looks++ === 0) void touch();
  };
  await apply();
  assert.deepEqual([looks, written()], [2, ['patch EtcdCluster example', 'patch EtcdCluster example']]);
  const { metadata, spec } = (await present()) ?? assert.fail();
  assert.deepEqual(spec, { size: 5, version: '3.4.23' });
  assert.equal(
    metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'],
    '{"apiVersion":"etcd.database.coreos.com/v1beta2","kind":"EtcdCluster","metadata":{"annotations":{},"name":"example","namespace":"default"},"spec":{"size":5,"version":"3.4.23"}}\n',
  );
});

test('nothing is applied if the forecast has changed', async () => {
  const { node, written, apply } = await shownEdit();
  for (const process of node.running()) if (process.name === 'example-3') process.hiddenTicks = 1;
  await assert.rejects(apply(), (error) => isError(error, 'PLAN_OUTDATED'));
  assert.deepEqual(written(), []);
});
