import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { type KubeObject, labels, ownerAnnotation, resourceTypes } from '../../libs/kube/object.ts';
import { type EventContext, eventOf, placeOf, vanishedEventOf, type WatchedKind } from './event.ts';
import { redact } from './redact.ts';

const engines = new Map([['e.io/EtcdCluster', 'etcd']]);
const context: EventContext = { kube: 'local', engines, digestKey: 'k'.repeat(32) };
const now = new Date('2026-01-02T03:04:05Z');
const etcdCluster = {
  group: 'e.io',
  version: 'v1',
  kind: 'EtcdCluster',
  plural: 'etcdclusters',
  namespaced: true,
};
const custom: WatchedKind = { type: etcdCluster, engine: 'etcd' };
const pods: WatchedKind = { type: resourceTypes.pod };

const ours = { [labels.managedBy]: 'quorate', [labels.engine]: 'etcd', [labels.cluster]: 'db' };

function object(metadata: Partial<KubeObject['metadata']>, rest: object = {}): KubeObject {
  const standard = { name: 'db-1', namespace: 'prod', uid: 'u1', resourceVersion: '7' };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { ...standard, ...metadata }, ...rest };
}

describe('the subject of an object', () => {
  test('a custom resource is its own cluster', () => {
    const place = placeOf(object({ name: 'my.db' }), custom, context);
    assert.deepEqual(place, { subject: 'quorate.events.local.etcd.prod.my_db.etcdclusters.my_db' });
  });

  test('every other object has its cluster from its labels and its namespace', () => {
    const place = placeOf(object({ labels: ours }), pods, context);
    assert.deepEqual(place, { subject: 'quorate.events.local.etcd.prod.db.pods.db-1' });
  });

  test('an object whose labels were changed still belongs to the cluster that owns it', () => {
    const owner = { apiVersion: 'e.io/v1', kind: 'EtcdCluster', name: 'db', uid: 'u', controller: true };
    for (const changed of [{}, { ...ours, [labels.cluster]: 'another' }]) {
      const noted = { annotations: { [ownerAnnotation]: JSON.stringify(owner) } };
      for (const owned of [{ ownerReferences: [owner] }, noted]) {
        const place = placeOf(object({ labels: changed, ...owned }), pods, context);
        assert.deepEqual(place, { subject: 'quorate.events.local.etcd.prod.db.pods.db-1' });
      }
    }
  });

  test('an object of a related kind belongs to the cluster that it names, of whichever engine', () => {
    const backups = (engine: string, owned: string): NonNullable<WatchedKind['related']>[number] => ({
      engine,
      clusterOf({ spec }) {
        const { cluster } = spec as { cluster: { kind: string; name: string } };
        return cluster.kind === owned ? cluster.name : undefined;
      },
    });
    const type = { group: 'e.io', version: 'v1', kind: 'Backup', plural: 'backups', namespaced: true };
    const kind = { type, related: [backups('redis', 'Redis'), backups('etcd', 'EtcdCluster')] };
    const placeFor = (cluster: object) =>
      placeOf(object({ name: 'daily' }, { spec: { cluster } }), kind, context);
    assert.deepEqual(placeFor({ kind: 'EtcdCluster', name: 'db' }), {
      subject: 'quorate.events.local.etcd.prod.db.backups.daily',
    });
    assert.ok('reason' in placeFor({ kind: 'Nothing', name: 'db' }));
  });

  test('without the labels, with an unknown engine or a name that no subject can have, there is none', () => {
    const reasonOf = (metadata: Partial<KubeObject['metadata']>) => {
      const place = placeOf(object(metadata), pods, context);
      return 'reason' in place ? place.reason : place.subject;
    };
    assert.equal(reasonOf({}), 'unlabelled');
    assert.equal(reasonOf({ labels: { ...ours, [labels.engine]: 'nosuch' } }), 'unlabelled');
    assert.equal(reasonOf({ labels: { ...ours, [labels.cluster]: '' } }), 'unlabelled');
    assert.equal(reasonOf({ labels: { ...ours, [labels.cluster]: 'a_b' } }), 'bad-name');
  });
});

