import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { labels, resourceTypes } from '../../kube/object.ts';
import { archivingCondition } from '../../members/backup/archiving.ts';
import { backupType } from '../../members/backup/backup-resource.ts';
import { backedUp } from '../../members/backup/conditions.ts';
import { observeRecovery } from '../../members/backup/recovery/observe.ts';
import { offsiteCondition, recoveryOf } from '../../members/backup/recovery/status.ts';
import { snapshotName } from '../../members/backup/snapshots/names.ts';
import { isoSeconds, timeName } from '../../members/backup/time-name.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { continuousBackup } from '../../members/spec/backup.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { cluster, rules } from '../../members/testing/rules.ts';
import type { World } from '../../members/world.ts';
import { type Engine, labelsOf } from '../../reconciler/contract.ts';
import { restoreEngine } from './engine.ts';

/** A cluster's status and a Restore, on the same objects. */

const { namespace, name, uid } = cluster;
const { kind } = rules.resource;
const key = { engine: rules.name, namespace, name };
const { signal } = new AbortController();
const hourMs = 3_600_000;
const archivedSinceMs = Date.parse('2026-12-17T00:00:00Z');
const bucket = { s3: { bucket: 'backups' } };
const restores = restoreEngine([
  { name: rules.name, resource: rules.resource, copying: { smallest: {}, log: {} } } as unknown as Engine,
]);

const states = ['files', 'snapshot', 'lost snapshot', 'lost PVC', 'other bucket', 'no resource'] as const;

/** The cluster has taken one backup an hour, each in a minute. */
async function after(backups: (typeof states)[number][], to: object = bucket, untilMs?: number) {
  const kube = createMemoryKube();
  const backup = continuousBackup.parse({ to, continuous: true, schedule: '0 3 1 1 *' });
  const resource = { apiVersion: 'x/v1', kind, metadata: cluster, spec: { backup } };
  kube.put(resourceTypeOf(rules.resource), resource);
  const outcomes = backups.map((state, index) => {
    const startMs = archivedSinceMs + (index + 1) * hourMs;
    const folder = `toy/${namespace}/${name}/${uid}/${timeName(startMs)}${state.endsWith('snapshot') ? '-snapshot' : ''}-ab12-1`;
    const own = { 'lost PVC': { claim: { name: 'gone' } }, 'other bucket': { s3: { bucket: 'other' } } }[
      state as string
    ];
    const at = isoSeconds(startMs + 60_000);
    const complete = { sizeBytes: 1, version: '1', from: 'a', deleted: [] };
    const annotations = {
      [stateAnnotation]: JSON.stringify({
        to: own ?? to,
        folder,
        isEncrypted: false,
        attempt: 1,
        ended: { at, complete },
      }),
    };
    if (state !== 'no resource')
      kube.put(backupType, {
        ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Backup' },
        metadata: { namespace, name: `b${index}`, annotations, labels: { [labels.backupOf]: name } },
        spec: { cluster: { kind, name }, ...(own && { to: own }) },
      });
    if (state === 'snapshot')
      kube.put(resourceTypes.volumeSnapshot, {
        ...{ apiVersion: 'snapshot.storage.k8s.io/v1', kind: 'VolumeSnapshot', status: { readyToUse: true } },
        metadata: { namespace, name: snapshotName(folder, 'data'), labels: labelsOf(key) },
      });
    return { name: `b${index}`, at, isComplete: true, message: '' };
  });
  const seen = {
    name,
    resource: { uid, createdAtMs: archivedSinceMs, lastBackup: outcomes.at(-1) },
    log: { ok: true, value: { pod: null, said: { sinceMs: archivedSinceMs, untilMs } } },
  } as unknown as Facts;
  const facts = { ...seen, ...(await observeRecovery(rules, { key, kube, resource, signal }, seen)) };
  const world = {
    rules,
    cluster,
    facts,
    resource: facts.resource,
    template: { backup },
    nowMs: archivedSinceMs,
  } as unknown as World;
  const conditions = [...backedUp(world), ...archivingCondition(world), ...offsiteCondition(world)];
  return {
    ...recoveryOf(world).recovery,
    condition: (type: string) => conditions.find((each) => each.type === type) ?? assert.fail(type),
    removeSpecBackup: () => kube.put(resourceTypeOf(rules.resource), { ...resource, spec: {} }),
    async accepts(spec: object): Promise<boolean> {
      const restore = { ...resource, spec: { ...spec, cluster: { name: 'copy' } } };
      const { source } = await restores.observe({ key, kube, resource: restore, signal });
      return source.ok && 'origin' in source.value && !source.value.unusable;
    },
  };
}

