import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { shellBlocksIn } from '../support/manual.ts';
import { until } from '../support/wait.ts';
import { execute, variableOf } from './nodes.ts';
import { pushQuorate } from './registry.ts';

/** `four-nodes.sh --install`: the commands of the manual, word for word. Only `docker build` and `docker push` are stood in for. */

const page = readFileSync('docs/operations/install.md', 'utf8');
for (const name of ['KUBECONFIG', 'PATH']) process.env[name] = await variableOf(name);
const kubectl = createKubectl('kubectl', await variableOf('KUBECONFIG'));
const quorate = (line: string) =>
  execute(process.execPath, 'services/cli/main.ts', ...line.split(' '), '-n', 'default');
const sql = (pod: string, text: string) =>
  kubectl.run('exec', pod, '-c', 'postgres', '--', 'psql', 'app', '-Atc', text);

/** Runs one block of a section. */
function follow(heading: string, block = 0) {
  const section = page.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
  const commands = shellBlocksIn(section)[block];
  return execute('bash', '-eo', 'pipefail', '-c', commands ?? assert.fail(`"${heading}" has no such block`));
}

async function backsUpAndRestores(name: string) {
  await kubectl.run('rollout', 'status', 'statefulset/quorate-operator', '-n', 'quorate');
  await until(
    'the installation is verified',
    () => follow('Verify the installation').catch(() => false),
    60_000,
  );
  await kubectl.feed('create', {
    ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name } },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
  const spec = { members: 1, version: '17.12', backup: { to: { claim: { name } } } };
  await kubectl.feed('create', {
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Postgres',
    metadata: { name },
    spec,
  });
  await kubectl.run('wait', '--for=condition=Ready', `postgres/${name}`, '--timeout=110s');
  await sql(`${name}-1`, `create table kept as select '${name}' as way`);
  await quorate(`backup ${name}`);
  await quorate(`restore ${name} --to ${name}-copy`);
  assert.equal(await sql(`${name}-copy-1`, 'select way from kept'), `${name}\n`);
  await kubectl.run('delete', 'postgres', '--all');
}

const timeout = 600_000;
await pushQuorate();

test('with Helm', { timeout }, async () => {
  await follow('Create the pull secret');
  await follow('Install with Helm');
  await backsUpAndRestores('helm');
  await follow('Uninstall');
  await kubectl.run('delete', 'namespace/quorate', 'secret/registry');
});

test('without Helm', { timeout }, async () => {
  await follow('Create the pull secret');
  await follow('Install without Helm');
  await follow('Install without Helm', 1);
  await backsUpAndRestores('manifest');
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
