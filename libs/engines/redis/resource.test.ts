import assert from 'node:assert/strict';
import { test } from 'node:test';
import { redisSpec } from './resource.ts';

const refusalOf = (spec: object) => redisSpec.safeParse(spec).error?.issues.map(({ message }) => message);

test('there is one primary, or there are at least three', () => {
  assert.equal(refusalOf({ shards: 1 }), undefined);
  assert.equal(refusalOf({ shards: 3 }), undefined);
  assert.match(refusalOf({ shards: 2 })?.[0] ?? '', /^must be 1 .* or at least 3/);
});

test('what holds one primary and its replicas together is no setting of theirs', () => {
  const config = { 'min-replicas-to-write': 2 };
  assert.equal(refusalOf({ config }), undefined);
  assert.deepEqual(refusalOf({ shards: 1, config }), ['Quorate sets this itself: remove it']);
});

test('with TLS, the certificates are no setting of theirs', () => {
  const config = { 'tls-cert-file': '/own.crt' };
  assert.equal(refusalOf({ config }), undefined);
  assert.deepEqual(refusalOf({ tls: {}, config }), ['Quorate sets this itself: remove it']);
  assert.equal(refusalOf({ tls: {}, config: { 'tls-protocols': 'TLSv1.2 TLSv1.3' } }), undefined);
});

test('Redis 6 runs as one primary only', () => {
  assert.equal(refusalOf({ version: '6.2.16', shards: 1 }), undefined);
  assert.deepEqual(refusalOf({ version: '6.2.16' }), ['a Redis Cluster needs 7.0.0 or later']);
  assert.equal(refusalOf({ version: '1.0.3', image: 'registry.example/own' }), undefined);
});
