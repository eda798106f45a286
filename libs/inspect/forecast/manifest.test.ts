import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { engines } from '../../engines/index.ts';
import { isError } from '../../errors/catalogue.ts';
import { formatKey } from '../../kube/key.ts';
import { readManifests, readProposals } from './manifest.ts';

const cluster = (metadata: object) => ({
  apiVersion: 'etcd.database.coreos.com/v1beta2',
  kind: 'EtcdCluster',
  metadata,
});

async function fileWith(t: TestContext, text: string): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-manifest-'));
  t.after(() => rm(dir, { recursive: true, force: true }));
  const file = join(dir, 'file.yaml');
  await writeFile(file, text);
  return file;
}

async function keysIn(t: TestContext, text: string): Promise<string[]> {
  const { manifests, others } = await readManifests(await fileWith(t, text), 'present', engines);
  return [...manifests.map(({ key }) => formatKey(key)), ...others];
}

test('all clusters of a file are found, in their namespace or the current one, and other kinds are listed', async (t) => {
  const documents = [
    cluster({ name: 'a', namespace: 'own' }),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' } },
    { apiVersion: 'v1', kind: 'List', items: [cluster({ name: 'b' }), cluster({ name: 'c' })] },
  ];
  const text = documents.map((document) => JSON.stringify(document)).join('\n---\n');
  assert.deepEqual(await keysIn(t, text), ['etcd/own/a', 'etcd/present/b', 'etcd/present/c', 'ConfigMap c']);
});

test('Users and Topics join the cluster that they name, whether or not it is in the file', async (t) => {
  const of = (kind: string, name: string, named?: object) => ({
    ...{ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name } },
    spec: { cluster: named },
  });
  const items = [
    of('User', 'a', { kind: 'Postgres', name: 'db' }),
    of('Postgres', 'db'),
    of('Topic', 'b', { kind: 'Kafka', namespace: 'data', name: 'events' }),
    of('Topic', 'c', { kind: 'Postgres', name: 'db' }),
    of('User', 'd'),
    null,
  ];
  const file = await fileWith(t, JSON.stringify({ kind: 'List', items }));
  const { proposals, others } = await readProposals(file, 'present', engines);
  assert.deepEqual(
    proposals.map(({ key, object, related }) => [
      formatKey(key),
      object?.kind,
      related?.map((each) => each.metadata),
    ]),
    [
      ['postgres/present/db', 'Postgres', [{ name: 'a', namespace: 'present' }]],
      ['kafka/data/events', undefined, [{ name: 'b', namespace: 'present' }]],
    ],
  );
  assert.deepEqual(others, ['Topic c', 'User d']);
});

test('a file that is missing, is not YAML or has no cluster is rejected with the reason', async (t) => {
  const refused = (reason: RegExp) => (error: unknown) =>
    isError(error, 'MANIFEST_INVALID') && reason.test(error.message);
  await assert.rejects(keysIn(t, 'a: [1'), refused(/file\.yaml: /));
  await assert.rejects(keysIn(t, ''), refused(/holds no EtcdCluster of etcd\.database/));
  await assert.rejects(keysIn(t, JSON.stringify(cluster({}))), refused(/with a name/));
  await assert.rejects(readManifests('/nowhere/at/all', 'n', engines), refused(/ENOENT/));
});
