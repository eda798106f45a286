import { test } from 'node:test';
import { until } from '../support/wait.ts';
import { backsUpAndRestores, follow, kubectl } from './installation.ts';
import { pushQuorate } from './registry.ts';

/** `four-nodes.sh --install`: the commands of the manual, word for word. Only `docker build` and `docker push` are stood in for. */

async function worksAs(name: string) {
  await kubectl.run('rollout', 'status', 'statefulset/quorate-operator', '-n', 'quorate');
  await until(
    'the installation is verified',
    () => follow('Verify the installation').catch(() => false),
    60_000,
  );
  await backsUpAndRestores(name);
}

const timeout = 600_000;
await pushQuorate();

test('with Helm', { timeout }, async () => {
  await follow('Create the pull secret');
  await follow('Install with Helm');
  await worksAs('helm');
  await follow('Uninstall');
  await kubectl.run('delete', 'namespace/quorate', 'secret/registry');
});

test('without Helm', { timeout }, async () => {
  await follow('Create the pull secret');
  await follow('Install without Helm');
  await follow('Install without Helm', 1);
  await worksAs('manifest');
});

test('a pod without the pull secret does not get the image, also where another has pulled it', async () => {
  const { nodeName, containers } = Object(
    (await kubectl.get('pod', 'quorate-operator-0', '-n', 'quorate'))?.['spec'],
  );
  await kubectl.run(
    'run',
    'stranger',
    `--image=${containers[0].image}`,
    `--overrides={"spec":{"nodeName":"${nodeName}"}}`,
  );
  await until(
    'its pull fails',
    async () => /ErrImagePull|ImagePullBackOff/.test(await kubectl.run('get', 'pod', 'stranger')),
    60_000,
  );
});
