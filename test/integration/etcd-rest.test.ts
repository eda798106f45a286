import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engine } from '../../libs/engines/etcd/index.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { labelsOf } from '../../libs/reconciler/contract.ts';
import { runReconcile } from '../../libs/reconciler/reconcile.ts';
import { startEtcdProcesses } from '../support/etcd.ts';
import { sumOf } from '../support/metrics.ts';

/** The numbers of docs/concepts/reconciliation.md. */
const kubeRequests = 6;
const callsToEachMember = 3;

test('an idle etcd reconcile and a health poll make no more requests than docs/concepts/reconciliation.md says', async (t) => {
  const processes = await startEtcdProcesses({ count: 1 });
  t.after(() => processes.stop());
  const [endpoint = ''] = processes.endpoints();
  const [podIP] = endpoint.split(':');
  const callCount = async () => {
    const text = await (await fetch(`http://${endpoint}/metrics`)).text();
    return sumOf(text, 'grpc_server_started_total');
  };

  const key = { engine: engine.name, namespace: 'default', name: 'example' };
  const { namespace, name } = key;
  const memory = createMemoryKube();
  const type = resourceTypeOf(engine.resource);
  // For a paused cluster, everything is read and nothing is written.
  memory.put(type, {
    apiVersion: `${type.group}/${type.version}`,
    kind: type.kind,
    // As its first reconcile leaves it.
    metadata: { namespace, name, annotations: { 'quorate.io/accepted-spec': '{"paused":true,"size":1}' } },
    spec: { size: 1, paused: true },
  });
  memory.put(resourceTypes.pod, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace, name: `${name}-1`, labels: labelsOf(key) },
    status: { podIP, phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const requests: string[] = [];
  const kube = new Proxy<Kube>(memory, {
    get(target, verb, receiver) {
      const value = Reflect.get(target, verb, receiver);
      if (typeof value !== 'function') return value;
      return (...args: [typeof type, ...unknown[]]) => {
        requests.push(`${String(verb)} ${args[0].plural}`);
        return value.apply(target, args);
      };
    },
  });

  const before = await callCount();
  const { signal } = new AbortController();
  const decision = await runReconcile({
    engine,
    kube,
    key,
    scope: { annotatedOnly: false },
    wokenBy: [],
    id: 'a pass',
    traceId: 'a trace',
    worker: 'test',
    digestKey: 'a key',
    now: Date.now,
    signal,
  });
  assert.deepEqual([decision.error, decision.steps], [undefined, []]);
  assert.equal(requests.length, kubeRequests, requests.join(', '));
  const afterReconcile = await callCount();
  assert.equal(afterReconcile - before, callsToEachMember);
  await engine.look?.ask(endpoint, signal);
  assert.equal((await callCount()) - afterReconcile, callsToEachMember);
});
