import assert from 'node:assert/strict';
import { test } from 'node:test';
import { QuorateError } from '../../errors/catalogue.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { backupType } from '../../members/backup/backup-resource.ts';
import { originAnnotation, parseOrigin, replacementAnnotation } from '../../members/backup/origin.ts';
import { fetchContainer } from '../../members/backup/pod.ts';
import { restoreType } from '../../members/backup/restore-resource.ts';
import { createPvc } from '../../members/provision/member.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import type { CreateObject } from '../../members/steps/actions/objects.ts';
import { cluster, rules } from '../../members/testing/rules.ts';
import type { World } from '../../members/world.ts';
import { labelsOf } from '../../reconciler/contract.ts';
import { kubeWithRestores, name, namespace, putBackup, resource, type } from './testing/restores.ts';

test('two in-place restores of a cluster each run at most once, and the later one wins', async () => {
  for (const order of [
    ['early', 'late'],
    ['late', 'early'],
  ]) {
    const { kube, put, pass, annotations } = kubeWithRestores();
    kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
    const from = { kind: resource.kind, to: { claim: { name: 'backups' } } };
    const wanted = { name, replace: true };
    put('early', { from: { ...from, location: 'of/early' }, cluster: wanted });
    put('late', { from: { ...from, location: 'of/late' }, cluster: wanted }, '2026-12-17T03:00:01Z');
    const begun: string[] = [];
    const reasons: Record<string, string> = {};
    for (let round = 0; round < 8; round++) {
      // The worker ends after each write.
      for (const of of order) reasons[of] = await pass(of, 1);
      const { [replacementAnnotation]: next, ...others } = annotations();
      if (next === undefined) continue;
      begun.push(JSON.parse(next).folder);
      (kube.kept(type)[0] as KubeObject).metadata.annotations = { ...others, [originAnnotation]: next };
    }
    assert.equal(begun.at(-1), 'of/late');
    assert.equal(new Set(begun).size, begun.length, begun.join());
    assert.deepEqual(reasons, { early: 'Superseded', late: 'Beginning' });
    // The earlier backup is not restored even after the cluster is deleted.
    kube.remove(type, kube.kept(type)[0] as KubeObject);
    assert.equal(await pass('early'), 'Superseded');
  }
});

test('a recreated Restore does not run again, and a rejected one continues once corrected', async () => {
  const { kube, put, pass, annotations } = kubeWithRestores();
  kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  const refused = put('back', { from, cluster: { name } });
  assert.equal(await pass('back'), 'ClusterExists');
  assert.equal(await pass('back'), 'ClusterExists');
  const metadata = { ...refused.metadata, ...kube.kept(restoreType)[0]?.metadata, generation: 2 };
  kube.put(restoreType, { ...refused, metadata, spec: { from, cluster: { name, replace: true } } });
  assert.equal(await pass('back'), 'Verifying');
  assert.equal(await pass('back'), 'Replacing');
  const { [replacementAnnotation]: begun = '' } = annotations();
  const formed = JSON.stringify({ seeds: 1, lastNumber: 1, formed: true, version: '1' });
  const restored = { [originAnnotation]: begun, [stateAnnotation]: formed };
  (kube.kept(type)[0] as KubeObject).metadata.annotations = restored;
  const again = { ...refused.metadata, uid: 'another', creationTimestamp: '2026-12-18T03:00:00Z' };
  kube.remove(restoreType, kube.kept(restoreType)[0] as KubeObject);
  kube.put(restoreType, { ...refused, metadata: again, spec: { from, cluster: { name, replace: true } } });
  assert.equal(await pass('back'), 'Complete');
  assert.deepEqual(annotations(), restored);
});

