import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { promotion, type Switchover, sourceForOther } from './operations.ts';

const source = { host: 'orders-primary.east.svc', standby: true };

function clusterOf(
  namespace: string,
  spec: object,
  { follows = source as object, replicating = 'True' } = {},
): KubeObject {
  const notes = {
    seeds: 1,
    lastNumber: 1,
    formed: true,
    version: '1',
    source: { phase: 'Following', sinceMs: 0, spec: follows },
  };
  return {
    ...{ apiVersion: 'v1', kind: 'Database', spec },
    metadata: {
      name: 'orders',
      namespace,
      uid: namespace,
      annotations: { 'quorate.io/notes': JSON.stringify(notes) },
    },
    status: { serviceName: 'orders-primary', conditions: [{ type: 'Replicating', status: replicating }] },
  };
}

const sourceFor = (more: Partial<Switchover>) =>
  sourceForOther({
    ...{ standby: clusterOf('west', { source }), other: clusterOf('east', {}) },
    ...{ isForced: false, isSameKube: true, host: undefined, ...more },
  });

test("the other side gets the standby's Service, unless it has a source", () => {
  assert.deepEqual(sourceFor({}), { host: 'orders-primary.west.svc', standby: true });
  assert.equal(sourceFor({ other: clusterOf('east', { source }) }), undefined);
  assert.deepEqual(sourceFor({ isSameKube: false, host: 'west.example' }), {
    host: 'west.example',
    standby: true,
  });
});

test('nothing is demoted for a switchover that cannot finish', () => {
  const broken = clusterOf('west', { source }, { replicating: 'False' });
  for (const [given, refusal] of [
    [{ standby: broken }, /is not replicating/],
    [{ other: clusterOf('north', {}) }, /no Service of north\/orders/],
    [{ other: clusterOf('west', {}) }, /at once/],
    [{ isSameKube: false }, /--demote-source/],
    [{ standby: clusterOf('west', { source, tls: {} }) }, /needs a Secret/],
    [{ standby: clusterOf('west', {}, { follows: { host: 'old' } }) }, /is a migration/],
  ] satisfies [Partial<Switchover>, RegExp][])
    assert.throws(() => sourceFor(given), refusal);
  assert.ok(sourceFor({ standby: broken, isForced: true }));
});

test('a promotion ends when its annotation is gone, and only "done" is a success', () => {
  const resultOf = (annotations: Record<string, string>) =>
    promotion(false, undefined).result(
      { resource: { ...clusterOf('west', {}), metadata: { name: 'orders', annotations } }, pods: [] },
      0,
    );
  assert.equal(
    resultOf({ 'quorate.io/promote': 'planned', 'quorate.io/source-result': 'done: earlier' }),
    undefined,
  );
  assert.equal(resultOf({ 'quorate.io/source-result': 'done: orders takes writes' })?.isDone, true);
  assert.equal(resultOf({ 'quorate.io/source-result': 'failed: rows differ' })?.isDone, false);
  assert.equal(resultOf({})?.isDone, false);
});
