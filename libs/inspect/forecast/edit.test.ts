import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engines } from '../../engines/index.ts';
import { type ErrorCode, isError, QuorateError } from '../../errors/catalogue.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import type { KubeObject } from '../../kube/object.ts';
import { applyPatch, tryEdit } from './edit.ts';

const resource = (spec: object, metadata: Partial<KubeObject['metadata']> = {}): KubeObject => ({
  apiVersion: 'a/v1',
  kind: 'A',
  metadata: { name: 'a', ...metadata },
  spec,
});

/** The stored object after `kubectl apply` of `file`. */
const applied = (file: KubeObject, spec: object): KubeObject => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(file) };
  return resource(spec, { annotations, resourceVersion: '7' });
};

test("the patch has the file's fields, and none that the API server added", () => {
  const edited = resource({ size: 5 }, { resourceVersion: '3', uid: 'u', labels: { a: 'b' } });
  const present = applied(resource({ size: 3 }), { size: 3, version: '1' });
  assert.deepEqual(applyPatch(edited, present), {
    metadata: { labels: { a: 'b' }, annotations: {} },
    spec: { size: 5 },
  });
});

test("Quorate's annotations are kept, although an exported manifest has older ones", () => {
  const notes = (lastNumber: number) => ({ 'quorate.io/notes': `{"lastNumber":${lastNumber}}` });
  const edited = resource({ size: 3 }, { annotations: { ...notes(3), mine: 'x' } });
  const present = applied(edited, { size: 4 });
  assert.deepEqual(applyPatch(edited, present).metadata, { labels: {}, annotations: { mine: 'x' } });
  assert.deepEqual(applyPatch(resource({}), present).metadata, { labels: {}, annotations: { mine: null } });
});

test('fields that were removed from the file are removed, at any depth', () => {
  const before = resource({ size: 3, version: '1', pod: { labels: { a: '1', b: '2' } } });
  const present = applied(before, { size: 3, version: '1', pod: { labels: { a: '1', b: '2', c: '3' } } });
  const edited = resource({ size: 3, pod: { labels: { a: '1' } } });
  assert.deepEqual(applyPatch(edited, present)['spec'], {
    size: 3,
    version: null,
    pod: { labels: { a: '1', b: null } },
  });
});

/** Dry-runs an edit from size 3 to 5 against an API server that returns this error. */
async function tryAt(code: ErrorCode) {
  const [engine] = engines;
  assert.ok(engine);
  const key = { engine: engine.name, namespace: 'n', name: 'a' };
  const manifest = { engine, key, object: resource({ size: 5 }) };
  const kube = createMemoryKube();
  kube.patch = async () => {
    throw new QuorateError(code, 'refused');
  };
  return tryEdit(
    kube,
    manifest,
    applied(resource({ size: 3, paused: true }), { size: 3, paused: true, version: '1' }),
  );
}

test('an edit is merged locally if the dry run is forbidden, and any other error is thrown', async () => {
  const { resource: edited, isTried } = await tryAt('KUBE_FORBIDDEN');
  assert.deepEqual([edited['spec'], isTried], [{ size: 5, version: '1' }, false]);
  for (const code of ['KUBE_REFUSED', 'KUBE_INVALID'] as const)
    await assert.rejects(tryAt(code), (error) => isError(error, code));
});
