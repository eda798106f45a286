import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import { until } from '../support/wait.ts';
import { openStage } from './stage.ts';

/** Pages begin with a first cluster, or what is done with it. Whoever types what they say gets that. */

const { stage } = await openStage();
const folder = await mkdtemp(join(tmpdir(), 'quorate-pages-'));
after(() => rm(folder, { recursive: true, force: true }));

const { NATS_URL: _, ...environment } = process.env;
const path = [dirname(environment['KUBECTL'] ?? ''), environment['PATH']].join(':');
const options = { cwd: folder, env: { ...environment, KUBECONFIG: stage.kubeconfigPath, PATH: path } };

/** Does what a part of a page says, with the files that it shows. */
async function follow(text: string): Promise<string> {
  for (const [, name = '', yaml = ''] of text.matchAll(/^`([\w-]+\.yaml)`\n\n```yaml\n([\s\S]*?)^```$/gm))
    await writeFile(join(folder, name), yaml);
  const commands = [...text.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block]) => block).join('');
  const { stdout } = await promisify(execFile)('/bin/sh', ['-ec', commands], options);
  return stdout;
}

/** The part of a page under this heading; without one, all before the fields. */
async function partOf(page: string, heading?: string): Promise<string> {
  const whole = await readFile(`docs/${page}.md`, 'utf8');
  const [before = '', after = ''] = whole.split(`\n## ${heading ?? 'Every field'}\n`);
  return heading === undefined ? before : after;
}

/** What is made for one database goes when its pages are read: a small machine does not carry all of them. */
const database = (name: string, read: () => void) =>
  describe(name, () => {
    read();
    after(() => stage.kubectl('delete', 'quorate', '--all', '--wait=false'));
  });

/** On a busy machine, the members of some databases join for minutes, one after another. */
const timeout = 900_000;

const begins = (page: string, ending: RegExp) =>
  test(`docs/${page}.md: the commands at its beginning`, { timeout }, async () => {
    assert.match(await follow(await partOf(page)), ending);
  });

database('etcd', () => {
  begins('etcd', /hello\nworld\n$/);

  test('README.md: a program finds the cluster of the first page by its Secret', async () => {
    const [, yaml = ''] = /^```yaml\n([\s\S]*?)^```$/m.exec(await readFile('README.md', 'utf8')) ?? [];
    const deployment = parse(yaml) as KubeObject & { spec: { template: { metadata: object; spec: object } } };
    const { metadata, spec } = deployment.spec.template;
    // The sandbox has no Deployments. What one makes are pods of its template.
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: 'orders' }, spec };
    await stage.apply(stage.bench.kubernetes === 'sandbox' ? pod : deployment);
    const hasLogged = async () => {
      await stage.kubectl('exec', 'shop-1', '--', 'etcdctl', 'put', 'orders/1', 'a book');
      return (await stage.kubectl('logs', '--selector=app=orders')).includes('a book');
    };
    // Members may elect anew at any time, and the program may still be starting.
    await until('the program has heard of an order', () => hasLogged().catch(() => false), 60_000);
  });

  begins('backups', /hello\nworld\n$/);

  test('docs/engines/etcd.md: the commands for a cluster that speaks TLS', async () => {
    assert.match(await follow(await partOf('etcd', 'TLS')), /hello\nworld\n$/);
  });
});

database('Redis', () => {
  begins('redis', /world\n$/);

  test('docs/engines/redis.md: the commands for backups', async () => {
    assert.match(await follow(await partOf('redis', 'Backups')), /world\n$/);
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