test("a Restore is not complete while its cluster is down to release the backup's PVC", async () => {
  const { kube, put, pass, annotations } = kubeWithRestores();
  kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  put('back', { from, cluster: { name, replace: true } });
  assert.deepEqual([await pass('back'), await pass('back')], ['Verifying', 'Replacing']);
  const restored = kube.kept(type)[0] as KubeObject;
  restored.metadata.annotations = {
    [originAnnotation]: annotations()[replacementAnnotation] ?? '',
    [stateAnnotation]: JSON.stringify({ seeds: 1, lastNumber: 1, formed: true, version: '1' }),
  };
  const labels = { ...labelsOf({ engine: rules.name, namespace, name }), 'quorate.io/member': `${name}-1` };
  const member = { apiVersion: 'v1', metadata: { namespace, name: `${name}-1`, labels } };
  kube.put(resourceTypes.claim, { ...member, kind: 'PersistentVolumeClaim', spec: {} });
  const passWith = (status: string, readyMembers: number) => {
    restored['status'] = { readyMembers, conditions: [{ type: 'Available', status }] };
    return pass('back');
  };
  assert.equal(await passWith('True', 1), 'Beginning', 'the status has not seen the pod go');
  assert.equal(await passWith('False', 0), 'Beginning');
  kube.put(resourceTypes.pod, {
    ...member,
    kind: 'Pod',
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  assert.equal(await passWith('True', 1), 'Complete');
});

test("a Restore gives a way out if the members of its new cluster cannot share the backup's PVC", async () => {
  const { kube, put, pass, messages } = kubeWithRestores();
  const claim = kube.kept(resourceTypes.claim)[0] as KubeObject;
  claim['spec'] = { accessModes: ['ReadWriteOnce'] };
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  put('back', { from, cluster: { name, spec: {} } });
  assert.deepEqual([await pass('back'), await pass('back')], ['Verifying', 'Creating']);
  for (const nodeName of ['a', 'b']) {
    const member = `${name}-${nodeName}`;
    const labels = { ...labelsOf({ engine: rules.name, namespace, name }), 'quorate.io/member': member };
    kube.put(resourceTypes.pod, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { namespace, name: member, labels },
      spec: { nodeName, initContainers: [{ name: fetchContainer }] },
    });
  }
  const messageWith = async (status: string, reason: string) => {
    (kube.kept(type)[0] as KubeObject)['status'] = { conditions: [{ type: 'Degraded', status, reason }] };
    await pass('back');
    return messages.at(-1) ?? '';
  };
  const restoring = /is restoring the backup/;
  assert.match(await messageWith('False', 'NoHindrance'), restoring, 'the driver may allow it');
  assert.match(await messageWith('True', 'ImagePull'), restoring, 'the trouble has another cause');
  for (const reason of ['PodNotStarting', 'Unschedulable'])
    assert.match(
      await messageWith('True', reason),
      /cannot start: several members must mount PVC backups.*spec\.from\. Before that, delete this Restore and the cluster /,
    );
  claim['spec'] = { accessModes: ['ReadWriteMany'] };
  assert.match(await messageWith('True', 'PodNotStarting'), restoring, 'the PVC is not the cause');
});

test("a failed Restore's pod does not block the next Restore of that backup", async () => {
  const { kube, put, pass } = kubeWithRestores();
  kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  const wrongKey = { code: 'BACKUP_DAMAGED', message: 'the key does not fit', retryable: false };
  put('first', { from, cluster: { name, replace: true } });
  for (const reason of ['Verifying', 'BackupUnfit', 'BackupUnfit'])
    assert.equal(await pass('first', undefined, wrongKey), reason);
  put('second', { from, cluster: { name, replace: true } });
  assert.equal(await pass('second'), 'Verifying');
  // It must leave the new pod of the same name alone.
  assert.equal(await pass('first'), 'BackupUnfit');
  assert.equal(await pass('second'), 'Replacing');
});

test('no member stops while the backup does not fit, and the restore goes on once the size is raised', async () => {
  const { kube, put, pass, annotations, messages } = kubeWithRestores({
    volumes: { data: { bytes: 2 ** 30, archiveBytes: 1 } },
  });
  const spec = { storage: { size: '1Gi' } };
  kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec });
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  put('back', { from, at: '2026-12-17T02:00:00Z', cluster: { name, replace: true } });
  assert.deepEqual(
    [await pass('back'), await pass('back'), annotations()],
    ['Verifying', 'VolumeTooSmall', {}],
  );
  assert.match(messages.at(-1) ?? '', /is unchanged: the volumes are too small.*has 1Gi, and needs 1.0 GiB/);
  await kube.patch(type, namespace, name, { spec: { storage: { size: '2Gi' } } });
  assert.equal(await pass('back'), 'Replacing');
  assert.deepEqual(JSON.parse(annotations()[replacementAnnotation] ?? '').sizes, { data: '2Gi' });
});

