import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KubeObject } from '../../libs/kube/object.ts';
import { withPullSecrets } from '../../libs/members/steps/actions/pull-secrets.ts';
import type { ActContext } from '../../libs/reconciler/contract.ts';
import { version } from '../../libs/service/version.ts';
import { findOwnImage } from './own-image.ts';

const podOf = (spec: object): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec,
});
const unpublished = `quorate:${version}`;

test('a worker whose image was renamed uses that name and its pull secrets, unless QUORATE_IMAGE was set too', async (t) => {
  const own = podOf({
    containers: [{ image: 'proxy' }, { image: 'registry.example/q:1', env: [{ name: 'QUORATE_IMAGE' }] }],
    imagePullSecrets: [{ name: 'one' }, { name: 'two' }],
  });
  const found = async (image: string) => {
    const environment: NodeJS.ProcessEnv = {
      QUORATE_NAMESPACE: 'quorate',
      QUORATE_IMAGE: image,
      QUORATE_PUBLISHED_IMAGE: 'published.example/quorate:1',
    };
    await findOwnImage({ get: async () => own }, t.signal, environment);
    return [environment['QUORATE_IMAGE'], environment['QUORATE_IMAGE_PULL_SECRETS']];
  };
  assert.deepEqual(await found(unpublished), ['registry.example/q:1', 'one,two']);
  assert.deepEqual(await found('published.example/quorate:1'), ['registry.example/q:1', 'one,two']);
  assert.deepEqual(await found('other:2'), ['other:2', undefined]);
});

test("only a pod with Quorate's image gets its pull secrets, and keeps those of its service account", async (t) => {
  process.env['QUORATE_IMAGE_PULL_SECRETS'] = 'one';
  t.after(() => delete process.env['QUORATE_IMAGE_PULL_SECRETS']);
  const kube = { dryRunCreate: async () => podOf({ imagePullSecrets: [{ name: 'of-account' }] }) };
  const secretsOf = async (image: string) => {
    const pod = podOf({ initContainers: [{ image }], containers: [{ image: 'postgres' }] });
    return Object(await withPullSecrets(pod, { kube } as unknown as ActContext)).spec.imagePullSecrets;
  };
  assert.deepEqual(await secretsOf(unpublished), [{ name: 'of-account' }, { name: 'one' }]);
  assert.equal(await secretsOf('busybox'), undefined);
});
