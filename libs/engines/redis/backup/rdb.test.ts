import assert from 'node:assert/strict';
import { test } from 'node:test';
import { persistentKeys } from './rdb.ts';

/** Written by Redis 7.0.15: 102 keys, one of them with a TTL, and a function. */
const head = Buffer.from(
  [
    ...[
      '524544495330303130fa0972656469732d76657206372e302e3135fa0a72656469732d62697473c040fa056374696d65c2874d2d6b',
    ],
    ...[
      'fa08757365642d6d656dc2386d0f00f5404223216c7561206e616d653d6c0a72656469732e72656769737465725f66756e6374696f6e',
    ],
    ...['282766272c2066756e6374696f6e28292072657475726e203120656e6429fe00fb4066010003'],
  ].join(''),
  'hex',
);

test('reads the number of keys without a TTL from the RDB header', () => {
  assert.equal(persistentKeys(head), 101);
  assert.equal(persistentKeys(head.subarray(0, 9)), undefined);
  assert.equal(persistentKeys(head.subarray(0, -3)), undefined);
});

test('an empty RDB has no keys, and an unknown format gives no count', () => {
  assert.equal(persistentKeys(Buffer.from('REDIS0010\xff', 'latin1')), 0);
  assert.equal(persistentKeys(Buffer.from('REDIS0010\xf7', 'latin1')), null);
});
