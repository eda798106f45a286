import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { appLife } from '../lives/app.ts';
import { type Living, living, uidsOf } from '../lives/living.ts';
import { conditionOf, openStage } from '../stage.ts';
import { containerOf } from '../watched.ts';

/** Running members get more storage and other resources, as far as this Kubernetes can give them. Clients write all the time. */

const seen = await openStage();
const { stage, watched } = seen;

const members = 2;

async function createApp(name: string, spec: object): Promise<Living> {
  const app = living(seen, name, { ...appLife, members });
  await app.apply({ ...appLife.spec, members, ...spec });
  await app.rests(members);
  return app;
}

/** Makes a storage class like the default one, until the test ends. Answers its name. */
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

/** What the claims ask for. The volumes follow if their provisioner can do that, and that of host paths cannot. */
const sizesOf = ({ claims }: Living) =>
  claims().map((claim) => (claim['spec'] as Asking).resources?.requests?.storage);

const cpuAskedBy = (pod: KubeObject) =>
  (pod['spec'] as { containers: Asking[] }).containers[0]?.resources?.requests?.cpu;

/** What the kubelet has given to the process that runs. */
const cpuGivenTo = (pod: KubeObject) =>
  (pod['status'] as { containerStatuses?: Asking[] }).containerStatuses?.[0]?.resources?.requests?.cpu;

/** These stay the same as long as nobody restarts. */
const processesOf = ({ pods }: Living) => pods().map((pod) => `${pod.metadata.uid} ${containerOf(pod)}`);

/** Waits for the records of this step for all members. Answers these in the order of their turns. */
async function turnsOf({ name, until }: Living, step: string): Promise<string[]> {
  const subjects = () =>
    watched
      .decisions(name)
      .flatMap(({ steps }) => steps.filter((each) => each.step === step && each.outcome === 'done'))
      .map(({ subject = '' }) => subject);
  await until(`${step} is on record for each member`, () => new Set(subjects()).size === members);
  return subjects();
}

describe('members that run', { concurrency: 3 }, () => {
  test('claims grow when storage does, and nobody restarts', async (t) => {
    const app = await createApp('grown', { storage: { size: '1Gi', class: await createClass(t, true) } });
    const before = [uidsOf(app.claims()), processesOf(app)];
    await app.patch({ storage: { size: '2Gi' } });
    await app.until('each claim asks for more', () => sizesOf(app).every((size) => size === '2Gi'));
    await turnsOf(app, 'growClaim');
    await app.rests(members);
    assert.deepEqual([uidsOf(app.claims()), processesOf(app)], before);
    await app.finish();
  });

  test('a storage class lets no claim grow: that is told, and another change reaches the members', async (t) => {
    const app = await createApp('fixed', { storage: { size: '1Gi', class: await createClass(t, false) } });
    const isTold = () => {
      const { status, reason, message = '' } = conditionOf(app.resource(), 'Blocked') ?? {};
      return status === 'True' && reason === 'AdmissionRefused' && /must support resize/.test(message);
    };
    await app.patch({ storage: { size: '2Gi' } });
    await app.until('the refusal is told in the words of Kubernetes', isTold);

    await app.patch({ pod: { labels: { team: 'shop' } } });
    await app.oneByOne('has its new label', ({ metadata }) => metadata.labels?.['team'] === 'shop');
    await app.servesAll();
    await app.until('the refusal is still told', isTold);
    assert.deepEqual(sizesOf(app), ['1Gi', '1Gi']);

    await app.patch({ storage: { size: '1Gi' } });
    await app.rests(members);
    await app.finish();
  });

  test('other resources need no restart if Kubernetes can resize a pod; else one pod after another is made again', async (t) => {
    const { resources } = JSON.parse(await stage.kubectl('get', '--raw', '/api/v1')) as {
      resources: { name: string }[];
    };
    const canResize = resources.some(({ name }) => name === 'pods/resize');
    t.diagnostic(`this Kubernetes ${canResize ? 'can' : 'cannot'} resize a pod`);
    // Both are requests without a limit: no resize may change the quality of service of a pod.
    const asking = (cpu: string) => ({ pod: { resources: { requests: { cpu } } } });
    const app = await createApp('resized', asking('10m'));
    const before = processesOf(app);

    await app.patch(asking('20m'));
    await app.oneByOne(
      'has more of a processor',
      (pod) => (canResize ? cpuGivenTo : cpuAskedBy)(pod) === '20m',
    );
    const turns = await turnsOf(app, canResize ? 'resizePod' : 'deletePod');
    await app.rests(members);
    assert.deepEqual(turns, ['resized-1', 'resized-0']);
    const untouched = processesOf(app).filter((each) => before.includes(each));
    assert.deepEqual(untouched, canResize ? before : []);
    await app.finish();
  });
});
