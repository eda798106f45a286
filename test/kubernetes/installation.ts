import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { shellBlocksIn } from '../support/manual.ts';
import { execute, variableOf } from './nodes.ts';

/** Follows docs/operations/install.md on the four nodes, and tries what it has installed. */

const page = readFileSync('docs/operations/install.md', 'utf8');
for (const name of ['KUBECONFIG', 'PATH']) process.env[name] = await variableOf(name);
export const kubectl = createKubectl('kubectl', await variableOf('KUBECONFIG'));
const quorate = (line: string) =>
  execute(process.execPath, 'services/cli/main.ts', ...line.split(' '), '-n', 'default');
const sql = (pod: string, text: string) =>
  kubectl.run('exec', pod, '-c', 'postgres', '--', 'psql', 'app', '-Atc', text);

/** One shell block of a section. */
export function commandsOf(heading: string, block = 0): string {
  const section = page.split(/^## /m).find((each) => each.startsWith(`${heading}\n`)) ?? '';
  return shellBlocksIn(section)[block] ?? assert.fail(`"${heading}" has no such block`);
}

export const follow = (heading: string, block = 0, folder = '.') =>
  execute('bash', '-eo', 'pipefail', '-c', `cd "$0"\n${commandsOf(heading, block)}`, folder);

export async function backsUpAndRestores(name: string) {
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
