import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Target } from '../../../controllers/restore/plan.ts';
import type { BackupPodFact } from '../../../members/backup/facts.ts';
import { decide } from '../../../reconciler/decide.ts';
import { digest } from '../../../reconciler/digest.ts';
import { type EtcdRestoreFacts, planner } from './restore.ts';

const spec = {
  etcdCluster: { name: 'example' },
  backupStorageType: 'S3',
  s3: { path: 'backups/etcd/example', awsSecret: 'aws' },
};
const origin = {
  to: { s3: { bucket: 'backups' } },
  folder: 'etcd/example',
  fileOf: 'etcd',
  isEncrypted: false,
  restore: 'r',
  askedAtMs: 0,
  image: 'quorate',
};
const cluster: Target = {
  uid: 'c',
  resourceVersion: '7',
  createdAtMs: 0,
  formed: true,
  isOurs: false,
  isDeleting: false,
  isReplaced: false,
  mayEnd: false,
  serves: true,
};
const pod: BackupPodFact = {
  name: `example-verify-${digest(['etcdrestore', origin.folder]).slice(0, 8)}`,
  uid: 'p',
  deleting: false,
  createdAtMs: 0,
  phase: 'Succeeded',
  ip: null,
  endedAtMs: 0,
  taken: null,
  isVerified: true,
  failed: null,
  trouble: null,
};

function planFor(more: Partial<EtcdRestoreFacts> = {}, target: Target | null = cluster) {
  const facts: EtcdRestoreFacts = {
    namespace: 'ns',
    isTaken: true,
    isOver: false,
    resource: {
      name: 'example',
      uid: 'r',
      resourceVersion: '1',
      generation: 1,
      createdAtMs: 0,
      isDone: false,
    },
    source: {
      ok: true,
      value: { origin, apiVersion: 'v', kind: 'EtcdCluster', clusterSpec: null, smallest: {}, of: null },
    },
    target: { ok: true, value: target },
    pods: { ok: true, value: [] },
    ...more,
  };
  const plan = decide(planner, { spec, facts, deleting: false, nowMs: 0 }).plan;
  return { ...plan, names: plan.steps.map(({ step }) => step) };
}

test('a restore handled by the old operator is never repeated', () => {
  const left = planFor({ isTaken: false, isOver: true });
  assert.deepEqual([left.reason, left.names], ['DoneBefore', []]);
  assert.deepEqual(planFor({ isTaken: false }).names, ['recordNotes']);
});

test('the snapshot is verified before it replaces any data, also for members without PVCs', () => {
  assert.deepEqual(planFor().names, ['createPod']);
  const whole = planFor({ pods: { ok: true, value: [pod] } });
  assert.deepEqual(whole.names, ['replaceData', 'deletePod']);
  const failed = { code: 'BACKUP_DAMAGED', message: 'it is damaged', retryable: false };
  const damaged = planFor({
    pods: { ok: true, value: [{ ...pod, phase: 'Failed', isVerified: false, failed }] },
  });
  assert.deepEqual(damaged.names, ['recordNotes']);
  assert.match(String(damaged.status?.['reason']), /it is damaged/);
});

test('a restore waits for a missing cluster and reports that', () => {
  const { names, status } = planFor({}, null);
  assert.deepEqual([names, status?.['succeeded']], [[], false]);
  assert.match(String(status?.['reason']), /no EtcdCluster example/);
});
