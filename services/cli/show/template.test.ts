import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'yaml';
import { engineOf } from '../../../libs/engines/index.ts';
import { engineNames } from '../../../libs/engines/names.ts';
import { templateOf } from './template.ts';

for (const name of engineNames) {
  test(`a new ${name} is a valid resource as it is written, and leaves to a preset all that it can`, () => {
    const engine = engineOf(name) ?? assert.fail();
    const { kind, metadata, spec } = parse(templateOf(engine, 'shop'));
    assert.deepEqual([kind, metadata], [engine.resource.kind, { name: 'shop' }]);
    assert.partialDeepStrictEqual(engine.resource.spec.parse(spec), spec);

    const small = parse(templateOf(engine, 'shop', 'small')).spec;
    assert.deepEqual(small, { ...engine.example?.required, preset: 'small' });
    assert.partialDeepStrictEqual(engine.resource.spec.parse(small), small);
  });

  test(`a new ${name} keeps its data, survives the loss of a member, and has resources`, () => {
    const { spec } = parse(templateOf(engineOf(name) ?? assert.fail(), 'shop'));
    const { requests, limits } = spec.pod?.resources ?? spec.resources.server;
    assert.ok(requests.cpu && requests.memory === limits.memory && limits.memory);
    assert.ok(spec.storage?.size ?? spec.volumeClaimTemplate ?? spec.pod.persistentVolumeClaimSpec);
    assert.ok((spec.members ?? spec.size ?? spec.shards * (spec.replicas + 1)) >= 3);
    // Quorate fills in a NetworkPolicy that leaves the namespace's own ones in force.
    assert.deepEqual(
      Object.keys(spec).filter((field) => /^(allow|networkPolicy)/.test(field)),
      [],
    );
    assert.ok(spec.tls ?? name === 'app');
  });
}