test('the backup of an inert copy restores as one, unless the Restore says otherwise', async () => {
  for (const [asked, inert] of [
    [{}, 'server,egress'],
    [{ 'quorate.io/inert': 'none' }, 'none'],
  ] as const) {
    const { kube, put, pass, annotations } = kubeWithRestores({
      had: { inert: 'server,egress' },
      volumes: {},
    });
    putBackup(kube);
    put('r', { backup: 'b', cluster: { name: 'copy', spec: {} } });
    await kube.patch(restoreType, namespace, 'r', { metadata: { annotations: asked } });
    assert.deepEqual([await pass('r'), await pass('r')], ['Verifying', 'Creating']);
    assert.equal(annotations()['quorate.io/inert'], inert);
  }
});

test('a backup that is too old for its retention is restored with expiry off', async () => {
  const { kube, put, pass, annotations } = kubeWithRestores({ wouldExpire: true, volumes: {} });
  putBackup(kube);
  put('r', { backup: 'b', cluster: { name: 'copy', spec: {} } });
  assert.deepEqual([await pass('r'), await pass('r')], ['Verifying', 'Creating']);
  assert.equal(annotations()['quorate.io/inert'], 'expiry');
});

test("PITR uses the latest backup at the archive's destination", async () => {
  const { kube, put, pass } = kubeWithRestores();
  const [to, other] = [{ claim: { name: 'backups' } }, { claim: { name: 'other' } }];
  kube.put(type, {
    apiVersion: 'x/v1',
    kind: resource.kind,
    metadata: { namespace, name },
    spec: { backup: { to } },
  });
  const complete = { sizeBytes: 1, version: '1', from: 'a', deleted: [] };
  for (const [of, minute, place] of [
    ['early', 10, undefined],
    ['own', 20, to],
    ['elsewhere', 30, other],
  ] as const) {
    const ended = { at: `2026-12-17T01:${minute}:00Z`, complete };
    const notes = { to: place ?? to, folder: `in/${of}`, isEncrypted: false, attempt: 1, ended };
    kube.put(backupType, {
      apiVersion: 'quorate.io/v1alpha1',
      kind: 'Backup',
      metadata: { namespace, name: of, annotations: { [stateAnnotation]: JSON.stringify(notes) } },
      spec: { cluster: { kind: resource.kind, name }, ...(place && { to: place }) },
    });
  }
  const of = { kind: resource.kind, name };
  put('back', { of, at: '2026-12-17T02:00:00Z', cluster: { name, replace: true } });
  assert.equal(await pass('back'), 'Verifying');
  assert.match(JSON.stringify(kube.kept(resourceTypes.pod)), /in\/own/);
});

test('an earlier Restore of the same name does not count for another backup, or for a terminating cluster', async () => {
  const { kube, put, pass, annotations } = kubeWithRestores();
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  const origin = {
    to: from.to,
    folder: 'of/it',
    isEncrypted: false,
    image: 'q',
    restore: 'gone',
    restoreName: 'back',
  };
  const formed = JSON.stringify({ seeds: 1, lastNumber: 1, formed: true, version: '1' });
  kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
  Object.assign(annotations(), { [originAnnotation]: JSON.stringify(origin), [stateAnnotation]: formed });
  put('back', { backup: 'mistyped', cluster: { name, replace: true } });
  assert.equal(await pass('back'), 'NoBackup');
  kube.remove(restoreType, kube.kept(restoreType)[0] as KubeObject);
  (kube.kept(type)[0] as KubeObject).metadata.deletionTimestamp = '2026-12-17T03:00:00Z';
  put('back', { from, cluster: { name } });
  assert.equal(await pass('back'), 'ClusterEnding');
});

