import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { reconciled } from '../testing/reconciled.ts';
import { mongodbSpec } from './resource.ts';

test('the primary Service follows a switchover and a failover, and goes with its field', async () => {
  const cluster = await reconciled('mongodb', { primaryService: true });
  const hasService = (): boolean =>
    cluster.node.kube.kept(resourceTypes.service).some(({ metadata }) => metadata.name === 'example-primary');
  assert.deepEqual([hasService(), cluster.primary()], [true, 'example-1']);

  await cluster.annotate('switchover-to', 'example-3');
  await cluster.until(({ plan }) =>
    plan?.steps.some(({ step, subject }) => step === 'endSessions' && subject === 'example-1'),
  );
  await cluster.rest();
  assert.equal(cluster.primary(), 'example-3');

  await cluster.lose('example-3');
  const { plan } = await cluster.rest();
  assert.match(plan?.message ?? '', RegExp(`^${cluster.primary()} is the primary`));

  await cluster.edit({ primaryService: null });
  await cluster.rest();
  assert.deepEqual([hasService(), cluster.primary()], [false, undefined]);
});

test('a cluster is reported as open until its last member requires a login', async () => {
  const cluster = await reconciled('mongodb', { allowUnauthenticated: true });
  assert.equal(cluster.condition('Open'), 'True NoPassword');
  const before = cluster.uids();
  const old = (): number => cluster.uids().filter((uid) => before.includes(uid)).length;
  await cluster.edit({ allowUnauthenticated: null });
  await cluster.until(() => old() === 1);
  assert.equal(cluster.condition('Open'), 'True NoPassword');
  await cluster.rest();
  assert.deepEqual([old(), cluster.condition('Open')], [0, 'False LoginRequired']);
});

test('an adoption needs the primary Service, and an open cluster is not exposed', () => {
  const refused = (spec: object): string => String(mongodbSpec.safeParse(spec).error?.issues[0]?.path);
  const adopt = { workloads: ['statefulset/old'], services: ['old'], method: 'dump' };
  assert.equal(refused({ source: { host: 'stays', adopt } }), 'primaryService');
  assert.ok(mongodbSpec.safeParse({ source: { host: 'stays', adopt }, primaryService: true }).success);
  assert.equal(
    refused({ allowUnauthenticated: true, tenants: [{ namespace: 'shop' }] }),
    'allowUnauthenticated',
  );
});
