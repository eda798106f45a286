import assert from 'node:assert/strict';
import test from 'node:test';
import { idOf, nextNumber, voterLine } from './ids.ts';

test('server IDs wrap around after 254 members and never collide', () => {
  assert.deepEqual([1, 254, 255, 508, 509].map(idOf), [1, 254, 1, 254, 1]);
  assert.equal(nextNumber(3, [1, 2, 3]), 4);
  // Members 1 and 3 still exist when the IDs wrap around.
  assert.equal(nextNumber(254, [1, 3, 254]), 256);
  assert.equal(nextNumber(256, [1, 3, 254, 256]), 258);
});

test('a member is identified by its host, not its server ID', () => {
  assert.equal(
    voterLine({ namespace: 'default', name: 'locks' }, 300),
    'server.46=locks-300.locks.default.svc:2888:3888:participant',
  );
});
