import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { appLifecycle } from '../lifecycles/app.ts';
import { type RunningCluster, runningCluster, uidsOf } from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage } from '../stage.ts';
import { containerOf } from '../watched.ts';

/** Resizes the storage and resources of running members, as far as this Kubernetes supports it, while clients write. */

const seen = await openStage();
const { stage, watched } = seen;

const members = 2;

async function createApp(name: string, spec: object): Promise<RunningCluster> {
  const app = runningCluster(seen, name, { ...appLifecycle, members });
  await app.apply({ ...appLifecycle.spec, members, ...spec });
  await app.settles(members);
  return app;
}

/** Clones the default StorageClass for this test. Returns its name. */
async function createClass(t: TestContext, allowVolumeExpansion: boolean): Promise<string> {
  const isDefault = ({ metadata }: KubeObject) =>
    metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  const { provisioner, parameters, volumeBindingMode } =
    (await stage.list('storageclasses')).find(isDefault) ?? assert.fail('there is no default storage class');
  const name = `${stage.namespace}-${allowVolumeExpansion ? 'growing' : 'fixed'}`;
  await stage.feed('create', {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner,
    parameters,
    volumeBindingMode,
    allowVolumeExpansion,
  });
  t.after(() => stage.kubectl('delete', 'storageclass', name));
  return name;
}

interface Asking {
  resources?: { requests?: { storage?: string; cpu?: string } };
}

/** The PVC requests. Volumes follow only if the provisioner supports it, and the hostPath one does not. */
const sizesOf = ({ claims }: RunningCluster) =>
  claims().map((claim) => (claim['spec'] as Asking).resources?.requests?.storage);

const cpuAskedBy = (pod: KubeObject) =>
  (pod['spec'] as { containers: Asking[] }).containers[0]?.resources?.requests?.cpu;

/** The CPU that the kubelet has allocated to the running container. */
const cpuGivenTo = (pod: KubeObject) =>
  (pod['status'] as { containerStatuses?: Asking[] }).containerStatuses?.[0]?.resources?.requests?.cpu;

/** Unchanged unless a member restarts. */
const processesOf = ({ pods }: RunningCluster) =>
  pods().map((pod) => `${pod.metadata.uid} ${containerOf(pod)}`);

/** Waits until this step is recorded for all members. Returns the members in step order. */
async function turnsOf({ name, until }: RunningCluster, step: string): Promise<string[]> {
  const subjects = () =>
    watched
      .decisions(name)
      .flatMap(({ steps }) => steps.filter((each) => each.step === step && each.outcome === 'done'))
      .map(({ subject = '' }) => subject);
  await until(`${step} is on record for each member`, () => new Set(subjects()).size === members);
  return subjects();
}

describe('running members', { concurrency: 3 }, () => {
  test('PVCs expand with the storage size, without a restart', async (t) => {
    const app = await createApp('grown', { storage: { size: '1Gi', class: await createClass(t, true) } });
    const before = [uidsOf(app.claims()), processesOf(app)];
    await app.patch({ storage: { size: '2Gi' } });
    await app.until('each claim asks for more', () => sizesOf(app).every((size) => size === '2Gi'));
    await turnsOf(app, 'growClaim');
    await app.settles(members);
    assert.deepEqual([uidsOf(app.claims()), processesOf(app)], before);
    await app.finish();
  });

  test('a StorageClass without expansion is reported, and does not block another change', async (t) => {
    const app = await createApp('fixed', { storage: { size: '1Gi', class: await createClass(t, false) } });
    const isReported = () => {
      const { status, reason, message = '' } = conditionOf(app.resource(), 'Blocked') ?? {};
      return status === 'True' && reason === 'AdmissionRefused' && /must support resize/.test(message);
    };
    await app.patch({ storage: { size: '2Gi' } });
    await app.until('the refusal is told in the words of Kubernetes', isReported);

    await app.patch({ pod: { labels: { team: 'shop' } } });
    await app.oneByOne('has its new label', ({ metadata }) => metadata.labels?.['team'] === 'shop');
    await app.servesAll();
    await app.until('the refusal is still told', isReported);
    assert.deepEqual(sizesOf(app), ['1Gi', '1Gi']);

    await app.patch({ storage: { size: '1Gi' } });
    await app.settles(members);
    await app.finish();
  });

  test('resources are resized in place if Kubernetes supports it, otherwise by a rolling update', async (t) => {
    const { resources } = JSON.parse(await stage.kubectl('get', '--raw', '/api/v1')) as {
      resources: { name: string }[];
    };
    const canResize = resources.some(({ name }) => name === 'pods/resize');
    t.diagnostic(`this Kubernetes ${canResize ? 'can' : 'cannot'} resize a pod`);
    // Both are requests without a limit, because a resize must not change the pod's QoS class.
    const asking = (cpu: string) => ({ pod: { resources: { requests: { cpu } } } });
    const app = await createApp('resized', asking('10m'));
    const before = processesOf(app);

    await app.patch(asking('20m'));
    await app.oneByOne(
      'has more of a processor',
      (pod) => (canResize ? cpuGivenTo : cpuAskedBy)(pod) === '20m',
    );
    const turns = await turnsOf(app, canResize ? 'resizePod' : 'deletePod');
    await app.settles(members);
    assert.deepEqual(turns, ['resized-1', 'resized-0']);
    const untouched = processesOf(app).filter((each) => before.includes(each));
    assert.deepEqual(untouched, canResize ? before : []);
    await app.finish();
  });
});
