import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'yaml';
import { resourceTypeOf } from '../kube/definition.ts';
import type { KubeObject } from '../kube/object.ts';
import { anyProgram } from '../members/simulator/any-program.ts';
import { simulatedNode } from '../members/simulator/node.ts';
import { engines } from './index.ts';

const backup = { schedule: '0 3 * * *', to: { claim: { name: 'backups' } } };
const commands = { save: ['save'], load: ['load'] };
const nowMs = Date.parse('2026-12-24T12:00:00Z');

/** The backup needs a reconcile at that time. */
for (const engine of engines.filter(({ example }) => example)) {
  const { name, resource, example } = engine;
  const object = parse(readFileSync(`deploy/examples/${example?.file}`, 'utf8')) as KubeObject;
  const spec = resource.spec.parse({
    ...(object['spec'] as object),
    ...(name === 'app' && commands),
    backup,
  });

  test(`${name} acts on its backup schedule`, async () => {
    const { kube } = simulatedNode(name, anyProgram());
    const metadata = { ...object.metadata, namespace: 'default', uid: 'uid-of-the-resource' };
    const created = { ...object, metadata, spec };
    kube.put(resourceTypeOf(resource), created);
    const key = { engine: name, namespace: 'default', name: metadata.name };
    const { signal } = new AbortController();
    const facts = await engine.observe({ key, kube, resource: created, signal });
    const { dueAtMs } = engine.plan(spec, facts, nowMs);
    assert.equal(dueAtMs, Date.parse('2026-12-25T03:00:00Z'));
  });
}