test('a Restore recognizes its cluster after the backup is deleted', async () => {
  const { kube, put, pass, annotations } = kubeWithRestores();
  const ended = { at: '2026-12-17T03:00:00Z' };
  const notes = {
    to: { claim: { name: 'backups' } },
    folder: 'of/it',
    isEncrypted: false,
    attempt: 1,
    ended,
  };
  const backup = kube.put(backupType, {
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Backup',
    metadata: { namespace, name: 'kept', annotations: { [stateAnnotation]: JSON.stringify(notes) } },
    spec: { cluster: { kind: resource.kind, name: 'before' } },
  });
  put('back', { backup: 'kept', cluster: { name, spec: {} } });
  assert.deepEqual([await pass('back'), await pass('back')], ['Verifying', 'Creating']);
  kube.remove(backupType, backup);
  assert.equal(await pass('back'), 'Beginning');
  const formed = { seeds: 1, lastNumber: 1, formed: true, version: '1' };
  annotations()[stateAnnotation] = JSON.stringify(formed);
  assert.equal(await pass('back'), 'Complete');
});

test('a Restore that is done replaces nothing again after kubectl replace has wiped all annotations', async () => {
  const { kube, put, pass, annotations } = kubeWithRestores();
  const ofCluster = { apiVersion: 'x/v1', kind: resource.kind, metadata: cluster, spec: {} };
  kube.put(type, ofCluster);
  put('back', {
    from: { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/old' },
    cluster: { name, replace: true },
  });
  for (let round = 0; round < 2; round++) await pass('back');
  const origin = parseOrigin(annotations()[replacementAnnotation]) ?? assert.fail();
  const facts = { resource: { origin }, claims: [], pods: [], facts: { claims: { ok: true, value: [] } } };
  const world = {
    ...facts,
    rules,
    cluster,
    template: rules.template({ version: '1', pod: {}, claim: {} }),
  } as unknown as World;
  for (const { args } of createPvc(world, 1)) kube.put(resourceTypes.claim, (args as CreateObject).object);
  kube.put(type, structuredClone(ofCluster));
  for (let round = 0; round < 3; round++) assert.equal(await pass('back'), 'Beginning');
  assert.deepEqual(annotations(), {});
});

test('a Restore says what blocks its cluster', async () => {
  const { kube, put, pass, messages } = kubeWithRestores();
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location: 'of/it' };
  put('back', { from, cluster: { name, spec: {} } });
  assert.deepEqual([await pass('back'), await pass('back')], ['Verifying', 'Creating']);
  (kube.kept(type)[0] as KubeObject)['status'] = { blocked: { evidence: 'the subject is wrong' } };
  assert.equal(await pass('back'), 'Beginning');
  assert.match(messages.at(-1) ?? '', /is blocked: the subject is wrong/);
});

/** Restores a backup of `name` as `copy`. Without `source`, that cluster does not exist. */
async function copyOf(
  source: { spec?: object; annotations?: Record<string, string> } | null,
  more = {},
  asked = {},
) {
  const { kube, put, pass, messages } = kubeWithRestores();
  const { spec = {}, annotations = {} } = source ?? {};
  if (source)
    kube.put(type, {
      apiVersion: 'x/v1',
      kind: resource.kind,
      metadata: { namespace, name, annotations },
      spec,
    });
  const selector = { app: 'orders', 'quorate.io/role': 'primary' };
  kube.put(resourceTypes.service, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { namespace, name: 'own' },
    spec: { selector },
  });
  putBackup(kube);
  put('r', { backup: 'b', cluster: { name: 'copy', spec: {} }, ...more });
  await kube.patch(restoreType, namespace, 'r', { metadata: { annotations: asked } });
  await pass('r');
  await pass('r');
  const copy = await kube.get(type, namespace, 'copy');
  return { inert: copy?.metadata.annotations?.['quorate.io/inert'], spec: copy?.['spec'], messages };
}

