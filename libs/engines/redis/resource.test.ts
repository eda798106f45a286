import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redisSpec } from './resource.ts';

const refusalOf = (spec: object) => redisSpec.safeParse(spec).error?.issues.map(({ message }) => message);

test('shards must be 1 or at least 3', () => {
  assert.equal(refusalOf({ shards: 1 }), undefined);
  assert.equal(refusalOf({ shards: 3 }), undefined);
  assert.match(refusalOf({ shards: 2 })?.[0] ?? '', /^must be 1 .* or at least 3/);
});

test('rejects the replication settings that Quorate manages in single-primary mode', () => {
  const config = { 'min-replicas-to-write': 2 };
  assert.equal(refusalOf({ config }), undefined);
  assert.deepEqual(refusalOf({ shards: 1, config }), ['Quorate sets this itself: remove it']);
});

test('rejects certificate settings when TLS is on', () => {
  const config = { 'tls-cert-file': '/own.crt' };
  assert.equal(refusalOf({ config }), undefined);
  assert.deepEqual(refusalOf({ tls: {}, config }), ['Quorate sets this itself: remove it']);
  assert.equal(refusalOf({ tls: {}, config: { 'tls-protocols': 'TLSv1.2 TLSv1.3' } }), undefined);
});

test('Redis 6 runs only in single-primary mode', () => {
  assert.equal(refusalOf({ version: '6.2.16', shards: 1 }), undefined);
  assert.deepEqual(refusalOf({ version: '6.2.16' }), ['a Redis Cluster needs 7.0.0 or later']);
  assert.equal(refusalOf({ version: '1.0.3', image: 'registry.example/own' }), undefined);
});
