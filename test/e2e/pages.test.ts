import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import { shellBlocksIn } from '../support/manual.ts';
import { until } from '../support/wait.ts';
import { openStage } from './stage.ts';

/** Runs the getting-started commands of the docs as written. */

const { stage } = await openStage();
const folder = await mkdtemp(join(tmpdir(), 'quorate-pages-'));
after(() => rm(folder, { recursive: true, force: true }));

const { NATS_URL: _, ...environment } = process.env;
const path = [dirname(environment['KUBECTL'] ?? ''), environment['PATH']].join(':');
const options = { cwd: folder, env: { ...environment, KUBECONFIG: stage.kubeconfigPath, PATH: path } };

/** Runs the commands of a section, with the files that it shows. */
async function follow(text: string): Promise<string> {
  for (const [, name = '', yaml = ''] of text.matchAll(/^`([\w-]+\.yaml)`\n\n```yaml\n([\s\S]*?)^```$/gm))
    await writeFile(join(folder, name), yaml);
  const commands = shellBlocksIn(text).join('');
  const { stdout } = await promisify(execFile)('/bin/sh', ['-ec', commands], options);
  return stdout;
}

/** These sections of a page, with their subsections. */
async function sectionsOf(page: string, ...headings: string[]): Promise<string> {
  const sections = (await readFile(`docs/${page}.md`, 'utf8')).split(/^## /m);
  const named = (heading: string) =>
    sections.find((section) => section.startsWith(`${heading}\n`)) ??
    assert.fail(`${page} lacks "${heading}"`);
  return headings.map(named).join('');
}

/** Cleans up after each database, because a small machine cannot run them all. */
const database = (name: string, read: () => void) =>
  describe(name, () => {
    read();
    after(() => stage.kubectl('delete', 'quorate', '--all', '--wait=false'));
  });

/** On a busy machine, the members of some databases join for minutes, one after another. */
const timeout = 900_000;

const begins = (page: string, ending: RegExp) =>
  test(`docs/engines/${page}.md: the commands that create a cluster`, { timeout }, async () => {
    assert.match(await follow(await sectionsOf(`engines/${page}`, 'Create a cluster')), ending);
  });

database('etcd', () => {
  begins('etcd', /hello\nworld\n$/);

  test('docs/operations/connect.md: a program finds that cluster by its Secret', async () => {
    const page = await readFile('docs/operations/connect.md', 'utf8');
    const [, yaml = ''] = /^```yaml\n([\s\S]*?)^```$/m.exec(page) ?? [];
    const deployment = parse(yaml) as KubeObject & { spec: { template: { metadata: object; spec: object } } };
    const { metadata, spec } = deployment.spec.template;
    // The sandbox has no Deployments, so create a pod from the template.
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: 'orders' }, spec };
    await stage.apply(stage.bench.kubernetes === 'sandbox' ? pod : deployment);
    const hasLogged = async () => {
      await stage.kubectl('exec', 'shop-1', '--', 'etcdctl', 'put', 'orders/1', 'a book');
      return (await stage.kubectl('logs', '--selector=app=orders')).includes('a book');
    };
    // An election may happen at any time, and the program may still be starting.
    await until('the program has heard of an order', () => hasLogged().catch(() => false), 60_000);
  });

  test('docs/operations/backup-and-pitr.md: the commands that back up and restore', { timeout }, async () => {
    const headings = ['Back up on demand and restore to a new cluster', 'Restore in place'];
    assert.match(
      await follow(await sectionsOf('operations/backup-and-pitr', ...headings)),
      /hello\nworld\n$/,
    );
  });

  test('docs/engines/etcd.md: the commands for a TLS cluster', async () => {
    assert.match(await follow(await sectionsOf('engines/etcd', 'TLS')), /hello\nworld\n$/);
  });
});

database('Redis', () => {
  begins('redis', /world\n$/);

  test('docs/engines/redis.md: the commands for backups', async () => {
    assert.match(await follow(await sectionsOf('engines/redis', 'Backup and restore')), /world\n$/);
  });
});

database('PostgreSQL', () => begins('postgres', /hello\n$/));
database('MySQL', () => begins('mysql', /app\n$/));
database('ZooKeeper', () => begins('zookeeper', /scaled\n$/));
database('MongoDB', () => begins('mongodb', /replicaSet=rs0$/));
database('Kafka', () => begins('kafka', /hello\n$/));
database('Cassandra', () => begins('cassandra', /a book\n$/));
database('NATS', () => begins('nats', /scaled\n$/));
database('any program', () => begins('app', /scaled\n$/));
