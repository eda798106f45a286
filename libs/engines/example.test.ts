import assert from 'node:assert/strict';
import { accessSync, constants, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'yaml';
import type { KubeObject } from '../kube/object.ts';
import { engineOf, engines } from './index.ts';
import { engineNames, exampleCluster } from './names.ts';

test('every example is a valid resource, and its suggested commands refer to it', () => {
  for (const { name, resource, example } of engines) {
    if (!example) continue;
    const object = parse(readFileSync(`deploy/examples/${example.file}`, 'utf8')) as KubeObject;
    assert.deepEqual(
      [object.apiVersion, object.kind],
      [`${resource.group}/${resource.version}`, resource.kind],
    );
    resource.spec.parse(object['spec']);
    for (const [what, ...lines] of example.tries)
      assert.ok(
        lines.every((line) => line.includes(object.metadata.name)),
        `${name}: ${what}`,
      );
  }
});

test("help texts refer to the first example's cluster", () => {
  const [first] = engineNames;
  const { name, key, edited } = exampleCluster;
  const file = readFileSync(`deploy/examples/${engineOf(first)?.example?.file}`, 'utf8');
  assert.equal((parse(file) as KubeObject).metadata.name, name);
  assert.equal(key, `${first}/default/${name}`);
  assert.ok(edited.includes(` ${name} `));
});

test("the sandbox's wrapper scripts are executable", () => {
  for (const { example } of engines)
    for (const script of example?.servers.scripts ?? []) accessSync(script, constants.X_OK);
});
