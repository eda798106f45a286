import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import { clusterOperator } from '../bench/cluster.ts';
import { helmOf, releaseName } from '../bench/helm.ts';
import { createKubectl } from '../bench/kubectl.ts';
import { createCluster, specOf } from '../cluster.ts';
import { morePasses } from '../passes.ts';
import { etcdCluster, openStage } from '../stage.ts';
import { assertUntouched, fingerprint } from '../untouched.ts';

const seen = await openStage();
const { stage, watched } = seen;
const { operatorNamespace: namespace } = realBenchOf(stage);
const helm = helmOf(stage.bench);
const here = ['--namespace', namespace];
const tokenFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

const resize = (size: string) =>
  helm(
    ...['upgrade', releaseName, 'deploy/helm/quorate', '--reuse-values', ...here],
    ...['--wait', '--timeout', '4m', '--set', `size=${size}`],
  );

async function replicate(): Promise<void> {
  await resize('replicated');
  // The small pod has no service for Redis, so that one is new, and has another address.
  const kubectl = createKubectl(process.env['KUBECTL'] ?? 'kubectl', stage.kubeconfigPath);
  stage.operator = await clusterOperator(kubectl, namespace);
}

/** Waits until the history, as the command line in that workload reads it, tells how the first pod came to be. */
const remembers = (workload: string) =>
  until(
    `${workload} tells the history`,
    () =>
      stage
        .kubectl(
          'exec',
          ...here,
          workload,
          '--',
          'quorate',
          'why',
          'pod/kept-1',
          '--namespace',
          stage.namespace,
        )
        .then(
          (told) => /did createPod/.test(told),
          () => false,
        ),
    60_000,
  );

test('Quorate becomes one pod and several again, under a cluster that notices nothing', async (t) => {
  const cluster = await createCluster(seen, t, 'kept', { size: 1 });
  const before = await fingerprint(stage, 'kept');

  await resize('small');
  const pods = await stage.kubectl('get', 'pods', ...here, '--output', 'name');
  assert.match(pods, /^pod\/quorate-operator-0$/m);
  assert.doesNotMatch(pods, /nats|redis|worker/, 'it has begun when those had ended');
  for (const server of ['nats', 'redis']) {
    const listed = ['quorate-operator-0', '--container', server, '--', 'ls', tokenFolder];
    assert.equal(await stage.kubectl('exec', ...here, ...listed), '', `${server} has no token`);
  }
  await remembers('statefulset/quorate-operator');
  await morePasses(stage, watched, 'kept', 1);
  await assertUntouched(stage, 'kept', before);
  // That takes the rights of all three services.
  const other = await createCluster(seen, t, 'other', { size: 1 });
  await other.finish();

  await replicate();
  assert.doesNotMatch(await stage.kubectl('get', 'pods', ...here, '--output', 'name'), /operator/);
  await remembers('deployment/quorate-worker');
  await morePasses(stage, watched, 'kept', 1);
  await assertUntouched(stage, 'kept', before);
  await cluster.finish();
});

test('the defaults of the chart start where there was nothing before, and make a cluster', async () => {
  const { size: _size, ...images } = JSON.parse(
    await helm('get', 'values', releaseName, ...here, '--output', 'json'),
  );
  // It follows the records of a NATS that goes now.
  await watched.stop();
  await helm('uninstall', releaseName, ...here, '--wait');
  await stage.kubectl('delete', 'pods,persistentvolumeclaims', '--all', ...here);
  await helm(
    ...['install', releaseName, 'deploy/helm/quorate', '--take-ownership', ...here],
    ...['--wait', '--timeout', '4m', '--set-json', JSON.stringify(images)],
  );
  assert.match(
    await stage.kubectl('get', 'pods', ...here, '--output', 'name'),
    /^pod\/quorate-operator-0\s*$/,
  );
  await stage.apply(etcdCluster('first', specOf({ size: 1 })));
  await stage.kubectl('wait', '--for=condition=Available', 'etcdcluster/first', '--timeout=110s');
  // What is judged after each file is read from the services of that size.
  await replicate();
});
