import assert from 'node:assert/strict';
import { test } from 'node:test';
import { backupSpec } from '../../members/backup/backup-resource.ts';
import type { BackupFacts, BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
import type { StoredBackup } from '../../members/backup/state.ts';
import { backupJob } from './job.ts';
import { plan } from './plan.ts';

const nowMs = Date.parse('2026-12-17T03:00:00Z');
const to = { claim: { name: 'backups' } };
const spec = backupSpec.parse({ cluster: { kind: 'Shop', name: 'orders' }, to });
const cluster = { engine: 'shop', kind: 'Shop', name: 'orders', uid: 'c', place: null, hosts: ['orders-1'] };
const begun: StoredBackup = {
  to,
  folder: 'shop/ns/orders/c/20261217T030000-b-1',
  isEncrypted: false,
  attempt: 1,
};
const ownPod: BackupPodFact = {
  name: 'daily-backup-1',
  uid: 'p',
  deleting: false,
  createdAtMs: nowMs,
  phase: 'Running',
  ip: '10.0.0.1',
  endedAtMs: null,
  taken: null,
  isVerified: false,
  failed: null,
  trouble: null,
};
const taken = { sizeBytes: 2048, version: '1.0.0', from: 'orders-1', deleted: [] };

function planFor(more: Partial<BackupFacts> & { notes?: StoredBackup }, given = spec) {
  const { notes = null, ...facts } = more;
  return plan(
    given,
    {
      namespace: 'ns',
      name: 'daily',
      kinds: ['Shop'],
      progress: null,
      image: 'quorate',
      resource: { uid: 'b', resourceVersion: '1', notes },
      cluster: { ok: true, value: cluster },
      pods: { ok: true, value: [] },
      ...facts,
    },
    nowMs,
  );
}

const pods = (pod: Partial<BackupPodFact> = {}): BackupFacts['pods'] => ({
  ok: true,
  value: [{ ...ownPod, ...pod }],
});
const notedBy = ({ steps }: ReturnType<typeof plan>): StoredBackup => {
  const step = steps.find(({ step: name }) => name === 'recordNotes');
  return (step as { args: { notes: StoredBackup } }).args.notes;
};
const stepsOf = ({ steps }: ReturnType<typeof plan>) => steps.map(({ step }) => step);

test('an attempt is recorded before its pod is created, and has its own folder', () => {
  const first = planFor({});
  assert.deepEqual(stepsOf(first), ['recordNotes', 'createPod']);
  assert.deepEqual(notedBy(first), begun);
});

test("a bucket other than the cluster's needs encryption, or its waiver", () => {
  const bucket = backupSpec.parse({ ...spec, to: { s3: { bucket: 'exports' } } });
  const own = bucket.to ?? assert.fail();
  const refused = planFor({}, bucket);
  assert.deepEqual([refused.reason, refused.steps], ['InvalidSpec', []]);
  assert.match(refused.blocked?.action ?? '', /spec\.encryption, .* spec\.allowUnencryptedBackups: true/);
  const encryption = { secret: 'key' };
  const placed = (place: ClusterFact['place']) => ({
    cluster: { ok: true, value: { ...cluster, place } } as const,
  });
  assert.equal(planFor(placed({ to }), bucket).reason, 'InvalidSpec');
  assert.equal(planFor({ notes: begun }, bucket).reason, 'InvalidSpec', 'it began elsewhere');
  for (const allowed of [
    planFor({}, { ...bucket, encryption }),
    planFor({}, { ...bucket, allowUnencryptedBackups: true }),
    planFor(placed({ to, encryption }), bucket),
    planFor(placed({ to: own }), bucket),
    planFor({ notes: { ...begun, to: own } }, bucket),
  ])
    assert.equal(allowed.reason, 'Beginning');
  const ended = { at: '2026-12-17T03:00:00Z', complete: taken };
  assert.equal(planFor({ notes: { ...begun, to: own, ended } }, bucket).reason, 'Complete');
});

test('a lost pod starts another attempt, up to six', () => {
  const second = planFor({ notes: begun });
  const { attempt, folder } = notedBy(second);
  assert.deepEqual([attempt, folder], [2, 'shop/ns/orders/c/20261217T030000-b-2']);
  const last = planFor({ notes: { ...begun, attempt: 6 } });
  assert.deepEqual([last.reason, stepsOf(last)], ['Failed', ['tellCluster', 'recordNotes']]);
});

test('the result is recorded before the pod is deleted, and expired Backups are deleted', () => {
  const deleted = ['shop/ns/orders/c/old'];
  const done = planFor({ notes: begun, pods: pods({ phase: 'Succeeded', taken: { ...taken, deleted } }) });
  assert.deepEqual(stepsOf(done), ['tellCluster', 'forgetBackups', 'recordNotes']);
  const notes = notedBy(done);
  const after = planFor({ notes, pods: pods() });
  assert.deepEqual([after.reason, stepsOf(after)], ['Complete', ['deletePod']]);
  assert.deepEqual([after.status?.['state'], after.status?.['size']], ['Complete', '2.0 KiB']);
  assert.deepEqual(planFor({ notes }).steps, []);
});

test('a pod that never starts fails its attempt, and is deleted before the next', () => {
  const since = nowMs - 11 * 60_000;
  const stuck = { phase: 'Pending', createdAtMs: since, trouble: 'secret "key" not found' };
  const again = planFor({ notes: begun, pods: pods(stuck) });
  assert.deepEqual(stepsOf(again), ['recordNotes', 'deletePod', 'createPod']);
  const name = 'daily-backup-6';
  const last = planFor({ notes: { ...begun, attempt: 6 }, pods: pods({ ...stuck, name }) });
  assert.deepEqual(
    [last.reason, last.message],
    ['Failed', 'pod daily-backup-6 did not start within 10 minutes: secret "key" not found'],
  );
});

test('the status tells a frozen pod from one that has just started', () => {
  const messageIf = (createdAtMs: number): string =>
    planFor({ notes: begun, pods: pods({ isUnready: true, createdAtMs }) }).message;
  assert.match(messageIf(nowMs - 120_000), /frozen/);
  assert.match(messageIf(nowMs - 5000), /is starting$/);
});

test('an attempt that had to give way says why, and a later one does not', () => {
  const messageIf = (atMs: number): string =>
    planFor({
      notes: begun,
      pods: pods({ phase: 'Failed', endedAtMs: nowMs }),
      cluster: { ok: true, value: { ...cluster, gaveWay: { atMs, why: 'the primary has changed' } } },
    }).message;
  assert.match(messageIf(nowMs), /^attempt 1 failed: .*the primary has changed$/);
  assert.doesNotMatch(messageIf(nowMs - 1), /primary/);
});

test('the status shows the progress', () => {
  const describe = (progress: BackupFacts['progress']) => {
    const { status, message } = planFor({ notes: begun, pods: pods(), progress });
    return [message, status?.['size']];
  };
  assert.match(String(describe(null)), /^pod daily-backup-1 is running, but .* port 8080.*NetworkPolicy.*,$/);
  assert.deepEqual(describe({ doneBytes: 2048, waitsFor: 'the destination' }), [
    '2.0 KiB copied; no progress: waiting for the destination',
    '2.0 KiB',
  ]);
  assert.deepEqual(describe({ doneBytes: 2048 }), ['2.0 KiB copied', '2.0 KiB']);
  assert.deepEqual(describe({ doneBytes: 2048, expectedBytes: 4096 }), [
    '2.0 KiB of about 4.0 KiB copied',
    '2.0 KiB',
  ]);
});

test('retention spares a backup that a Restore needs', () => {
  const made = planFor({ needed: ['shop/ns/orders/c/old'] }, { ...spec, keep: 1 });
  assert.match(JSON.stringify(made.steps[1]?.args), /spared.*orders\/c\/old/);
});

test('a transient error is retried after a delay, and a permanent one is not', () => {
  const failed = (retryable: boolean) => ({ code: 'X', message: 'no bucket', retryable });
  const end = { notes: begun, pods: pods({ phase: 'Failed', endedAtMs: nowMs, failed: failed(true) }) };
  const again = planFor(end);
  assert.deepEqual([again.reason, again.steps, again.requeueAfterMs], ['Retrying', [], 10_000]);
  const over = planFor({ notes: begun, pods: pods({ phase: 'Failed', failed: failed(false) }) });
  assert.deepEqual([over.reason, over.message], ['Failed', 'no bucket']);
});

test('without a cluster, a ready member or a destination it waits, and says why', () => {
  const none = { ok: true, value: null } as const;
  assert.equal(planFor({ cluster: none }).reason, 'NoCluster');
  assert.equal(planFor({ cluster: { ok: true, value: { ...cluster, hosts: [] } } }).reason, 'NoMember');
  const { to: _nowhere, ...rest } = spec;
  assert.match(planFor({}, rest).blocked?.action ?? '', /spec\.backup\.to of Shop orders/);
  assert.match(planFor({ kinds: ['Redis'] }).blocked?.action ?? '', /Redis/);
});

test("the destination defaults to the cluster's", () => {
  const place = { to: { s3: { bucket: 'orders' } }, encryption: { secret: 'key' } };
  const { to: _nowhere, ...rest } = spec;
  const begins = planFor({ cluster: { ok: true, value: { ...cluster, place } } }, rest);
  assert.deepEqual(notedBy(begins).to, place.to);
  assert.match(JSON.stringify(begins.steps[1]?.args), /"secretName":"key"/);
});

test("a cluster's encryption also applies to another destination, and a key can be set alone", () => {
  const place = { to: { s3: { bucket: 'orders' } }, encryption: { secret: 'key' } };
  const found = { cluster: { ok: true, value: { ...cluster, place } } } as const;
  const elsewhere = notedBy(planFor(found));
  assert.deepEqual([elsewhere.to, elsewhere.encryption], [to, place.encryption]);
  const { to: _nowhere, ...rest } = spec;
  const other = notedBy(planFor(found, { ...rest, encryption: { secret: 'other' } }));
  assert.deepEqual([other.to, other.encryption, other.isEncrypted], [place.to, { secret: 'other' }, true]);
});

const volumes = [3, 2, 1].map((n) => ({
  host: `orders-${n}`,
  claim: `orders-${n}`,
  node: `node${n}`,
  uid: 999,
}));
const withVolumes = { ok: true, value: { ...cluster, volumes } } as const;

test("a pod that reads a member's PVC runs on its node, as its user, and cannot write to it", () => {
  const created = planFor({ cluster: withVolumes }).steps.find(({ step }) => step === 'createPod');
  const text = JSON.stringify(created?.args);
  assert.match(text, /"key":"metadata.name","operator":"In","values":\["node3"\]/);
  assert.match(text, /"runAsUser":999/);
  assert.match(text, /"claimName":"orders-3","readOnly":true/);
});

test('a retry reads the same member, unless that member or its node was the problem', () => {
  const next = (volumeOf: string, pod: Partial<BackupPodFact>) =>
    notedBy(planFor({ cluster: withVolumes, notes: { ...begun, volumeOf }, pods: pods(pod) })).volumeOf;
  const failed = (code: string) => ({ phase: 'Failed', failed: { code, message: '', retryable: true } });
  assert.equal(next('orders-2', failed('STORE_UNREACHABLE')), 'orders-2');
  assert.equal(next('orders-2', failed('BACKUP_MEMBER_UNFIT')), 'orders-1');
  assert.equal(next('orders-1', failed('BACKUP_MEMBER_UNFIT')), 'orders-3');
  assert.equal(next('orders-3', { phase: 'Pending', createdAtMs: 0 }), 'orders-2');
  assert.equal(next('orders-9', failed('STORE_UNREACHABLE')), 'orders-3');
});

test("at a schedule's destination, another keep applies only to that backup", () => {
  const scheduled = { ...cluster, place: { to }, upkeep: { keep: 7 } };
  const keepsOf = (keep: string | number, where = to) => {
    const job = backupJob(
      { ...spec, keep },
      scheduled,
      { ...begun, to: where },
      { ...cluster, namespace: 'ns' },
    );
    return [job.keep, job.ownKeep];
  };
  assert.deepEqual(
    [keepsOf('1h'), keepsOf(7), keepsOf('1h', { claim: { name: 'other' } })],
    [
      [7, '1h'],
      [7, undefined],
      ['1h', undefined],
    ],
  );
});
