import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findImage, parseReference } from './images.ts';
import { Waiting } from './spec.ts';

test('a reference is read by its last part', () => {
  assert.deepEqual(parseReference('quay.io:443/coreos/etcd:v3.2.13'), { name: 'etcd', version: '3.2.13' });
  assert.deepEqual(parseReference('busybox'), { name: 'busybox', version: 'latest' });
  assert.deepEqual(parseReference('a/redis:7@sha256:00'), { name: 'redis', version: '7' });
  assert.equal(parseReference('a/vault:victory').version, 'victory');
});

const installed = ['etcd:3.9.1', { root: '/', programs: {} }] as const;

test("a single version serves any tag; an unknown image uses the machine's programs", () => {
  const table = new Map([installed]);
  const image = findImage(table, 'quay.io/coreos/etcd:3.2.13', false);
  assert.deepEqual([image.root, image.command, image.runs], ['/', ['etcd'], 'etcd 3.9.1']);
  assert.equal(findImage(table, 'busybox', true).root, '/');
});

test('with several versions, only those exist', () => {
  const table = new Map([installed, ['etcd:3.5.16', { root: '/roots/etcd', programs: {} }]]);
  assert.equal(findImage(table, 'gcr.io/etcd-development/etcd:v3.5.16', true).root, '/roots/etcd');
  assert.equal(findImage(table, 'quay.io/coreos/etcd:v3.9.1', true).root, '/');
  assert.equal(findImage(table, 'etcd:3.5.16-alpine', true).root, '/roots/etcd');
  assert.throws(
    () => findImage(table, 'quay.io/coreos/etcd:v3.5.99', true),
    (error) => error instanceof Waiting && /not found.*etcd:3\.5\.16, etcd:3\.9\.1/.test(error.message),
  );
});

test('an image that cannot run reports why', () => {
  assert.throws(
    () => findImage(new Map(), 'nginx:1', false),
    (error) =>
      error instanceof Waiting &&
      error.reason === 'ImagePullBackOff' &&
      /"nginx:1".*--image/.test(error.message),
  );
});
