import assert from 'node:assert/strict';
import { test } from 'node:test';
import { imageField } from '../members/spec/image.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated, type Simulated, simulated } from './testing/simulated.ts';
import { versions } from './versions.ts';

/** Full image references and the mirror, through whole reconciles. */

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const digest = (digit: string): string => `registry.example:5000/db@sha256:${digit.repeat(64)}`;
const [first, second, wrong] = [digest('1'), digest('2'), 'registry.example/db:0.8.6-other'];

const fieldOf = (name: Simulated): string => (['etcd', 'mysql'].includes(name) ? 'repository' : 'image');

const imagesOf = ({ node }: Cluster): string[] => [...new Set(node.running().map(({ image }) => image))];

const runs = async (cluster: Cluster, image: string): Promise<void> => {
  await cluster.until(() => imagesOf(cluster).join() === image);
  await cluster.rest();
};

const hasRefused = (cluster: Cluster): boolean => cluster.condition('Degraded') === 'True WrongVersion';

for (const name of allSimulated.filter((each) => each !== 'app')) {
  const field = fieldOf(name);
  const version = Object(versions)[name.split(' ')[0] ?? ''].default as string;
  const next = version.replace(/\d+$/, (patch) => String(Number(patch) + 1));

  test(`${name}: a digest is taken, upgraded with its version, and taken back`, async () => {
    const cluster = await reconciled(name);
    const [official = ''] = imagesOf(cluster);
    await cluster.edit({ [field]: first });
    await runs(cluster, first);

    // The new image is missing, so a lost member must return with the previous one.
    cluster.node.disturbances.missingImages.add(second);
    await cluster.edit({ [field]: second, version: next });
    await cluster.until(() => cluster.having(second).length > 0);
    await cluster.lose();
    await cluster.until(() => imagesOf(cluster).join() === first);
    cluster.node.disturbances.missingImages.clear();
    await cluster.lose(...cluster.having(second));
    await runs(cluster, second);
    assert.equal(Object(cluster.status).currentVersion, next);

    await cluster.edit({ [field]: official.replace(/:.*/, '') });
    await runs(cluster, official.replace(version, next));
    assert.deepEqual(cluster.having('MEMBER_VERSION'), []);
    assert.doesNotMatch(cluster.annotation('rollout') ?? '', /"images"/);
  });

  if (name === 'etcd') continue;

  test(`${name}: an image of another series never starts, and the member falls back`, async () => {
    const cluster = await reconciled(name);
    const before = imagesOf(cluster);
    cluster.node.disturbances.imageVersions = new Map([[wrong, '99.0.0']]);
    await cluster.edit({ [field]: wrong });
    await cluster.until(({ plan, steps }) => {
      assert.deepEqual(imagesOf(cluster), before);
      return plan?.reason === 'PodSpecRefused' && steps.length === 0;
    });
    assert.match(JSON.stringify(cluster.status), /the image has 99.0.0, and the member needs/);
    assert.deepEqual(cluster.having(wrong), []);
  });
}

test('etcd: the first member that runs another series stops the rollout', async () => {
  const cluster = await reconciled('etcd');
  const [official = ''] = imagesOf(cluster);
  cluster.node.disturbances.imageVersions = new Map([[wrong, '3.7.1']]);
  await cluster.edit({ repository: wrong });
  await cluster.rest('ImageHoldsOtherVersion');
  assert.equal(cluster.having(wrong).length, 1);
  await cluster.edit({ repository: official.replace(/:.*/, '') });
  await runs(cluster, official);
});

test('a version that comes with a wrong image is checked too, in a cluster that had no full reference', async () => {
  const cluster = await reconciled('zookeeper', { version: '3.8.6' });
  cluster.node.disturbances.imageVersions = new Map([[wrong, '99.0.0']]);
  await cluster.edit({ image: wrong, version: '3.9.6' });
  await cluster.until(() => {
    assert.deepEqual(imagesOf(cluster), ['docker.io/library/zookeeper:3.8.6']);
    return hasRefused(cluster);
  });
  await cluster.edit({ image: first });
  await runs(cluster, first);
});

test('a new cluster whose version does not fit its image starts once the version is corrected', async () => {
  const { node, edit, until, settle } = simulated('postgres', { image: first });
  node.disturbances.imageVersions = new Map([[first, '16.4']]);
  await until('it is refused', ({ status }) => /the image has 16.4/.test(JSON.stringify(status ?? {})));
  edit({ version: '16.4' });
  await settle();
  assert.equal(node.running().length, 3);
});

test('a major upgrade needs a new image, and keeps the old one for the old members', async () => {
  const cluster = await reconciled('postgres', { image: first, version: '17.12' });
  const uids = cluster.uids();
  await cluster.edit({ version: '18.6' });
  await cluster.until(() => /spec.image is still/.test(JSON.stringify(cluster.status)));
  await cluster.edit({ version: '18-3.6' });
  await cluster.until(() => cluster.condition('Blocked').startsWith('True'));
  assert.deepEqual(cluster.uids(), uids);

  cluster.node.disturbances.imageVersions = new Map([
    [first, '17.12'],
    [second, '18.6'],
  ]);
  await cluster.edit({ version: '18.6', image: second });
  await cluster.until(() => cluster.having(second).length > 0);
  await cluster.lose(cluster.primary());
  await cluster.until(() => {
    assert.ok(!hasRefused(cluster));
    return imagesOf(cluster).join() === second;
  });
  await cluster.rest();
});

test('a mirror restarts no member, and has every image of the pods that are written from then on', async (t) => {
  const sidecars = [{ name: 'log', image: 'busybox:1' }];
  const cluster = await reconciled('postgres', { pod: { sidecars } });
  const uids = cluster.uids();
  process.env['QUORATE_IMAGE_MIRROR'] = 'mirror.example/all';
  t.after(() => delete process.env['QUORATE_IMAGE_MIRROR']);
  await cluster.rest();
  assert.deepEqual(cluster.uids(), uids);
  await cluster.lose('example-3');
  await cluster.until(() => cluster.having('mirror.example/all/docker.io/library/busybox:1').length === 1);
  await cluster.rest();
  await cluster.edit({ version: '17.13' });
  await runs(cluster, 'mirror.example/all/docker.io/library/postgres:17.13');
});

test('what is no image reference is refused', () => {
  const isTaken = (image: string): boolean => imageField('db').safeParse(image).success;
  const good = ['db', 'host:5000/db', 'postgis/postgis:17-3.5', first, `db:1@sha256:${'a'.repeat(64)}`];
  assert.deepEqual(good.filter(isTaken), good);
  assert.deepEqual(['', 'db:', 'db:a b', 'db@sha256:short', 'db:1:2', 'db/'].filter(isTaken), []);
});
