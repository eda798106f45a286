import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BackupPodFact } from '../../members/backup/facts.ts';
import { restoreSpec } from '../../members/backup/restore-resource.ts';
import { digest } from '../../reconciler/digest.ts';
import type { AnnotateCluster } from '../backup/plan.ts';
import type { DrillFact } from './drill.ts';
import { stagesOf } from './observe-drill.ts';
import { plan, type RestoreFacts, type Target } from './plan.ts';

const nowMs = Date.parse('2026-12-17T03:00:00Z');
const origin = {
  restore: 'back',
  to: { claim: { name: 'backups' } },
  folder: 'shop/1',
  isEncrypted: false,
  askedAtMs: nowMs,
  image: 'quorate:1',
};
const cluster: Target = {
  uid: 'c',
  resourceVersion: '7',
  createdAtMs: nowMs,
  isOurs: false,
  isDeleting: false,
  isReplaced: false,
  formed: true,
  mayEnd: true,
  serves: true,
};
const reader: BackupPodFact = {
  name: `orders-verify-${digest(['restore', 'shop/1']).slice(0, 8)}`,
  uid: 'p',
  deleting: false,
  createdAtMs: 0,
  phase: 'Running',
  ip: '10.0.0.1',
  endedAtMs: null,
  taken: null,
  isVerified: false,
  failed: null,
  trouble: null,
};

const verified = { phase: 'Succeeded', isVerified: true, endedAtMs: nowMs };

function planFor(
  target: Partial<Target> | null,
  {
    replace = true,
    pod,
    member,
    at,
    askedAtMs = nowMs,
  }: {
    replace?: boolean;
    pod?: Partial<BackupPodFact>;
    member?: string;
    at?: string;
    askedAtMs?: number;
  } = {},
) {
  const facts: RestoreFacts = {
    namespace: 'ns',
    resource: {
      name: 'back',
      uid: 'r',
      resourceVersion: '1',
      generation: 1,
      createdAtMs: askedAtMs,
      isDone: false,
    },
    source: {
      ok: true,
      value: {
        origin: { ...origin, ...(at && { at }) },
        apiVersion: 'v1',
        kind: 'Shop',
        clusterSpec: { size: 3 },
        smallest: {},
        of: { name: 'orders', uid: 'c' },
        ...(member && { member }),
      },
    },
    target: { ok: true, value: target && { ...cluster, ...target } },
    pods: { ok: true, value: pod ? [{ ...reader, ...pod }] : [] },
  };
  const decided = plan(
    restoreSpec.parse({ backup: 'b', cluster: { name: 'orders', replace } }),
    facts,
    nowMs,
  );
  return [decided.reason, ...decided.steps.map(({ step }) => step)];
}

test('a new cluster is restored from the backup, and the result is recorded', () => {
  assert.deepEqual(planFor(null), ['Creating', 'createCluster']);
  assert.deepEqual(planFor({ isOurs: true, formed: false }), ['Beginning']);
  assert.deepEqual(planFor({ isOurs: true }), ['Complete', 'recordNotes']);
});

test('a cluster is created for PITR only if the archive covers the target time', () => {
  const at = '2026-12-17T02:00:00.000Z';
  const name = `orders-verify-${digest(['restore', 'shop/1', at]).slice(0, 8)}`;
  assert.deepEqual(planFor(null, { at }), ['Verifying', 'createPod']);
  assert.deepEqual(planFor(null, { at, pod: reader }), ['Verifying', 'createPod'], 'that is of another one');
  const failed = { code: 'LOG_MISSING', message: 'not kept', retryable: false };
  const refused = { name, phase: 'Failed', failed };
  assert.deepEqual(planFor(null, { at, pod: refused }), ['BackupUnfit', 'recordNotes']);
  assert.deepEqual(planFor(null, { at, pod: { ...verified, name } }), [
    'Creating',
    'createCluster',
    'deletePod',
  ]);
});

test('an existing cluster is overwritten only on request, and only if its PVCs can be retained', () => {
  // Both are final, so neither runs weeks later during a brief outage.
  assert.deepEqual(planFor({}, { replace: false }), ['ClusterExists', 'recordNotes']);
  assert.deepEqual(planFor({ mayEnd: false }), ['NoClaims', 'recordNotes']);
  assert.deepEqual(planFor({ isDeleting: true }, { replace: false }), ['ClusterEnding']);
});

