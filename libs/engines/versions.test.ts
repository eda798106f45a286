import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recipes } from '../../test/images/recipes.ts';
import { type Versions, versionSupported } from '../members/spec/version-support.ts';
import { etcdSpec } from './etcd/resource.ts';
import { redisSpec } from './redis/resource.ts';
import { redisRules } from './redis/rules.ts';
import { versions } from './versions.ts';

const describe = (of: Versions, version: string, day = '2026-12-27') => {
  const { status, reason } = versionSupported(of, version, 'spec.version', Date.parse(day));
  return `${status} ${reason}`;
};

test('a version is supported until its end of life, and one that is not listed is unknown or too old', () => {
  assert.equal(describe(versions.etcd, '3.5.16'), 'True Supported');
  assert.equal(describe(versions.etcd, '3.5.16', '2027-08-01'), 'False EndOfLife');
  assert.equal(describe(versions.etcd, '3.2.13'), 'False EndOfLife');
  assert.equal(describe(versions.etcd, '3.50.0'), 'Unknown UnknownVersion');
  assert.equal(describe(versions.postgres, '18.6-alpine'), 'True Supported');
  assert.equal(describe(versions.nats, '2.9.10'), 'False EndOfLife');
});

test('every default is supported, and the example of the CoreOS operator is still accepted', () => {
  for (const of of Object.values<Versions>(versions))
    if (of.default) assert.equal(describe(of, of.default), 'True Supported', of.product);
  assert.equal(etcdSpec.parse({ size: 3, version: '3.2.13' }).version, '3.2.13');
});

test('Valkey is not judged by the versions of Redis', () => {
  const spec = redisSpec.parse({ image: 'registry.example/valkey/valkey', version: '8.0.2' });
  assert.equal(describe(redisRules.versions?.(spec) ?? assert.fail(), spec.version), 'True Supported');
});

test('every version that is called tested has an image for the tests', () => {
  const images = recipes.map(({ reference }) => reference.replace(/^.*\/|v(?=\d)|-alpine$/g, ''));
  // test/e2e/mongodb.test.ts has these in a sandbox of its own.
  const known = [...images, 'mongo:4.4.2', 'mongo:5.0.3', 'mongo:6.0.16'];
  for (const [name, { series }] of Object.entries<Versions>(versions))
    for (const version of series.flatMap(({ tested = [] }) => tested))
      assert.ok(known.includes(`${name.replace('mongodb', 'mongo')}:${version}`), `${name} ${version}`);
});
