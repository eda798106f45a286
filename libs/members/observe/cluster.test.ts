import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { memberPvc } from '../objects/pvc.ts';
import { formatState, stateAnnotation } from '../state/stored.ts';
import { cluster, podOf, rules } from '../testing/rules.ts';
import { observe } from './cluster.ts';

const key = { engine: 'db', namespace: 'default', name: 'example' };

/** The facts of three members with PVCs, after an external change of their objects or of the resource. */
function observed(
  change: (object: KubeObject) => KubeObject,
  changeResource = (resource: KubeObject): KubeObject | undefined => resource,
) {
  const kube = createMemoryKube();
  const notes = formatState({ seeds: 3, lastNumber: 3, formed: true, version: '1.0.0' });
  const metadata = { namespace: 'default', name: 'example', annotations: { [stateAnnotation]: notes } };
  const type = resourceTypeOf(rules.resource);
  const { uid = '' } = kube.put(type, { apiVersion: 'x/v1', kind: type.kind, metadata }).metadata;
  const spec = { version: '1.0.0', claim: {} };
  const own = { ...cluster, uid };
  for (const number of [1, 2, 3]) {
    const claim = memberPvc(rules, own, rules.template({ ...spec, pod: {} }), number);
    assert.ok(claim);
    kube.put(resourceTypes.pod, change(podOf(number, spec, own)));
    kube.put(resourceTypes.claim, change(claim));
  }
  const resource = changeResource({ apiVersion: 'x/v1', kind: type.kind, metadata: { ...metadata, uid } });
  const questions = { ask: async () => 'an answer', isAnswer: () => true };
  return observe(rules, questions, { key, kube, resource, signal: new AbortController().signal });
}

/** Changes a label of all objects that `which` selects. */
const relabelled =
  (label: string, which: (object: KubeObject) => boolean) =>
  (object: KubeObject): KubeObject => {
    const { metadata } = object;
    if (!which(object)) return object;
    return { ...object, metadata: { ...metadata, labels: { ...metadata.labels, [label]: 'another' } } };
  };

test('pods and PVCs with changed labels are found by name and owner', async () => {
  const isPod = ({ kind, metadata }: KubeObject) => kind === 'Pod' && metadata.name === 'example-2';
  const isPvc = ({ kind, metadata }: KubeObject) => kind !== 'Pod' && metadata.name === 'example-2';
  for (const label of [labels.managedBy, labels.cluster, labels.engine]) {
    for (const which of [isPod, isPvc, () => true]) {
      const { pods, claims } = await observed(relabelled(label, which));
      assert.ok(pods.ok && claims.ok);
      const found = [...pods.value, ...claims.value].map(({ name, labelled }) => `${name} ${labelled}`);
      const expected = ['Pod', 'PersistentVolumeClaim'].flatMap((kind) =>
        [1, 2, 3].map((number) => {
          const name = `example-${number}`;
          return `${name} ${!which({ apiVersion: 'v1', kind, metadata: { name } })}`;
        }),
      );
      assert.deepEqual(found.sort(), expected.sort(), label);
    }
  }
});

test("before the bootstrap, pods of the API's original operator are detected, and Quorate's are not mistaken for them", async () => {
  const kube = createMemoryKube();
  const former = { db_cluster: 'example' };
  const both = { ...former, [labels.managedBy]: labels.managedByValue };
  for (const [name, given] of Object.entries({ theirs: former, ours: both }))
    kube.put(resourceTypes.pod, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default', labels: given },
    });
  const questions = { ask: async () => 'an answer', isAnswer: () => true };
  const resource = {
    apiVersion: 'x/v1',
    kind: 'Database',
    metadata: { name: 'example', namespace: 'default' },
  };
  const asked = { ...rules, formerLabels: () => former };
  const { signal } = new AbortController();
  const { formerPods } = await observe(asked, questions, { key, kube, resource, signal });
  assert.deepEqual(formerPods, { ok: true, value: ['theirs'] });
});

test("an unrelated pod with a member's name is not adopted", async () => {
  const { pods } = await observed((object) => {
    const { kind, metadata } = object;
    const isForeign = kind === 'Pod' && metadata.name === 'example-2';
    return isForeign ? { ...object, metadata: { ...metadata, labels: {}, ownerReferences: [] } } : object;
  });
  const names = pods.ok ? pods.value.map(({ name }) => name) : [];
  assert.deepEqual(names, ['example-1', 'example-3']);
});

test('the members of a deleted cluster are not queried', async () => {
  const running = (object: KubeObject): KubeObject =>
    object.kind === 'Pod' ? { ...object, status: { phase: 'Running', podIP: '10.0.0.1' } } : object;
  const terminating = (resource: KubeObject): KubeObject => ({
    ...resource,
    metadata: { ...resource.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' },
  });
  assert.equal(Object.keys((await observed(running)).members).length, 3);
  for (const deletion of [terminating, () => undefined]) {
    const { members, pods } = await observed(running, deletion);
    assert.deepEqual(members, {});
    assert.equal(pods.ok && pods.value.length, 3);
  }
});