test('the whole backup is read before it replaces anything', () => {
  assert.deepEqual(planFor({}), ['Verifying', 'createPod']);
  assert.deepEqual(planFor({}, { pod: {} }), ['Verifying']);
  assert.deepEqual(planFor({}, { pod: verified }), ['Replacing', 'replaceData', 'deletePod']);
  assert.deepEqual(planFor({ isReplaced: true }), ['Replacing']);
});

test('an interrupted verification does not count', () => {
  const ended = { phase: 'Succeeded', endedAtMs: nowMs - 10_000 };
  assert.deepEqual(planFor({}, { pod: ended }), ['Retrying', 'deletePod']);
});

test('a Restore that cannot start within a day fails', () => {
  const dayMs = 24 * 3_600_000;
  const tooLate = ['TooLate', 'recordNotes'];
  assert.deepEqual(planFor({}, { askedAtMs: nowMs - dayMs - 1 }), tooLate);
  assert.deepEqual(planFor({}, { askedAtMs: nowMs - dayMs - 1, pod: {} }), ['Verifying']);
  assert.deepEqual(planFor({}, { pod: { ...verified, endedAtMs: nowMs - dayMs - 1 } }), tooLate);
});

test('a corrupt backup replaces nothing, and unreachable storage is retried', () => {
  const failed = { code: 'BACKUP_DAMAGED', message: 'not as it was kept', retryable: false };
  assert.deepEqual(planFor({}, { pod: { phase: 'Failed', failed } }), ['BackupUnfit', 'recordNotes']);
  const late = { ...failed, retryable: true };
  const pod = { phase: 'Failed', failed: late, endedAtMs: nowMs - 1000 };
  assert.deepEqual(planFor({}, { pod }), ['Retrying']);
  assert.deepEqual(planFor({}, { pod: { ...pod, endedAtMs: nowMs - 10_000 } }), ['Retrying', 'deletePod']);
});

test('a single-member backup never overwrites a cluster that is available again', () => {
  const only = { member: 'orders-3', pod: verified };
  assert.deepEqual(planFor({ serves: false }, only), ['Replacing', 'replaceData', 'deletePod']);
  assert.deepEqual(planFor({}, only), ['ServesAgain', 'recordNotes']);
  assert.deepEqual(planFor({ uid: 'another' }, only), ['Replacing', 'replaceData', 'deletePod']);
});

