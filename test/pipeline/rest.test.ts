import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { workerSettings } from '../../services/worker/settings.ts';
import { clusterOf, createClusters } from '../bench/load/clusters.ts';
import { measureDelays } from '../bench/load/delay.ts';
import { measurePasses } from '../bench/load/passes.ts';
import { sumOf } from '../support/metrics.ts';
import { redisCommand } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';

/**
 * Clusters at rest: their members are looked at, here twice a second, which costs no request to the Kubernetes API, and what
 * only they can tell leads to a pass.
 */

const namespace = 'default';
const names = Array.from({ length: 20 }, (_, index) => `quiet-${index}`);
const [one = '', other = ''] = names;
const stand = await openStand();

/** Waits until each member was asked so many more times. */
async function asked(times: number): Promise<void> {
  const before = await stand.askedCounts();
  await until(`each member is asked ${times} more times`, async () => {
    const now = await stand.askedCounts();
    return names.every((name) => (now[name] ?? 0) >= (before[name] ?? 0) + times);
  });
}

/** How many passes there were, and how many requests to the API but for watches. */
async function costs(): Promise<{ passes: number; requests: number }> {
  const text = await stand.apiMetrics();
  const requests = sumOf(text, 'apiserver_request_total', (labels) => !labels.includes('verb="WATCH"'));
  return { passes: await stand.passCount(), requests };
}

/** Waits until every member is asked three times in a row, and there is neither a pass nor a request meanwhile. */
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

/** Waits until the status of a cluster says so. */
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

test('clusters at rest are looked at, and neither get a pass nor cost a request to the Kubernetes API', async () => {
  await rest();
});

test('an event that changes nothing costs the requests of its passes, and none of the observer', async () => {
  const before = await rest();
  await stand.tasks.wake(`toy/${namespace}/${one}`, { eventId: 'for nothing' });
  await until('it has a pass', async () => (await costs()).passes > before.passes);
  const after = await rest();
  // The resource, and the list of its ConfigMaps.
  assert.equal(after.requests - before.requests, 2 * (after.passes - before.passes));
});

test('a status that somebody has changed is written again', async () => {
  await rest();
  await stand.kube.patchStatus(toyType, namespace, one, { status: { member: 'changed by hand' } });
  await says(one, ({ member }) => member === 'well');
});

test('a member that changes or falls silent leads to a pass, and so does one that speaks again', async () => {
  await rest();
  await stand.tellMember(one, { says: 'changed', afterMs: 0 });
  await stand.tellMember(other, { says: null, afterMs: 0 });
  await says(one, ({ member }) => member === 'changed');
  await says(other, ({ conditions }) => conditions?.[0]?.reason === 'MemberSilent');
  await stand.tellMember(other, { says: 'well', afterMs: 0 });
  await says(other, ({ member }) => member === 'well');
});

test('a lost Redis leads to a pass of each cluster, and then to looks again', async (t) => {
  const before = await rest();
  await redisCommand({ url: stand.redisUrl }, 'FLUSHALL');
  await until('each has a pass', async () => (await costs()).passes >= before.passes + names.length);
  const after = await rest();
  // By itself, a cluster at rest gets no more than that in each period.
  const periodMs = 0.75 * workerSettings.shape.QUORATE_RESYNC_MS.parse(undefined);
  const perHour = ((after.requests - before.requests) / names.length) * (3_600_000 / periodMs);
  t.diagnostic(`at rest that would be ${perHour.toFixed(1)} requests an hour for each cluster`);
  assert.ok(perHour <= 12);
});

// Here, since a Quorate runs: to start another one takes longer than all of this.
test('the benchmark of many clusters (npm run bench -- load) measures what happens', async () => {
  // It waits until no cluster does, and these are looked at all the time.
  for (const { metadata } of (await stand.kube.list(toyType)).items)
    await stand.kube.delete(toyType, namespace, metadata.name, { uid: metadata.uid ?? '' });
  const count = 20;
  await createClusters(stand, { first: 0, end: count }, () => {});
  const clusters = Array.from({ length: count }, (_, index) => clusterOf(index));
  const delays = await measureDelays(stand, clusters, { events: count, perSecond: 100 });
  assert.equal(delays.namedShare, 1, 'every event has woken a pass');
  assert.ok(delays.p50 > 0 && delays.p50 <= delays.p99, `${delays.p50} ${delays.p99}`);
  assert.ok((await measurePasses(stand, clusters, { atLeastMs: 500, atLeastPasses: count })) > 0);
});
