import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redisResource } from '../../libs/engines/redis/resource.ts';
import { crdOf } from '../../libs/kube/crd.ts';
import { broken, type Crd, crdLines, lacking, promised, surface } from './surface.ts';

const now = await surface();

test('nothing has left the public surface', () => {
  assert.deepEqual(
    broken(promised(), now),
    [],
    'Programs rely on these. Keep them: docs/reference/compatibility.md',
  );
});

test('all that is public is listed', () => {
  assert.deepEqual(lacking(now, promised()), [], 'Run "npm run surface", and commit the result');
});

test('a field that is removed, required or given another default is found', () => {
  const crd = crdOf(redisResource) as unknown as Crd;
  const spec = crd.spec.versions[0]?.schema.openAPIV3Schema.properties?.['spec'] ?? assert.fail();
  delete spec.properties?.['paused'];
  Object.assign(spec, { required: ['image'] });
  Object.assign(spec.properties?.['shards'] ?? {}, { default: 1 });
  const ofRedis = promised().filter((line) => line.startsWith('crd redises.'));
  const lost = broken(ofRedis, crdLines(crd)).map((line) => line.split(' ')[2]);
  assert.deepEqual(lost, ['spec.image', 'spec.paused', 'spec.shards']);
});
