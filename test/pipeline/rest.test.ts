import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { workerSettings } from '../../services/worker/settings.ts';
import { clusterOf, createClusters } from '../bench/load/clusters.ts';
import { measureDelays } from '../bench/load/delay.ts';
import { measureReconciles } from '../bench/load/passes.ts';
import { sumOf } from '../support/metrics.ts';
import { redisCommand } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';

/**
 * Idle clusters. Members are polled, here twice a second, without any Kubernetes API request. A change in a member
 * triggers a reconcile.
 */

const namespace = 'default';
const names = Array.from({ length: 20 }, (_, index) => `quiet-${index}`);
const [one = '', other = ''] = names;
const stand = await openStand();

/** Waits until each member was polled this many more times. */
async function asked(times: number): Promise<void> {
  const before = await stand.askedCounts();
  await until(`each member is asked ${times} more times`, async () => {
    const now = await stand.askedCounts();
    return names.every((name) => (now[name] ?? 0) >= (before[name] ?? 0) + times);
  });
}

/** The number of reconciles, and of API requests other than watches. */
async function costs(): Promise<{ passes: number; requests: number }> {
  const text = await stand.apiMetrics();
  const requests = sumOf(text, 'apiserver_request_total', (labels) => !labels.includes('verb="WATCH"'));
  return { passes: await stand.passCount(), requests };
}

/** Waits until every member is polled three times in a row without a reconcile or an API request. */
async function rest(): Promise<{ passes: number; requests: number }> {
  return until('the clusters rest', async () => {
    const before = await costs();
    await asked(3);
    const after = await costs();
    return after.passes === before.passes && after.requests === before.requests && after;
  });
}

interface Status {
  member?: string;
  conditions?: { reason: string }[];
}

const says = (name: string, wanted: (status: Status) => boolean) =>
  until(`${name} says what its member does`, async () => {
    const cluster = await stand.kube.get(toyType, namespace, name);
    return wanted((cluster?.['status'] ?? {}) as Status);
  });

before(async () => {
  for (const name of names) {
    const spec = { memberUrl: `${stand.membersUrl}/${name}`, lookAgainMs: 500 };
    await stand.kube.create(toyType, toy(namespace, name, spec));
  }
  for (const name of names) await says(name, ({ member }) => member === 'well');
});

test('idle clusters are polled, without reconciles or Kubernetes API requests', async () => {
  await rest();
});

test('a no-op event costs only the requests of its reconciles, and none by the observer', async () => {
  const before = await rest();
  await stand.tasks.wake(`toy/${namespace}/${one}`, { eventId: 'for nothing' });
  await until('it has a pass', async () => (await costs()).passes > before.passes);
  const after = await rest();
  // The resource, and the list of its ConfigMaps.
  assert.equal(after.requests - before.requests, 2 * (after.passes - before.passes));
});

test('an externally changed status is rewritten', async () => {
  await rest();
  await stand.kube.patchStatus(toyType, namespace, one, { status: { member: 'changed by hand' } });
  await says(one, ({ member }) => member === 'well');
});

test('a member that changes, stops responding or recovers triggers a reconcile', async () => {
  await rest();
  await stand.tellMember(one, { says: 'changed', afterMs: 0 });
  await stand.tellMember(other, { says: null, afterMs: 0 });
  await says(one, ({ member }) => member === 'changed');
  await says(other, ({ conditions }) => conditions?.[0]?.reason === 'MemberSilent');
  await stand.tellMember(other, { says: 'well', afterMs: 0 });
  await says(other, ({ member }) => member === 'well');
});

test('after losing Redis, each cluster is reconciled and polling resumes', async (t) => {
  const before = await rest();
  await redisCommand({ url: stand.redisUrl }, 'FLUSHALL');
  await until('each has a pass', async () => (await costs()).passes >= before.passes + names.length);
  const after = await rest();
  // An idle cluster gets at most one reconcile per period.
  const periodMs = 0.75 * workerSettings.shape.QUORATE_RESYNC_MS.parse(undefined);
  const perHour = ((after.requests - before.requests) / names.length) * (3_600_000 / periodMs);
  t.diagnostic(`at rest that would be ${perHour.toFixed(1)} requests an hour for each cluster`);
  assert.ok(perHour <= 12);
});

// It is in this file to reuse the running Quorate: starting another takes longer than the test.
test('the benchmark of many clusters (npm run bench -- load) measures what happens', async () => {
  // The benchmark waits for an empty queue, and these clusters are polled constantly.
  for (const { metadata } of (await stand.kube.list(toyType)).items)
    await stand.kube.delete(toyType, namespace, metadata.name, { uid: metadata.uid ?? '' });
  const count = 20;
  await createClusters(stand, { first: 0, end: count }, () => {});
  const clusters = Array.from({ length: count }, (_, index) => clusterOf(index));
  const delays = await measureDelays(stand, clusters, { events: count, perSecond: 100 });
  assert.equal(delays.namedShare, 1, 'every event has woken a pass');
  assert.ok(delays.p50 > 0 && delays.p50 <= delays.p99, `${delays.p50} ${delays.p99}`);
  assert.ok((await measureReconciles(stand, clusters, { atLeastMs: 500, atLeastPasses: count })) > 0);
});
