import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engineOf } from '../../../libs/engines/index.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { acceptLossAnnotation } from '../../../libs/reconciler/blocked.ts';
import { lossOf, recoveryOptions } from './options.ts';

const now = new Date('2026-12-18T09:00:00Z');
const resource = {
  apiVersion: 'etcd.database.coreos.com/v1beta2',
  kind: 'EtcdCluster',
  metadata: { name: 'orders', namespace: 'shop' },
  status: { conditions: [{ type: 'Available', status: 'False', message: 'no quorum' }] },
} as KubeObject;
const pod = (name: string, phase: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { 'quorate.io/member': '1' } },
  status: { phase },
});
const backup = (name: string, cluster: string, completedAt?: string): KubeObject => ({
  apiVersion: 'quorate.io/v1alpha1',
  kind: 'Backup',
  metadata: { name },
  spec: { cluster: { kind: 'EtcdCluster', name: cluster } },
  status: completedAt ? { state: 'Complete', completedAt, size: '1 KiB' } : { state: 'Failed' },
});

const waysWith = (engine: string) => {
  const found = engineOf(engine);
  assert.ok(found);
  return recoveryOptions({
    engine: found,
    resource,
    now,
    pods: [pod('orders-1', 'Failed'), pod('orders-2', 'Running')],
    backups: [
      backup('old', 'orders', '2026-12-16T09:00:00Z'),
      backup('new', 'orders', '2026-12-18T08:30:00Z'),
      backup('failed', 'orders'),
      backup('of-another', 'ledger', '2026-12-18T08:30:00Z'),
    ],
  });
};

test("running members and the cluster's complete backups are recovery options, newest first", () => {
  const ways = waysWith('etcd');
  assert.deepEqual(
    ways.map((way) => [way.with, ...way.requests.map(({ kind }) => kind)]),
    [
      ['orders-2', 'Backup', 'Restore'],
      ['new', 'Restore'],
      ['old', 'Restore'],
    ],
  );
  assert.match(ways[1]?.loses ?? '', /30 minutes ago/);
});

test('an available cluster has nothing to recover from', () => {
  assert.equal(lossOf({ resource }), 'no quorum');
  const serves = { ...resource, status: { conditions: [{ type: 'Available', status: 'True' }] } };
  assert.equal(lossOf({ resource: serves }), undefined);
});

test('accepting the loss is offered first, also while the rest is available', () => {
  const engine = engineOf('redis');
  assert.ok(engine);
  const blocked = { rule: 'rule', evidence: 'a shard is gone', action: 'action', since: '', loss: 'a1,b2' };
  const status = { conditions: [{ type: 'Available', status: 'True' }], blocked };
  const lost = { ...resource, kind: 'Redis', status };
  assert.equal(lossOf({ resource: lost }), 'a shard is gone');
  const [way] = recoveryOptions({ engine, resource: lost, pods: [], backups: [], now });
  assert.equal(way?.with, 'a1,b2');
  assert.deepEqual(way?.annotations, { [acceptLossAnnotation]: 'a1,b2' });
});
