import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engines } from '../../libs/engines/index.ts';
import { crdOf } from '../../libs/kube/crd.ts';
import { definitionsOf } from '../../libs/reconciler/definitions.ts';
import { applyDefaults } from '../../libs/sandbox/api/schema.ts';
import { compileSchema } from '../../libs/sandbox/api/validation.ts';

/** test/e2e/real/platform.test.ts shows that Helm then waits. */
test('a new resource of every kind has a valid status that tells kstatus that Quorate has not seen it', () => {
  for (const definition of definitionsOf(engines)) {
    const schema = Object(crdOf(definition)['spec']).versions[0].schema.openAPIV3Schema;
    const { status } = Object(applyDefaults({}, schema));
    assert.equal(status?.observedGeneration, -1, definition.kind);
    assert.deepEqual(compileSchema(schema.properties.status)(status), [], definition.kind);
  }
});
