import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Registry } from 'prom-client';
import type { KubeObject } from '../../libs/kube/object.ts';
import { fleetMetrics } from './fleet-metrics.ts';

const subject = 'quorate.events.local.any.shop.orders.anys.orders';

const resourceWith = (status: unknown): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Any',
  metadata: { name: 'orders' },
  status,
});

const status = {
  phase: 'Running',
  members: { ready: ['a', 'b'], unready: ['c'] },
  conditions: [
    { type: 'Available', status: 'True', reason: 'Serving' },
    { type: 'SurvivesZoneLoss', status: 'Unknown', reason: 'NoZones' },
  ],
  faultTolerance: -1,
  topology: [
    { name: 'a', role: 'primary', volume: { usedBytes: 30, capacityBytes: 100 } },
    { name: 'b', replication: 'InSync' },
    { name: 'c', replication: 'Behind', lag: { over: 100, unit: 'seconds' } },
  ],
  certificate: { notBefore: '1970-01-01T00:00:01Z', notAfter: '1970-01-01T00:01:00Z' },
  failovers: {
    count: 2,
    totalSeconds: 9,
    last: { from: 'c', to: 'a', at: '1970-01-01T00:00:30Z', seconds: 4 },
    primaries: [],
    changedAt: '1970-01-01T00:00:30Z',
  },
};

async function samplesOf(registry: Registry): Promise<string[]> {
  const lines = (await registry.metrics()).split('\n').filter((line) => line.startsWith('quorate_'));
  const cluster = /kube="local",cluster_namespace="shop",engine="any",cluster="orders",?/;
  return lines.map((line) => line.replace('quorate_', '').replace(cluster, ''));
}

test('the status becomes metrics, the same at every scrape, and what is unknown is omitted', async () => {
  const registry = new Registry();
  fleetMetrics(registry).see(subject, resourceWith(status));
  await samplesOf(registry);
  assert.deepEqual(await samplesOf(registry), [
    'cluster_phase{phase="Running"} 1',
    'cluster_condition{condition="Available",reason="Serving"} 1',
    'cluster_fault_tolerance{} -1',
    'member_ready{member="a"} 1',
    'member_ready{member="b"} 1',
    'member_ready{member="c"} 0',
    'member_role{member="a",role="primary"} 1',
    'member_replication_in_sync{member="b",state="InSync"} 1',
    'member_replication_in_sync{member="c",state="Behind"} 0',
    'member_replication_lag{member="b"} 0',
    'member_replication_lag{member="c",unit="seconds"} 100',
    'member_volume_used_bytes{member="a"} 30',
    'member_volume_capacity_bytes{member="a"} 100',
    'failovers_total{} 2',
    'failover_seconds_total{} 9',
    'failover_last_timestamp_seconds{} 30',
    'failover_last_duration_seconds{} 4',
    'certificate_expiry_timestamp_seconds{} 60',
    'certificate_start_timestamp_seconds{} 1',
  ]);
});

test('a deleted cluster, an unmanaged Kubernetes cluster and another kind have no series', async () => {
  const registry = new Registry();
  const { see, forget } = fleetMetrics(registry);
  const ends = [
    () => see(subject),
    () => forget('local'),
    () => see(subject, resourceWith({ conditions: [] })),
  ];
  for (const end of ends) {
    see(subject, resourceWith(status));
    end();
    assert.deepEqual(await samplesOf(registry), []);
  }
});