describe('the event of a change', () => {
  test('has the same id wherever it is made', () => {
    const change = object({ managedFields: [{}] }, { spec: { a: 1 } });
    const [one, other] = [0, 1].map(() => eventOf(change, 'modified', context, now));
    assert.equal(one?.id, 'u1/7/modified');
    assert.equal(one?.id, other?.id);
    assert.equal(one?.type, 'io.quorate.kube.modified');
    assert.equal(one?.source, 'quorate/watcher/local');
    assert.equal(one?.time, '2026-01-02T03:04:05.000Z');
    assert.deepEqual(one?.data, object({}, { spec: { a: 1 } }));
  });

  test('names the last writers, except for a deletion', () => {
    const written = (manager: string, time: string, subresource?: string) => ({ manager, time, subresource });
    const managedFields = [
      written('kubectl-patch', '2026-01-02T03:04:05Z'),
      written('helm', '2026-01-02T03:04:04Z'),
      written('kubelet', '2026-01-02T03:04:05Z', 'status'),
    ];
    assert.equal(
      eventOf(object({ managedFields }), 'modified', context, now).changedby,
      'kubectl-patch,kubelet/status',
    );
    assert.ok(!('changedby' in eventOf(object({ managedFields }), 'deleted', context, now)));
    assert.ok(!('changedby' in eventOf(object({}), 'modified', context, now)));
  });

  test('a missed deletion has the last known state', () => {
    const secret = object({}, { kind: 'Secret', data: { password: 'Y2FuYXJ5' } });
    const last = eventOf(secret, 'added', context, now);
    const vanished = vanishedEventOf(last, context, now);
    assert.equal(vanished.id, 'u1/7/deleted');
    assert.deepEqual(vanished.data, last.data);
  });
});

describe('redaction', () => {
  const tokenOf = (data: object, key = context.digestKey) =>
    redact(object({}, { kind: 'Secret', data }), key)['data'];

  test("a Secret keeps only its key names and digests, also in kubectl's annotation", () => {
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{"data":{"a":"Y2FuYXJ5"}}' };
    const fields = { kind: 'Secret', data: { a: 'Y2FuYXJ5' }, stringData: { plain: 'canary' } };
    assert.doesNotMatch(JSON.stringify(redact(object({ annotations }, fields), 'key')), /Y2FuYXJ5|canary/);
    assert.deepEqual(tokenOf({ a: 'MQ==' }), tokenOf({ a: 'MQ==' }));
    assert.notDeepEqual(tokenOf({ a: 'MQ==' }), tokenOf({ a: 'Mg==' }));
    assert.notDeepEqual(tokenOf({ a: 'MQ==' }), tokenOf({ a: 'MQ==' }, 'another key'));
  });

  test('variable values are removed, also from termination messages, and names stay', () => {
    const env = [
      { name: 'PASSWORD', value: 'canary-4e' },
      { name: 'STAGE', value: 'production' },
    ];
    const message = 'back-off restarting failed container=etcd pod=production-db-1';
    const containerStatuses = [
      {
        state: { waiting: { message } },
        lastState: { terminated: { message: 'refused: canary-4e is wrong' } },
      },
    ];
    const annotations = { networks: '[{"name":"production-net"}]' };
    const pod = redact(
      object({ annotations }, { spec: { containers: [{ env }] }, status: { containerStatuses } }),
      'key',
    );
    const cluster = redact(object({}, { spec: { size: 3, pod: { etcdEnv: env } } }), 'key');
    for (const redacted of [pod, cluster]) {
      assert.doesNotMatch(JSON.stringify(redacted), /canary/);
      assert.match(JSON.stringify(redacted), /"name":"PASSWORD","value":"\(secret /);
    }
    assert.deepEqual(pod.metadata.annotations, annotations);
    assert.ok(JSON.stringify(pod).includes(message));
  });

  test('an object that is nested too deeply keeps only its identity', () => {
    const deep = JSON.parse(`${'['.repeat(9000)}"canary"${']'.repeat(9000)}`);
    assert.deepEqual(redact(object({}, { spec: { deep } }), 'key'), object({}));
  });
});
