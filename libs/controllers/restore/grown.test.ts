import assert from 'node:assert/strict';
import { test } from 'node:test';
import { grownSizeOf, withSize } from './grown.ts';

const pvcSpec = (storage: string) => ({ resources: { requests: { storage } } });
const claims = ['15Gi', '2048Mi'].map((name) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    name,
    ownerReferences: [{ apiVersion: 'v1', kind: 'Toy', name: 'shop', uid: '1', controller: true }],
  },
  spec: pvcSpec(name),
}));

test('a copy of a cluster with storage.max gets the size that it has grown to', () => {
  assert.equal(grownSizeOf({ storage: { size: '1Gi' } }, claims), undefined);
  assert.equal(grownSizeOf({ storage: { max: '99Gi' } }, claims), '15Gi');
  assert.deepEqual(withSize({ size: 3, storage: { size: '1Gi' } }, '15Gi'), {
    size: 3,
    storage: { size: '15Gi' },
  });
  assert.deepEqual(withSize({ pod: { claim: pvcSpec('1Gi') } }, '15Gi'), { pod: { claim: pvcSpec('15Gi') } });
  assert.deepEqual(withSize({ storage: { size: '20Gi' } }, '15Gi'), { storage: { size: '20Gi' } });
});
