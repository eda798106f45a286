import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';
import { backupType } from '../../members/backup/backup-resource.ts';
import { cluster, podOf, rules } from '../../members/testing/rules.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { runReconcile } from '../../reconciler/reconcile.ts';
import { everything } from '../../reconciler/scope.ts';
import { backupEngine } from './engine.ts';

/** A Backup whose pod does not run as it should says why. */

const { namespace, name } = cluster;
const { resource } = rules;

function backupTo(to: object) {
  const kube = createMemoryKube({ now: Date.now });
  kube.put(resourceTypeOf(resource), {
    apiVersion: 'x/v1',
    kind: resource.kind,
    metadata: cluster,
    spec: {},
  });
  kube.put(resourceTypes.pod, { ...podOf(1), status: { conditions: [{ type: 'Ready', status: 'True' }] } });
  const spec = { cluster: { kind: resource.kind, name }, to, allowUnencryptedBackups: true };
  kube.put(backupType, { apiVersion: 'x/v1', kind: 'Backup', metadata: { namespace, name: 'daily' }, spec });
  const engine = backupEngine([
    { name: rules.name, resource, copying: { smallest: {} } } as unknown as Engine,
  ]) as Engine;
  const names = { id: 'pass', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
  const given = {
    engine,
    kube,
    key: { engine: 'backup', namespace, name: 'daily' },
    scope: everything,
    ...names,
  };
  return {
    kube,
    pod: () => kube.kept(resourceTypes.pod).at(-1) ?? assert.fail(),
    pass: async () =>
      (await runReconcile({ ...given, now: () => Date.now(), signal: new AbortController().signal })).plan ??
      assert.fail(),
  };
}

const pvc = { claim: { name: 'backups' } };

test('a pod that a quota rejects is retried for over two hours, and the status has the reason', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: 0 });
  const { kube, pass } = backupTo(pvc);
  kube.create = () => Promise.reject(new QuorateError('KUBE_QUOTA_EXCEEDED', 'exceeded quota: pods'));
  let plan = await pass();
  for (; plan.reason !== 'Failed'; plan = await pass()) {
    if (plan.reason !== 'Retrying') continue;
    assert.match(plan.message, /exceeded quota: pods/);
    t.mock.timers.tick(plan.requeueAfterMs ?? 0);
  }
  assert.match(plan.message, /exceeded quota: pods/);
  assert.ok(Date.now() > 2 * 3_600_000);
});

test('a backoff ends when the cluster becomes Ready, except the last one', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: 0 });
  const { kube, pass, pod } = backupTo(pvc);
  const reasonWhenReadyIs = async (status: string) => {
    t.mock.timers.tick(1000);
    const conditions = [{ type: 'Ready', status, lastTransitionTime: new Date().toISOString() }];
    (kube.kept(resourceTypeOf(resource))[0] ?? assert.fail())['status'] = { conditions };
    return (await pass()).reason;
  };
  await pass();
  for (const attempt of [1, 2, 3, 4, 5]) {
    assert.equal(pod().metadata.name, `daily-backup-${attempt}`);
    const terminated = { exitCode: 1, finishedAt: new Date().toISOString() };
    pod()['status'] = { phase: 'Failed', containerStatuses: [{ name: 'backup', state: { terminated } }] };
    const { reason, requeueAfterMs } = await pass();
    assert.deepEqual([reason, requeueAfterMs], ['Retrying', attempt < 5 ? 10_000 : 6_250_000]);
    assert.equal(await reasonWhenReadyIs('False'), 'Retrying');
    assert.equal(await reasonWhenReadyIs('True'), attempt < 5 ? 'Beginning' : 'Retrying');
  }
});

test('a missing Secret is named at once', async () => {
  const { pass } = backupTo({ s3: { bucket: 'backups', secret: 'keys' } });
  await pass();
  assert.equal((await pass()).message, 'there is no Secret keys in namespace default');
});

test('a sidecar that runs on does not keep the Backup running', async () => {
  const { pass, pod } = backupTo(pvc);
  await pass();
  const message = JSON.stringify({ sizeBytes: 1, version: '1', from: 'example-1', deleted: [] });
  const own = { name: 'backup', state: { terminated: { exitCode: 0, message } } };
  pod()['status'] = {
    phase: 'Running',
    containerStatuses: [{ name: 'a-mesh', state: { running: {} } }, own],
  };
  assert.equal((await pass()).reason, 'Complete');
});

test('dollar signs reach the pod as typed', async () => {
  const to = { claim: { name: 'backups', prefix: 'a$$b/$(HOME)' } };
  const { pass, pod } = backupTo(to);
  await pass();
  const [{ env }] = (pod()['spec'] as { containers: [{ env: [{ value: string }] }] }).containers;
  // As the kubelet expands it.
  const expanded = env[0].value.replace(/\$\$|\$\(HOME\)/g, (match) => (match === '$$' ? '$' : '/root'));
  assert.deepEqual(JSON.parse(expanded).to, to);
});

test('a pod that does not start with an edit of spec.pod is replaced after the revert', async () => {
  const { kube, pass, pod } = backupTo(pvc);
  const edit = (spec: object) => kube.patch(resourceTypeOf(resource), namespace, name, { spec });
  await edit({ pod: { volumes: [{ name: 'extra', secret: { secretName: 'missing' } }] } });
  await pass();
  assert.equal((await pass()).reason, 'PodWaiting');
  await edit({ pod: null });
  assert.equal((await pass()).reason, 'Beginning');
  assert.doesNotMatch(JSON.stringify(pod()), /missing/);
});
