import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import type { Engine } from '../../engine/contract.ts';
import { runPass } from '../../engine/pass.ts';
import { replay } from '../../engine/replay.ts';
import { everything } from '../../engine/scope.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import type { ObjectMeta } from '../../kube/object.ts';
import { ownKind } from '../own-kind.ts';
import { podSpec } from '../pod-spec.ts';
import { preset, storage } from '../spec.ts';
import { withPresets } from './engine.ts';
import { presetType } from './resource.ts';

const schema = z.object({
  members: z.number().int().max(9).default(3),
  storage: storage.default({ size: '10Gi' }),
  pod: podSpec().optional(),
  preset,
});
const resource = ownKind({ kind: 'Toy', plural: 'toys', description: '', spec: schema });
const type = resourceTypeOf(resource);
const engine = withPresets({
  ...{ name: 'toy', version: 1, resource, owned: [], steps: {}, observe: async () => ({}) },
  plan: () => ({ reason: 'Healthy', message: '', steps: [], status: undefined }),
} satisfies Engine);

const small = { values: { members: 1, storage: { size: '1Gi' } }, limits: { members: { max: 4 } } };

/** A cluster with the defaults that an API server gives it. Every pass is replayed, too. */
function clusterWith(spec: object, metadata: Partial<ObjectMeta> = {}) {
  const kube = createMemoryKube();
  const key = { engine: 'toy', namespace: 'team', name: 'shop' };
  const apiVersion = 'quorate.io/v1alpha1';
  const named = (name: string) => ({ namespace: 'team', name });
  const given = schema.parse({ preset: 'small', ...spec });
  kube.put(type, { apiVersion, kind: 'Toy', metadata: { ...named('shop'), ...metadata }, spec: given });
  return {
    kube,
    offer: (name: string, said: object) =>
      kube.put(presetType, {
        apiVersion,
        kind: 'Preset',
        metadata: named(name),
        spec: { kind: 'Toy', ...said },
      }),
    edit: (patch: object) => kube.patch(type, 'team', 'shop', { spec: patch }),
    spec: () => kube.kept(type)[0]?.['spec'] as z.infer<typeof schema>,
    async pass() {
      const decision = await runPass({
        ...{ engine, kube, key, scope: everything, wokenBy: [], id: '', traceId: '', worker: '' },
        ...{ digestKey: 'a key', now: () => 0, signal: new AbortController().signal },
      });
      assert.equal(decision.error, undefined);
      assert.deepEqual(replay(engine, decision), { outcome: 'equal' });
      assert.doesNotMatch(JSON.stringify([decision, kube.kept(type)[0]?.metadata]), /planted/);
      return `${decision.plan?.reason}: ${decision.plan?.message}`;
    },
  };
}

test('a cluster takes the values once, and nothing that happens to the preset reaches it', async () => {
  const { kube, offer, spec, pass } = clusterWith({ storage: { size: '2Gi' } });
  assert.match(await pass(), /^PresetRefused: preset small is not in namespace team/);
  const pod = { env: [{ name: 'KEY', value: 'planted' }] };
  offer('small', { ...small, values: { ...small.values, pod } });
  assert.match(await pass(), /^TakingPreset/);
  assert.deepEqual(spec(), { preset: 'small', members: 1, storage: { size: '2Gi' }, pod });

  const edited = offer('small', { values: { members: 7 }, limits: { members: { min: 7 } } });
  assert.match(await pass(), /^Healthy/);
  kube.remove(presetType, edited);
  assert.match(await pass(), /^Healthy/);
  assert.equal(kube.writes.length, 1);
});

test('a default stays where an apply has written it', async () => {
  const lastApplied = { 'kubectl.kubernetes.io/last-applied-configuration': '{"spec":{"members":3}}' };
  const managed = (operation: string) => [{ operation, fieldsV1: { 'f:spec': { 'f:members': {} } } }];
  for (const [metadata, members] of [
    [{ annotations: lastApplied }, 3],
    [{ managedFields: managed('Apply') }, 3],
    [{ managedFields: managed('Update') }, 1],
  ] as const) {
    const { offer, spec, pass } = clusterWith({}, metadata);
    offer('small', small);
    await pass();
    assert.deepEqual([spec().members, spec().storage.size], [members, '1Gi']);
  }
});

test('an edit beyond a limit waits until that is wider, and takes no other values then', async () => {
  const { offer, edit, spec, pass } = clusterWith({});
  offer('small', small);
  await pass();
  await edit({ members: 5 });
  assert.match(await pass(), /^PresetRefused: with preset small, spec.members must be at most 4$/);
  offer('small', { values: { storage: { size: '9Gi' } }, limits: { members: { max: 5 } } });
  await pass();
  assert.match(await pass(), /^Healthy/);
  assert.deepEqual([spec().members, spec().storage.size], [5, '1Gi']);
});

test('another preset replaces what the first gave, and not what was edited since', async () => {
  const { offer, edit, spec, pass } = clusterWith({});
  offer('small', small);
  offer('large', { values: { members: 5, storage: { size: '1Ti' } } });
  await pass();
  await edit({ preset: 'large', members: 2 });
  await pass();
  assert.deepEqual([spec().members, spec().storage.size], [2, '1Ti']);
});

test('a preset that does not fit writes nothing, and the field is named', async () => {
  for (const [said, named] of [
    [{ kind: 'Other' }, /is for Other, not for Toy/],
    [{ values: { membres: 1 } }, /membres: a Toy takes no such field/],
    [{ values: { preset: 'other' } }, /preset: a Toy takes no such field/],
    [{ values: { members: 10 } }, /is invalid: members: /],
    [{ values: { pod: { labels: { 'quorate.io/a': 'b' } } } }, /spec.pod.labels: .* reserved/],
    [{ limits: { 'storage.sise': { max: 1 } } }, /storage.sise: a Toy takes no such field/],
    [{ limits: { storage: { max: 1 } } }, /storage: only single values/],
    [{ limits: { 'storage.size': { max: 'much' } } }, /is invalid: limits.storage.size.max/],
    [{ limits: { 'storage.size': { min: '1Ti' } } }, /spec.storage.size must be at least 1Ti/],
    [{ limits: { members: { oneOf: [1, 5] } } }, /spec.members must be 1 or 5/],
  ] as const) {
    const { kube, offer, pass } = clusterWith({});
    offer('small', said);
    assert.match(await pass(), named);
    assert.deepEqual(kube.writes, []);
  }
});
