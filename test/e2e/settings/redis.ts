import assert from 'node:assert/strict';
import { Cluster, Redis } from 'ioredis';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { Seen } from '../cluster.ts';
import { createBackupPvc, untilComplete } from '../lifecycles/backup.ts';
import type { Lifecycle } from '../lifecycles/lifecycle.ts';
import { redisLifecycle } from '../lifecycles/redis.ts';
import { redisPrimaryLifecycle } from '../lifecycles/redis-primary.ts';
import { podName } from '../lifecycles/running-cluster.ts';
import { conditionOf } from '../stage.ts';
import { containerOf } from '../watched.ts';
import { clusterOf, ipOf, type Scenario } from './scenario.ts';

const password = 'of the "cache"';
const keys = Array.from({ length: 100 }, (_, index) => `key-${index}`);

async function ask(pod: KubeObject | undefined, command: string, ...words: string[]): Promise<unknown> {
  const client = new Redis({ host: ipOf(pod), password, retryStrategy: () => null }).on(
    'error',
    () => undefined,
  );
  return client.call(command, ...words).finally(() => client.disconnect());
}

function cacheOf(seen: Seen, name: string, lifecycle: Lifecycle) {
  const cluster = clusterOf(seen, name, lifecycle);
  const { pods, until } = cluster;
  const settles = () => cluster.settles(lifecycle.members);
  async function primaries(): Promise<KubeObject[]> {
    const roles = await Promise.all(pods().map((pod) => ask(pod, 'ROLE')));
    return pods().filter((_, index) => Object(roles[index])[0] === 'master');
  }
  /** On all members together. Each key is on two. */
  const holds = (count: number) =>
    until(`it has ${count} keys twice`, async () => {
      const sizes = await Promise.all(pods().map((pod) => ask(pod, 'DBSIZE').catch(() => Number.NaN)));
      return sizes.reduce((sum: number, size) => sum + Number(size), 0) === 2 * count;
    });
  return {
    ...cluster,
    ...{ settles, primaries, holds },
    async fill() {
      const host = ipOf((await primaries())[0]);
      const client =
        lifecycle === redisLifecycle
          ? new Cluster([{ host }], { redisOptions: { password } })
          : new Redis({ host, password });
      for (const key of keys) await client.set(key, 'value');
      client.disconnect();
      await holds(keys.length);
    },
    async restart(some: KubeObject[]) {
      await seen.stage.node.signal(some, 'SIGKILL');
      await until('they have restarted', () =>
        some.every((pod) => containerOf(cluster.pod(pod.metadata.name)) !== containerOf(pod)),
      );
      await settles();
    },
  };
}

function asCache(cache: ReturnType<typeof cacheOf>, phase: Parameters<Scenario>[1]): void {
  phase('a cache has no PVC and no AOF, and is not called durable', async () => {
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'cache' },
      stringData: { password },
    };
    await cache.seen.stage.apply(secret);
    await cache.create({
      ...cache.lifecycle.upgrade.spec,
      persistence: false,
      password: { secret: 'cache' },
      config: {},
    });
    await cache.settles();
    await cache.fill();
    assert.deepEqual(cache.claims(), []);
    for (const pod of cache.pods()) assert.match(String(await ask(pod, 'INFO')), /aof_enabled:0/);
    assert.equal(conditionOf(cache.resource(), 'Durable')?.reason, 'NoVolumes');
  });

  phase('primaries that all restart empty get their keys back from the replicas', async () => {
    await cache.restart(await cache.primaries());
    await cache.holds(keys.length);
  });

  phase('primaries that all lose their pods are replaced, and no key is lost', async () => {
    await cache.loses(...(await cache.primaries()).map(podName));
    await cache.settles();
    await cache.holds(keys.length);
  });

  phase('a rolling update replaces every member, and loses no key', async () => {
    await cache.patch({ pod: { labels: { team: 'shop' } } });
    await cache.until('all are new', () => cache.pods().every(({ metadata }) => metadata.labels?.['team']));
    await cache.settles();
    await cache.holds(keys.length);
  });

  phase('after all members have restarted, it is empty and takes writes', async () => {
    await cache.restart(cache.pods());
    await cache.holds(0);
    await cache.fill();
  });
}

export const redis: Scenario = (seen, phase) => {
  const cache = cacheOf(seen, 'shards', redisLifecycle);
  asCache(cache, phase);

  phase('cluster settings are applied online', async () => {
    const config = { 'cluster-require-full-coverage': 'no', 'cluster-node-timeout': '8000' };
    const before = cache.pods().map(containerOf);
    await cache.patch({ config });
    await cache.settles();
    for (const pod of cache.pods())
      for (const setting of Object.entries(config))
        assert.deepEqual(await ask(pod, 'CONFIG', 'GET', setting[0]), setting);
    assert.deepEqual(cache.pods().map(containerOf), before);
  });
};

export const session: Scenario = (seen, phase) => {
  const cache = cacheOf(seen, 'session', redisPrimaryLifecycle);
  const again = cacheOf(seen, 'again', redisPrimaryLifecycle);
  asCache(cache, phase);

  phase('a change of persistence is refused, and a pod that is lost meanwhile is replaced', async () => {
    await cache.patch({ persistence: true });
    await cache.untilBlocked('PersistenceRefused');
    await cache.loses(...(await cache.primaries()).map(podName));
    await cache.holds(keys.length);
    await cache.patch({ persistence: false });
    await cache.settles();
    assert.deepEqual(cache.claims(), []);
  });

  phase('its backup is restored into a new cache', async () => {
    await createBackupPvc(cache);
    const complete = async (kind: string, spec: object) => {
      await seen.stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: 'kept' }, spec });
      await untilComplete(cache, kind, 'kept');
    };
    const to = { claim: { name: 'session-backups' } };
    await complete('Backup', { cluster: { kind: 'Redis', name: cache.name }, to });
    await complete('Restore', { backup: 'kept', cluster: { name: again.name } });
    await again.settles();
    await again.holds(keys.length);
    await again.remove();
  });

  phase('after the loss of all pods, it starts again empty', async () => {
    // Otherwise a new member may copy the keys in the second for which the last pod is terminating.
    await cache.patch({ paused: true });
    await cache.until(
      'it is paused',
      () => seen.watched.decisions(cache.name).at(-1)?.plan?.reason === 'Paused',
    );
    await cache.loses(...cache.pods().map(podName));
    await cache.patch({ paused: false });
    await cache.settles();
    await cache.holds(0);
    await cache.fill();
  });
};
