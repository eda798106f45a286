import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type applied, reconciled } from '../../engines/testing/reconciled.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { ReadableKube } from '../../kube/kube.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { resourceTypes } from '../../kube/object.ts';
import type { Engine, SettingAnswer } from '../../reconciler/contract.ts';
import { type EditForecast, forecastEdit } from './forecast.ts';
import type { Companion } from './manifest.ts';

// test/e2e/plan-settings.test.ts has the answers of real servers.

type Cluster = ReturnType<typeof applied>;

function planOf(
  cluster: Cluster,
  edit: object,
  {
    engine = cluster.engine,
    kube = cluster.node.kube,
    companions = [],
    resizeError,
  }: { engine?: Engine; kube?: ReadableKube; companions?: Companion[]; resizeError?: QuorateError } = {},
): Promise<EditForecast> {
  const present = cluster.resource();
  const memory = createMemoryKube();
  const patch: typeof memory.patch = async (type, ...rest) => {
    if (type !== resourceTypes.podSize) return memory.patch(type, ...rest);
    if (resizeError) throw resizeError;
    return present;
  };
  const dryKube = { ...memory, patch };
  dryKube.put(resourceTypeOf(engine.resource), structuredClone(present));
  const object = { ...present, spec: mergePatch(present['spec'], edit) };
  const { signal } = new AbortController();
  return forecastEdit(
    { kube, dryKube, now: cluster.node.nowMs, signal, maxCpuSeconds: Infinity },
    { engine, key: cluster.key, object, companions },
  );
}

/** The engine of a cluster whose members give this answer about every setting. */
const answering = ({ engine }: Cluster, answer: SettingAnswer): Engine => ({
  ...engine,
  async inquire(...question) {
    const { settings = [] } = (await engine.inquire?.(...question)) ?? {};
    return {
      settings: settings.map(({ member, name, value }) => ({ member, name, value, ...answer })),
      warnings: [],
    };
  },
});

const count = ({ forecast }: EditForecast, step: string): number =>
  forecast.steps.filter((each) => each.step === step).length;

const postgres = await reconciled('postgres', { members: 3 });

test('a setting restarts the members only if the server says so', async () => {
  const config = { wal_buffers: '8MB' };
  const restarting = await planOf(
    postgres,
    { config },
    { engine: answering(postgres, { needsRestart: true }) },
  );
  assert.deepEqual(
    [count(restarting, 'restart'), count(restarting, 'lead'), restarting.unknown],
    [2, 1, undefined],
  );
  // The former primary restarts when it is rewound.
  assert.equal(restarting.forecast.course?.restarted.length, 3);
  const online = await planOf(postgres, { config }, { engine: answering(postgres, { needsRestart: false }) });
  assert.deepEqual([count(online, 'restart'), count(online, 'takeConfig')], [0, 3]);
});

test('a setting that the server refuses blocks the plan, at a reload and at a start', async () => {
  for (const [cluster, config] of [
    [postgres, { work_mem: 'lots' }],
    [await reconciled('kafka'), { 'num.partitions': 'many' }],
  ] as const) {
    const { forecast, blocked } = await planOf(
      cluster,
      { config },
      { engine: answering(cluster, { refusal: 'never' }) },
    );
    assert.deepEqual([forecast.end, forecast.reason], ['blocked', 'SettingsRefused']);
    assert.match(blocked?.evidence ?? '', /never/);
  }
});

test('a setting that no server has verified is named as unknown', async () => {
  assert.match(String((await planOf(postgres, { config: { work_mem: '1MB' } })).unknown), /accepts work_mem/);
  const nats = await reconciled('nats');
  assert.match(
    String((await planOf(nats, { config: { max_paylaod: 1 } })).unknown),
    /accepts spec.config.max_paylaod/,
  );
  assert.equal((await planOf(nats, {})).unknown, undefined);
});

test('a refusal by the running server is only a hint for another image', async () => {
  const edit = { config: { io_method: 'sync' }, image: 'example.com/postgres' };
  const { forecast, notes, unknown } = await planOf(postgres, edit, {
    engine: answering(postgres, { refusal: 'never' }),
  });
  assert.notEqual(forecast.reason, 'SettingsRefused');
  assert.match(String(notes), /running version rejects spec.config: never/);
  assert.match(String(unknown), /accepts io_method.*can be pulled/);
});

