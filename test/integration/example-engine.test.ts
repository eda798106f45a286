import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { startStack } from '../../services/cli/processes/stack.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { ownImage } from '../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { until } from '../support/wait.ts';

/** Installs the engine of docs/development/example-engine.md, and adds it to Quorate's image as a Dockerfile would. */
async function install(folder: string) {
  const page = await readFile('docs/development/example-engine.md', 'utf8');
  const packages = await realpath('node_modules');
  await mkdir(folder);
  await symlink(packages, join(folder, 'node_modules'));
  const [engine, node] = [join(folder, 'solo.mts'), join(folder, 'node')];
  await writeFile(engine, /^```ts\n(.*?)^```$/ms.exec(page)?.[1] ?? '');
  await writeFile(node, '#!/bin/sh\nQUORATE_ENGINES=/solo/solo.mts exec /node/node "$@"\n', { mode: 0o755 });
  const [name, image] = Object.entries(ownImage())[0] ?? assert.fail();
  const folders = {
    ...image.folders,
    '/solo': folder,
    '/node': dirname(process.execPath),
    [packages]: packages,
  };
  return { engine, images: { [name]: { ...image, programs: { node }, folders } } };
}

test('an outside engine keeps its own state, runs its own step, and is backed up and restored', async () => {
  await using cleanup = new AsyncDisposableStack();
  const dir = await mkdtemp(join(tmpdir(), 'quorate-solo-'));
  cleanup.defer(() => rm(dir, { recursive: true, force: true }));
  const { engine, images } = await install(join(dir, 'solo'));
  const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
  const { KUBECONFIG: _kubeconfig, NATS_URL: _nats, REDIS_URL: _redis, ...inherited } = process.env;
  const environment = { ...inherited, QUORATE_ENGINES: engine };
  const stack = await startStack({ dir, programs, environment, images, services: ['operator'] });
  cleanup.defer(() => stack.stop());
  const kubectl = createKubectl(programs.kubectl ?? 'kubectl', stack.kubeconfigPath);
  const create = (apiVersion: string, kind: string, name: string, spec: object) =>
    kubectl.feed('create', { apiVersion, kind, metadata: { name }, spec });
  const wait = (condition: string, ...what: string[]) =>
    kubectl.run('wait', `--for=condition=${condition}`, '--timeout=110s', ...what);
  const redis = async (pod: string, ...command: string[]) =>
    (await kubectl.run('exec', pod, '-c', 'solo', '--', 'redis-cli', '-h', pod, ...command)).trim();
  const crds = ['solos.acme.example', 'backups.quorate.io', 'restores.quorate.io'];
  await until('the CRDs are installed', () => wait('Established', 'crd', ...crds).catch(() => ''), 200_000);

  await create('acme.example/v1alpha1', 'Solo', 'first', {});
  await kubectl.run('wait', '--for=jsonpath={.status.readyMembers}=2', '--timeout=110s', 'solo/first');
  const stamp = await until('the last member is stamped', () => redis('first-1', 'get', 'stamp'), 200_000);
  const state = await kubectl.run(
    'get',
    'solo/first',
    '-o',
    'jsonpath={.metadata.annotations.quorate\\.io/notes}',
  );
  assert.equal(JSON.parse(state).stamp, stamp);

  for (const number of [0, 1]) await redis(`first-${number}`, 'set', 'key', `of ${number}`);
  const pvc = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await create('v1', 'PersistentVolumeClaim', 'backups', pvc);
  const cluster = { kind: 'Solo', name: 'first' };
  await create('quorate.io/v1alpha1', 'Backup', 'one', { cluster, to: { claim: { name: 'backups' } } });
  await create('quorate.io/v1alpha1', 'Restore', 'one', { backup: 'one', cluster: { name: 'second' } });
  await wait('Complete', 'restores.quorate.io/one');
  for (const number of [0, 1]) {
    const read = () => redis(`second-${number}`, 'get', 'key').catch(() => '');
    assert.equal(await until('the restored member responds', read, 200_000), `of ${number}`);
  }
});
