import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { connectEtcd, type EtcdClient } from '../../libs/engines/etcd/client/client.ts';
import { isEtcdError } from '../../libs/engines/etcd/client/errors.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { adoptCluster, specOf } from './cluster.ts';
import type { PodStatus } from './look.ts';
import { conditionOf, etcdCluster, openStage } from './stage.ts';

/** etcd reaches its quota, and recovers when the user follows the condition's advice. */

const seen = await openStage();
const { stage, watched } = seen;

/** In bytes. */
const quota = 16_000_000;
const keys = Array.from({ length: 40 }, (_, number) => `fill/${number}`);

/** Runs the commands that the condition's message suggests. */
async function follow(message: string): Promise<void> {
  const [command = ''] = /kubectl exec .* compact .* alarm disarm/.exec(message) ?? [];
  const path = [dirname(process.env['KUBECTL'] ?? ''), process.env['PATH']].join(':');
  const env = { ...process.env, KUBECONFIG: stage.kubeconfigPath, PATH: path };
  const { stdout } = await promisify(execFile)('/bin/sh', ['-ec', command], { env });
  assert.match(stdout, /compacted revision/);
}

test('a full database is reported, and recovers once most data is deleted or the quota is raised', async (t) => {
  const options = { size: 3, claims: true };
  const cluster = adoptCluster(seen, t, 'full', options);
  const config = { 'quota-backend-bytes': quota };
  await stage.apply(etcdCluster('full', { ...specOf(options), config }));
  await cluster.settled(3);

  const onFirst = async (use: (client: EtcdClient) => Promise<unknown>) => {
    const { podIP } = cluster.pod('full-1')['status'] as PodStatus;
    const client = connectEtcd(`${podIP}:2379`, { timeoutMs: 10_000 });
    try {
      await use(client);
    } finally {
      client.close();
    }
  };
  const fill = () =>
    assert.rejects(
      onFirst(async (client) => {
        for (const key of [...keys, ...keys]) await client.put(key, 'x'.repeat(500_000));
      }),
      (error) => isEtcdError(error, 'ETCD_REFUSED') && /space exceeded/.test(error.message),
    );
  const heals = async () => {
    await cluster.until(
      'nothing blocks it',
      () => conditionOf(watched.resource('full'), 'Degraded')?.status === 'False',
    );
    const written = cluster.writer.acknowledged();
    await cluster.until('clients write again', () => cluster.writer.acknowledged() > written);
    await cluster.settled(3);
  };
  const done = (since: number) =>
    watched
      .decisions('full')
      .slice(since)
      .flatMap(({ steps }) => steps.filter(({ outcome }) => outcome === 'done'));

  await fill();
  await cluster.says('Degraded', 'DatabaseFull', /full-\d.*quota-backend-bytes/);
  const uids = cluster.pods().map(({ metadata }) => metadata.uid);
  const before = watched.decisions('full').length;
  await onFirst(async (client) => {
    for (const key of keys) await client.delete(key);
  });
  await follow(conditionOf(watched.resource('full'), 'Degraded')?.message ?? '');
  // The alarm may be disarmed before Quorate has seen it. The next large value then raises it again.
  const isDefragmented = async () => {
    await onFirst((client) => client.put('large', 'x'.repeat(500_000))).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error;
    });
    return done(before).some(({ step }) => step === 'defragment');
  };
  await cluster.until('the database files are made smaller', isDefragmented);
  await heals();
  assert.deepEqual(
    cluster.pods().map(({ metadata }) => metadata.uid),
    uids,
    'no member has restarted',
  );

  await fill();
  await cluster.says('Degraded', 'DatabaseFull', /quota-backend-bytes/);
  const larger = { spec: { config: { 'quota-backend-bytes': 4 * quota } } };
  await stage.kubectl('patch', 'etcd', 'full', '--type=merge', '-p', JSON.stringify(larger));
  await heals();
  await cluster.finish();
});