test('what an edit names must exist, with its keys', async () => {
  const metadata = { namespace: 'default', name: 'bucket' };
  const data = { AWS_ACCESS_KEY_ID: '', AWS_SECRET_ACESS_KEY: '' };
  postgres.node.kube.put(resourceTypes.secret, { apiVersion: 'v1', kind: 'Secret', metadata, data });
  const notesOf = async (edit: object) => (await planOf(postgres, edit)).notes;
  assert.deepEqual(await notesOf({ backup: { to: { s3: { bucket: 'all', secret: 'bucket' } } } }), [
    'spec.backup.to.s3.secret: the Secret bucket has no key AWS_SECRET_ACCESS_KEY (did you mean AWS_SECRET_ACESS_KEY?)',
  ]);
  const renamed = {
    bucket: 'all',
    secret: 'bucket',
    secretKeys: { secretAccessKey: 'AWS_SECRET_ACESS_KEY' },
  };
  assert.deepEqual(await notesOf({ backup: { to: { s3: renamed } } }), []);
  assert.deepEqual(
    await notesOf({ backup: { to: { claim: { name: 'none' } } }, pod: { priorityClassName: 'high' } }),
    [
      'spec.backup.to.claim.name: there is no PersistentVolumeClaim none',
      'spec.pod.priorityClassName: there is no PriorityClass high',
    ],
  );
  assert.match(String(await notesOf({ tls: { issuerRef: { name: 'ca' } } })), /there is no Issuer ca/);
});

test('a pod that mounts a missing ConfigMap blocks the plan, unless that is optional', async () => {
  const mounting = (optional: boolean) =>
    planOf(postgres, { pod: { volumes: [{ name: 'ca', configMap: { name: 'none', optional } }] } });
  const { forecast, blocked } = await mounting(false);
  assert.deepEqual([forecast.end, forecast.reason], ['blocked', 'PodSpecRefused']);
  assert.match(blocked?.evidence ?? '', /configmap "none" not found/);
  assert.equal((await mounting(true)).forecast.end, 'rests');
});

test('a ConfigMap in the same file is not missing', async () => {
  const edit = { pod: { volumes: [{ name: 'ca', configMap: { name: 'new' } }] } };
  const companions = [{ kind: 'ConfigMap', metadata: { name: 'new' } }];
  const { forecast, notes } = await planOf(postgres, edit, { companions });
  assert.deepEqual([forecast.end, notes], ['rests', []]);
});

test('a missing StorageClass blocks the plan, and one that may not be read is unknown', async () => {
  const edit = { storage: { log: { size: '1Gi', class: 'fsat' } } };
  const missing = await planOf(postgres, edit);
  assert.equal(missing.forecast.end, 'blocked', missing.forecast.message);
  assert.match(String(missing.notes), /there is no StorageClass fsat/);
  const real = postgres.node.kube;
  const get: ReadableKube['get'] = (type, ...rest) =>
    type.kind === 'StorageClass'
      ? Promise.reject(new QuorateError('KUBE_FORBIDDEN', ''))
      : real.get(type, ...rest);
  const { forecast, unknown } = await planOf(postgres, edit, { kube: { ...real, get } });
  assert.equal(forecast.end, 'rests');
  assert.match(String(unknown), /StorageClass fsat of spec.storage.log.class exists, because RBAC/);
});

test('what is valid but surely not meant gets a warning', async () => {
  const pod = { resources: { limits: { memory: '512m' } } };
  assert.deepEqual((await planOf(postgres, { pod })).notes, [
    'spec.pod.resources.limits.memory: 512m means 0.512 bytes. Did you mean 512Mi?',
  ]);
  const etcd = await reconciled('etcd');
  assert.match(String((await planOf(etcd, { size: 4 })).notes), /4 members tolerate no more failures than 3/);
  assert.deepEqual((await planOf(etcd, { size: 5 })).notes, []);
  assert.match(
    String((await planOf(postgres, { storage: { log: { size: '10' } } })).notes),
    /10 means 10 bytes. Did you mean 10Gi/,
  );
});

test('a change of resources restarts the members if the API server refuses to resize them in place', async () => {
  const edit = { pod: { resources: { requests: { cpu: '300m' } } } };
  const outcome = async (resizeError?: QuorateError) => {
    const { forecast, unknown } = await planOf(postgres, edit, resizeError && { resizeError });
    return [forecast.course?.restarted.length, /in place/.test(String(unknown))];
  };
  assert.deepEqual(await outcome(), [0, false]);
  assert.deepEqual(await outcome(new QuorateError('KUBE_REFUSED', 'not found')), [3, false]);
  assert.deepEqual(await outcome(new QuorateError('KUBE_INVALID', 'Pod QOS Class may not change')), [
    3,
    false,
  ]);
  assert.deepEqual(await outcome(new QuorateError('KUBE_FORBIDDEN', 'pods/resize')), [0, true]);
});

test("whether an App's own probe passes is named as unknown", async () => {
  const { unknown } = await planOf(await reconciled('app'), { live: { exec: { command: ['false'] } } });
  assert.deepEqual(unknown, ['whether the members work with the new spec.live']);
});