test('the status promises exactly what a Restore accepts, whatever has become of three backups', async () => {
  const all = states.flatMap((a) => states.flatMap((b) => states.map((c) => [a, b, c])));
  for (const backups of all) {
    const { pitrSince, latestBackup, condition, accepts } = await after(backups);
    const acceptsAt = (ms: number) => accepts({ of: { kind, name }, at: isoSeconds(ms) });
    const sinceMs = Date.parse(pitrSince ?? '');
    for (let ms = archivedSinceMs + hourMs / 2; ms < archivedSinceMs + 4 * hourMs; ms += hourMs)
      assert.equal(await acceptsAt(ms), ms >= sinceMs, `${backups} at ${isoSeconds(ms)}`);
    if (pitrSince) assert.ok(await acceptsAt(sinceMs), String(backups));
    assert.equal(condition('BackedUpContinuously').status === 'True', pitrSince !== undefined);
    const accepted = await Promise.all(backups.map((_, index) => accepts({ backup: `b${index}` })));
    assert.equal(latestBackup, accepted.includes(true) ? `b${accepted.lastIndexOf(true)}` : undefined);
    // Its files are still there, for a Restore with `from`.
    if (backups[2] !== 'no resource') assert.equal(condition('BackedUp').status === 'True', accepted[2]);
  }
});

test('without spec.backup, PITR can start from a backup that names its own destination', async () => {
  const { accepts, removeSpecBackup } = await after(['other bucket']);
  const acceptsAfter = (hours: number) =>
    accepts({ of: { kind, name }, at: isoSeconds(archivedSinceMs + hours * hourMs) });
  assert.equal(await acceptsAfter(2), false);
  removeSpecBackup();
  assert.deepEqual([await acceptsAfter(0.5), await acceptsAfter(2)], [false, true]);
});

test('without its VolumeSnapshots a cluster is not backed up, and the status names one', async () => {
  const { condition } = await after(['lost snapshot']);
  for (const type of ['BackedUp', 'BackedUpContinuously']) {
    assert.equal(condition(type).status, 'False');
    assert.match(condition(type).message, /there is no VolumeSnapshot \S+-data/);
  }
});

test('the status says what would be left if this Kubernetes cluster were lost', async () => {
  const left = async (...args: Parameters<typeof after>) => {
    const { condition, afterKubernetesLoss: { backup, writesUntil, maxLossSeconds } = {} } = await after(
      ...args,
    );
    return [condition('SurvivesKubernetesLoss').reason, backup, writesUntil ?? maxLossSeconds]
      .join(' ')
      .trim();
  };
  assert.equal(await left(['files', 'snapshot']), 'ArchiveOffsite b0 60');
  assert.equal(await left(['files', 'other bucket']), 'ArchiveOffsite b0 60');
  assert.equal(await left(['other bucket', 'snapshot']), 'BackupOffsite b0 2026-12-17T01:00:00Z');
  assert.equal(
    await left(['files'], bucket, archivedSinceMs + 2 * hourMs),
    'BackupOffsite b0 2026-12-17T02:00:00Z',
  );
  assert.equal(await left(['snapshot']), 'NothingOffsite');
  assert.equal(await left([]), 'NoneYet');
  for (const endpoint of [
    'http://minio:9000',
    'https://minio.storage.svc',
    'http://minio.storage.svc.cluster.local',
  ])
    assert.equal(await left(['files'], { s3: { ...bucket.s3, endpoint } }), 'NothingOffsite');
  assert.equal(
    await left(['files'], { s3: { ...bucket.s3, endpoint: 'https://s3.example.com' } }),
    'ArchiveOffsite b0 60',
  );
});
