import assert from 'node:assert/strict';
import { test } from 'node:test';
import { copySpec } from './copy-spec.ts';

test('a temporary cluster retains no PVC, also with a storage of its own, unless that asks for it', () => {
  const source = { storage: { size: '5Gi', keepAfterDelete: '7d' } };
  const storageOf = (cluster: object) =>
    Object(copySpec({ cluster: { name: 'copy', ...cluster } } as never, source, { smallest: {} })).storage;
  assert.deepEqual(storageOf({}), source.storage);
  assert.deepEqual(storageOf({ temporary: true }), { size: '5Gi', keepAfterDelete: 0 });
  const own = (storage: object) => storageOf({ temporary: true, spec: { storage } });
  assert.deepEqual(own({ size: '9Gi' }), { size: '9Gi', keepAfterDelete: 0 });
  assert.deepEqual(own({ size: '9Gi', keepAfterDelete: '1h' }), { size: '9Gi', keepAfterDelete: '1h' });
});