test('a drill reads the restored data, reports the result on the cluster, and cleans up', () => {
  const hourMs = 3_600_000;
  const members = {
    engine: 'shop',
    kind: 'Shop',
    name: 'orders-drill',
    uid: 'd',
    place: null,
    hosts: ['orders-drill-0.orders-drill.ns.svc'],
  };
  /** `formed` is `null` before there is a cluster. */
  const endOf = (
    formed: boolean | null,
    afterMs: number,
    pod?: Partial<BackupPodFact>,
    drill?: DrillFact,
    more?: Partial<Target>,
  ) => {
    const facts: RestoreFacts = {
      ...(drill && { drill: { ok: true, value: drill } }),
      namespace: 'ns',
      resource: {
        name: 'd',
        uid: 'r',
        resourceVersion: '1',
        generation: 1,
        createdAtMs: nowMs,
        isDone: false,
      },
      source: {
        ok: true,
        value: {
          origin,
          apiVersion: 'v1',
          kind: 'Shop',
          clusterSpec: {},
          smallest: {},
          of: { name: 'orders', uid: 'c' },
          counts: { keys: 5 },
        },
      },
      target: {
        ok: true,
        value: formed === null ? null : { ...cluster, isOurs: true, formed, members, ...more },
      },
      pods: {
        ok: true,
        value: pod ? [{ ...reader, name: 'd-read', createdAtMs: nowMs + 9000, ...pod }] : [],
      },
    };
    const spec = restoreSpec.parse({ backup: 'b', cluster: { name: 'orders-drill' }, drill: true });
    const { reason, steps } = plan(spec, facts, nowMs + afterMs);
    const [tell] = steps.map(({ args }) => (args as Partial<AnnotateCluster>).last?.message);
    return [reason, steps.map(({ step }) => step), tell];
  };
  const reported = ['tellCluster', 'deleteRequest'];
  const never = 'the restored cluster did not become available within 12 h';
  const first = { name: reader.name.replace('orders', 'orders-drill') };
  assert.deepEqual(endOf(null, 0), ['Verifying', ['createPod'], undefined]);
  assert.deepEqual(endOf(null, 0, { ...first, ...verified }), [
    'Creating',
    ['createCluster', 'deletePod'],
    undefined,
  ]);
  const damaged = { code: 'DAMAGED', message: 'it is damaged', retryable: false };
  const refuted = ['Refuted', reported, 'the backup cannot be restored: it is damaged'];
  assert.deepEqual(endOf(null, 0, { ...first, phase: 'Failed', failed: damaged }), refuted);
  assert.deepEqual(endOf(false, 0, undefined, undefined, { invalid: 'too small' }), [
    'Refuted',
    reported,
    'the spec of the restored cluster is invalid: too small',
  ]);
  assert.deepEqual(endOf(false, hourMs), ['Beginning', [], undefined]);
  assert.deepEqual(endOf(false, 12 * hourMs), ['Refuted', reported, never]);
  assert.deepEqual(endOf(true, 60_000), ['Reading', ['createPod'], undefined]);
  assert.deepEqual(endOf(true, 60_000, {}), ['Reading', [], undefined]);
  const all = 'the backup was restored, served within 9 s, and was read: 6 keys';
  assert.deepEqual(endOf(true, 60_000, { counts: { keys: 6 } }), ['Proven', reported, all]);
  const less = 'the backup has at least 5 keys, but the restored cluster has 1 key';
  assert.deepEqual(endOf(true, 60_000, { counts: { keys: 1 } }), ['Refuted', reported, less]);
  const failed = { code: 'UNREACHABLE', message: 'it does not answer', retryable: true };
  const lost = { phase: 'Failed', failed, endedAtMs: nowMs };
  assert.deepEqual(endOf(true, 60_000, lost), ['Reading', ['deletePod'], undefined]);
  const unread = 'the backup was restored, and could not be read: it does not answer';
  assert.deepEqual(endOf(true, 12 * hourMs, lost), ['Refuted', reported, unread]);

  const at = (hours: number) => new Date(nowMs + hours * hourMs).toISOString();
  const fetching = (state: object, restartPolicy?: string) =>
    stagesOf([
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'm' },
        spec: { initContainers: [{ name: 'fetch', restartPolicy }] },
        status: { initContainerStatuses: [{ name: 'fetch', state }] },
      },
    ]);
  const after = (hours: number, drill: DrillFact) => endOf(false, hours * hourMs, undefined, drill)[0];
  assert.equal(after(40, fetching({ running: { startedAt: at(1) } })), 'Beginning');
  assert.equal(after(40, fetching({ running: { startedAt: at(39) } })), 'Refuted', 'a late retry');
  assert.equal(after(40, fetching({ running: { startedAt: at(1) } }, 'Always')), 'Refuted', 'a sidecar');
  const ended = (exitCode: number) => fetching({ terminated: { exitCode, finishedAt: at(40) } });
  assert.deepEqual(
    [after(51, ended(0)), after(52, ended(0)), after(41, ended(1))],
    ['Beginning', 'Refuted', 'Refuted'],
  );
  const none = stagesOf([]);
  assert.deepEqual(endOf(true, 40 * hourMs, undefined, none), ['Reading', ['createPod'], undefined]);
  assert.deepEqual(endOf(true, 40 * hourMs, { phase: 'Running' }, none), ['Reading', [], undefined]);
  assert.deepEqual(endOf(true, 40 * hourMs, lost, none), ['Refuted', reported, unread]);
  assert.deepEqual(endOf(null, 0, undefined, { ...none, earlier: 'e' }), [
    'Refuted',
    ['deleteRequest'],
    undefined,
  ]);
});

test('a cluster that follows a source is not restored in place', () => {
  assert.deepEqual(planFor({ follows: true }, { pod: verified }), ['NotInPlace', 'recordNotes']);
});