test('what is off in a copy follows from its kind, from its source, and from what the user asks', async () => {
  const pod = { sidecars: [{ name: 'shipper', image: 'shipper' }] };
  const source = { spec: { pod } };
  const location = `${resource.kind.toLowerCase()}/${namespace}/${name}/uid/today`;
  const from = { kind: resource.kind, to: { claim: { name: 'backups' } }, location };
  for (const [inert, copy] of [
    ['server,sidecars,expiry,egress', copyOf(source, { drill: true })],
    ['server,expiry,egress', copyOf(null, { cluster: { name: 'copy', spec: {}, temporary: true } })],
    ['server,sidecars', copyOf(source)],
    ['server', copyOf(source, { cluster: { name: 'copy', spec: { pod } } })],
    ['server', copyOf(source, { from })],
    [undefined, copyOf(null, { from })],
    [undefined, copyOf(null)],
    ['none', copyOf(source, {}, { 'quorate.io/inert': 'none' })],
    ['egress', copyOf({ annotations: { 'quorate.io/inert-copies': 'egress' } }, { drill: true })],
  ] as const)
    assert.deepEqual([(await copy).inert, (await copy).spec !== undefined], [inert, true]);
  const mistyped = await copyOf(source, {}, { 'quorate.io/inert': 'nome' });
  assert.equal(mistyped.spec, undefined);
  assert.match(mistyped.messages.join(), /must be "none"/);
});

test("a user's Service that selects the source does not select its copy", async () => {
  const { spec } = await copyOf({ spec: { pod: { labels: { app: 'orders', team: 'shop' } } } });
  assert.deepEqual(Object(spec).pod.labels, { team: 'shop' });
});

function restoreInPlace() {
  const made = kubeWithRestores();
  made.kube.put(type, { apiVersion: 'x/v1', kind: resource.kind, metadata: { namespace, name }, spec: {} });
  putBackup(made.kube);
  made.put('r', { backup: 'b', cluster: { name, replace: true, temporary: true } });
  return made;
}

test('no member stops while the quota has no room for the new PVCs', async () => {
  const { kube, pass, annotations } = restoreInPlace();
  const ownerReferences = [{ apiVersion: 'x/v1', kind: resource.kind, name, uid: 'uid', controller: true }];
  for (const each of ['a', 'b'])
    kube.put(resourceTypes.claim, {
      ...{
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        spec: { resources: { requests: { storage: '1Gi' } } },
      },
      metadata: {
        namespace,
        name: each,
        ownerReferences,
        labels: labelsOf({ engine: rules.name, namespace, name }),
      },
    });
  kube.dryRunCreate = (_, { spec }) =>
    Promise.reject(new QuorateError('KUBE_QUOTA_EXCEEDED', JSON.stringify(spec)));
  await pass('r');
  await assert.rejects(pass('r'), /2Gi/);
  assert.equal(annotations()[replacementAnnotation], undefined);
});

test('a Restore reports the failure of its cluster, and does not run again after an undo', async () => {
  const { kube, pass, annotations } = restoreInPlace();
  await pass('r');
  await pass('r');
  const origin = JSON.parse(annotations()[replacementAnnotation] ?? '');
  assert.equal(origin.inert, undefined);
  delete annotations()[replacementAnnotation];
  annotations()[originAnnotation] = JSON.stringify(origin);
  const conditions = [{ type: 'RestoreFailed', status: 'True', message: 'refused' }];
  Object.assign(kube.kept(type)[0] ?? {}, { status: { conditions } });
  assert.equal(await pass('r'), 'RestoreFailed');
  annotations()[originAnnotation] = JSON.stringify({ ...origin, isUndone: true });
  assert.deepEqual(
    [await pass('r'), await pass('r'), annotations()[replacementAnnotation]],
    ['Undone', 'Undone', undefined],
  );
});
