import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BackupPodFact } from '../../../members/backup/facts.ts';
import { type BackupJob, jobVariable } from '../../../members/backup/job.ts';
import type { StoredBackup } from '../../../members/backup/state.ts';
import type { Plan } from '../../../reconciler/contract.ts';
import { decide } from '../../../reconciler/decide.ts';
import { type EtcdBackupFacts, planner } from './backup.ts';

const startMs = Date.parse('2026-12-17T03:00:00Z');
const once = {
  etcdEndpoints: ['http://example-client:2379'],
  storageType: 'S3',
  s3: { path: 'backups/etcd/example', awsSecret: 'aws' },
};
const backupPolicy = { backupIntervalInSecond: 125, maxBackups: 4 };
const periodic = { ...once, backupPolicy };

const pod: BackupPodFact = {
  name: 'example-etcdbackup-1',
  uid: 'p',
  deleting: false,
  createdAtMs: 0,
  phase: 'Succeeded',
  ip: null,
  endedAtMs: 0,
  taken: { sizeBytes: 1, version: '3.4.23', revision: '42', from: 'example-1', deleted: [] },
  isVerified: false,
  failed: null,
  trouble: null,
};

interface Seen {
  notes?: StoredBackup | null;
  pods?: BackupPodFact[];
  isOver?: boolean;
  finalizers?: string[];
}

function planFor(spec: object, afterSeconds: number, seen: Seen = {}) {
  const { notes = null, pods = [], isOver = false, finalizers = null } = seen;
  const facts: EtcdBackupFacts = {
    namespace: 'ns',
    name: 'example',
    kinds: [],
    progress: null,
    image: 'quorate',
    isOver,
    resource: { uid: 'b', resourceVersion: '1', notes },
    cluster: { ok: true, value: null },
    pods: { ok: true, value: pods },
    createdAtMs: startMs,
    finalizers,
  };
  return decide(planner, { spec, facts, deleting: false, nowMs: startMs + afterSeconds * 1000 }).plan;
}

const stepsOf = ({ steps }: Plan) => steps.map(({ step }) => step);
const notedBy = ({ steps }: Plan): StoredBackup =>
  (steps.find(({ step }) => step === 'recordNotes') as { args: { notes: StoredBackup } }).args.notes;
function jobOf({ steps }: Plan): BackupJob {
  const { args } = steps.find(({ step }) => step === 'createPod') as {
    args: { object: { spec: { containers: { env: { name: string; value: string }[] }[] } } };
  };
  const variable = args.object.spec.containers[0]?.env.find(({ name }) => name === jobVariable);
  return JSON.parse(variable?.value ?? '');
}

test("the pod backs up the endpoints to the exact path, and the status uses the old operator's fields", () => {
  const begins = planFor(once, 0);
  const { hosts, folder, fileOf, isDated, to } = jobOf(begins);
  assert.deepEqual(
    [hosts, folder, fileOf, isDated],
    [['example-client:2379'], 'etcd/example', 'etcd', undefined],
  );
  assert.deepEqual(to, { s3: { bucket: 'backups', secret: 'aws', forcePathStyle: false } });
  const done = planFor(once, 10, { notes: notedBy(begins), pods: [pod] });
  assert.deepEqual(stepsOf(done), ['recordNotes']);
  const { conditions, ...report } = planFor(once, 11, { notes: notedBy(done) }).status ?? {};
  assert.deepEqual(report, {
    succeeded: true,
    etcdVersion: '3.4.23',
    etcdRevision: 42,
    lastSuccessDate: '2026-12-17T03:00:10Z',
  });
});

test('a backup handled by the old operator is left unchanged', () => {
  const left = planFor(once, 0, { isOver: true });
  assert.deepEqual([left.reason, left.steps, left.status], ['MadeBefore', [], undefined]);
});

test("a backup with the old operator's finalizer can be deleted", () => {
  const { steps } = planFor(periodic, 500, { finalizers: ['backup-operator-periodic', 'other'] });
  const [step] = steps.map(({ step, args }) => [step, args]);
  assert.deepEqual(step, ['letGo', { uid: 'b', resourceVersion: '1', finalizers: ['other'] }]);
  assert.deepEqual(planFor(periodic, 500, { finalizers: ['other'] }).steps, []);
});

test('a periodic backup runs at each interval, and always reports the last one', () => {
  const early = planFor(periodic, 100);
  assert.deepEqual([early.steps, early.requeueAfterMs], [[], 25_000]);
  const first = planFor(periodic, 125);
  assert.deepEqual([jobOf(first).isDated, jobOf(first).keep], [true, 4]);
  const notes = notedBy(planFor(periodic, 130, { notes: notedBy(first), pods: [pod] }));
  const idle = planFor(periodic, 140, { notes, pods: [pod] });
  assert.deepEqual([stepsOf(idle), idle.requeueAfterMs], [['deletePod'], 115_000]);
  assert.deepEqual(planFor(periodic, 255, { notes, pods: [{ ...pod, deleting: true }] }).steps, []);
  const second = planFor(periodic, 255, { notes });
  assert.deepEqual(stepsOf(second), ['recordNotes', 'createPod']);
  assert.equal(second.status?.['lastSuccessDate'], '2026-12-17T03:02:10Z');
  const failed = { code: 'STORE_REFUSED', message: 'no', retryable: false };
  const refused = { ...pod, phase: 'Failed', taken: null, failed };
  const over = notedBy(planFor(periodic, 260, { notes: notedBy(second), pods: [refused] }));
  const { status } = planFor(periodic, 261, { notes: over });
  const report = ['succeeded', 'Reason', 'lastSuccessDate'].map((field) => status?.[field]);
  assert.deepEqual(report, [false, 'no', '2026-12-17T03:02:10Z']);
});

test('each storage type resolves to the same location as in the old operator', () => {
  const at = (storageType: string, where: object) => jobOf(planFor({ ...once, storageType, ...where }, 0)).to;
  assert.deepEqual(at('ABS', { abs: { path: 'backups/x', absSecret: 's' } }), {
    azure: { container: 'backups', secret: 's' },
  });
  assert.deepEqual(at('GCS', { gcs: { path: 'backups/x' } }), { gcs: { bucket: 'backups' } });
  const oss = { path: 'backups/x', ossSecret: 's', endpoint: 'http://oss-eu-central-1.aliyuncs.com' };
  assert.deepEqual(at('OSS', { oss }), {
    s3: { bucket: 'backups', secret: 's', endpoint: 'http://s3.oss-eu-central-1.aliyuncs.com' },
  });
  const nowhere = { ...once.s3, endpoint: 'no address' };
  assert.match(planFor({ ...once, s3: nowhere }, 0).message, /spec\.s3: endpoint: /);
  assert.match(
    planFor({ ...once, storageType: 'GCS' }, 0).message,
    /spec\.gcs: is required for the storage type/,
  );
});
