import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { open, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe } from 'node:test';
import { generateX25519Identity } from 'age-encryption';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { ipOf } from './certificates.ts';
import { quorate } from './command-line.ts';
import { killWorkerPods, killWorkers } from './kill-workers.ts';
import type { Verify } from './lifecycles/clients.ts';
import { etcdLifecycle } from './lifecycles/etcd.ts';
import { type Lifecycle, sequentialPhases } from './lifecycles/lifecycle.ts';
import { mongodbLifecycle } from './lifecycles/mongodb.ts';
import { mysqlLifecycle } from './lifecycles/mysql.ts';
import { postgresLifecycle } from './lifecycles/postgres.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { askServer } from './lifecycles/redis-keys.ts';
import {
  addressesOf,
  podName,
  type RunningCluster,
  runningCluster,
  uidsOf,
  watchedCluster,
} from './lifecycles/running-cluster.ts';
import { isDeleting } from './look.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';
import { startStoreForPods } from './store-for-pods.ts';

/**
 * Backups to object storage and every kind of restore, interrupted midway while clients write. The engines run in
 * lockstep because they share the workers. `LIFE=postgres,mysql,mongodb` chooses others than etcd and Redis.
 */

const seen = await openStage({ killsServices: true });
const { stage, watched } = seen;

/** Several chunks, also when compressed. */
const large = Object.fromEntries(
  Array.from({ length: 400 }, (_, number) => [`large-${number}`, randomBytes(25_000).toString('hex')]),
);

/** Transferred before each interruption; far less than any shard holds. */
const middleBytes = 2 << 20;

interface Engine {
  lifecycle: Lifecycle;
  /** The spec overrides and member count of the restored cluster. */
  copy: { spec: object; members: number };
  /** The members that the cluster cannot survive losing. */
  needed?(pods: KubeObject[]): Promise<KubeObject[]>;
}

const engines: Record<string, Engine> = {
  etcd: {
    lifecycle: etcdLifecycle,
    copy: { spec: { size: 1 }, members: 1 },
    needed: async (pods) => pods.slice(1),
  },
  postgres: { lifecycle: postgresLifecycle, copy: { spec: { members: 1 }, members: 1 } },
  mysql: { lifecycle: mysqlLifecycle, copy: { spec: { members: 1 }, members: 1 } },
  mongodb: { lifecycle: mongodbLifecycle, copy: { spec: { members: 1 }, members: 1 } },
  redis: {
    lifecycle: redisLifecycle,
    copy: { spec: { replicas: 0 }, members: 3 },
    async needed(pods) {
      const [endpoint = ''] = addressesOf(pods, redisLifecycle.port);
      const slots = await askServer(endpoint, { timeoutMs: 30_000 }, 'CLUSTER', 'SLOTS');
      const [[, , ...shard] = []] = slots as [first: number, last: number, ...nodes: [ip: string][]][];
      return pods.filter((pod) => shard.some(([ip]) => ip === ipOf(pod)));
    },
  },
};

/** A cluster with writers and its own object store. */
const sideOf = async ([name, engine]: [string, Engine]) => ({
  ...engine,
  ...(await startStoreForPods(stage)),
  name,
  cluster: runningCluster(seen, name, engine.lifecycle),
  /** By the name of a backup: verifies the writes that were acknowledged before it. */
  promised: new Map<string, Verify | undefined>(),
});
type Side = Awaited<ReturnType<typeof sideOf>>;

const chosen = (process.env['LIFE'] ?? 'etcd,redis').split(',');
const sides = await Promise.all(
  Object.entries(engines)
    .filter(([name]) => chosen.includes(name))
    .map(sideOf),
);
const each = (work: (side: Side) => Promise<unknown>) => Promise.all(sides.map(work));

const own = (kind: string, name: string, spec: object) =>
  stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });
const requestOf = (kind: 'backups' | 'restores', name: string) => stage.get(`${kind}.quorate.io`, name);

/** Waits until the request is complete, and returns its status. */
async function completed({ cluster }: Side, kind: 'backups' | 'restores', name: string) {
  const hasEnded = () =>
    watched
      .decisions(name)
      .some(({ plan }) => ['Complete', 'Failed'].includes(String(plan?.status?.['state'])));
  await cluster.until(`${name} has ended`, hasEnded);
  await cluster.until(`${name} says so`, async () => {
    const request = await requestOf(kind, name);
    assert.notEqual(statusOf(request)['state'], 'Failed', conditionOf(request, 'Complete')?.message);
    return conditionOf(request, 'Complete')?.status === 'True';
  });
  return statusOf(await requestOf(kind, name));
}

/** The kill targets. `owner` gives, per side, the owner of the pods that use the store. */
const kills = {
  worker: () => (stage.bench.kubernetes === 'sandbox' ? killWorkers() : killWorkerPods(stage)),
  pod: (owner: (side: Side) => string) =>
    each(async (side) => {
      const atWork = () =>
        watched
          .pods(owner(side))
          .filter((pod) => !['Succeeded', 'Failed'].includes(statusOf(pod).phase ?? ''));
      await side.cluster.until('a pod is at work', () => atWork().length > 0);
      await stage.kubectl(
        'delete',
        ...atWork().map(podName),
        '--force',
        '--grace-period=0',
        '--ignore-not-found',
      );
      side.link.drop();
    }),
  store: () =>
    each(async ({ server, link }) => {
      await server.kill9();
      link.drop();
      link.mend();
      await server.restart();
    }),
};

const cutSoon = ({ link }: Side) => link.cutAfter(middleBytes);
const untilCut = () => each(({ cluster, link }) => cluster.until('it is in the middle', () => link.isCut));
const ensure = () => each(async ({ link }) => link.mend());

/**
 * Applies all three kills to the running operation, pausing store traffic during each. The store is last: otherwise the
 * pod might be killed before it notices.
 */
async function killAll(owner: (side: Side) => string): Promise<void> {
  await untilCut();
  await kills.worker();
  await kills.pod(owner);
  await ensure();
  sides.forEach(cutSoon);
  await untilCut();
  await kills.store();
}

const later = 'after-all-backups';

/** The cluster has every write acknowledged before this backup, and none from after the last backup. */
async function assertHas(cluster: RunningCluster, { promised }: Side, backup: string): Promise<void> {
  const verify = promised.get(backup);
  assert.ok(verify);
  const values = new Set(await verify(cluster.name));
  for (const [key, value] of Object.entries(large)) assert.ok(values.has(value), `${key} is there`);
  assert.ok(!values.has(later));
}

/** Waits until the old members terminate. From then on only the new ones use the store. */
async function untilReplaced(side: Side, before: KubeObject[]): Promise<void> {
  const { until, pods } = side.cluster;
  const isLeft = (pod: KubeObject) => uidsOf(before).includes(pod.metadata.uid) && !isDeleting(pod);
  await until('the members of before end', () => !pods().some(isLeft));
  cutSoon(side);
}

/** The cluster serves the backup's data and keeps new writes. */
async function assertBack(side: Side, backup: string): Promise<void> {
  const { cluster, lifecycle } = side;
  await cluster.settles(lifecycle.members);
  await assertHas(cluster, side, backup);
  cluster.clients?.forget();
  await cluster.clients?.insert({ later });
  await cluster.servesAll();
}

/** The largest chunk that a backup needs whole. */
async function chunkOf({ files }: Side, backup: string): Promise<string> {
  const folder = join(dirname(files), String(statusOf(await requestOf('backups', backup))['location']));
  const ids = (await readFile(join(folder, 'index-000001'), 'utf8')).match(/(?<=\t)[0-9a-f]{40}/g) ?? [];
  const chunks = ids.map((id) => `${dirname(folder)}.chunks/${id[0]}/${id}.zst`);
  return chunks.sort((a, b) => statSync(b).size - statSync(a).size)[0] ?? '';
}

const without = ({ name }: Side, victim: keyof typeof kills) => `${name}-without-${victim}`;

describe('a worker, the pod and the store are killed in the middle', {
  skip: sides[0]?.skip ?? false,
}, () => {
  const phase = sequentialPhases();

  phase('there are clusters with data', async () => {
    const secrets = { store: sides[0]?.credentials, key: { key: await generateX25519Identity() } };
    for (const [name, stringData] of Object.entries(secrets))
      await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData });
    await each(async ({ cluster, lifecycle }) => {
      for (const object of lifecycle.needs ?? []) await stage.apply(object);
      await cluster.apply(lifecycle.spec);
      await cluster.settles(lifecycle.members);
      await cluster.clients?.insert(large);
    });
  });

  for (const victim of ['worker', 'pod', 'store'] as const)
    phase(`of a backup, which reports its progress: the ${victim}`, async () => {
      const isEncrypted = victim === 'pod';
      await each(async (side) => {
        const { name, cluster, endpoint, promised } = side;
        await cluster.servesAll();
        promised.set(without(side, victim), cluster.clients?.remember());
        cutSoon(side);
        await own('Backup', without(side, victim), {
          cluster: { kind: cluster.resource()?.kind, name },
          to: { s3: { bucket: 'backups', endpoint, forcePathStyle: true, secret: 'store' } },
          ...(isEncrypted ? { encryption: { secret: 'key' } } : { allowUnencryptedBackups: true }),
        });
      });
      await untilCut();
      await each((side) =>
        side.cluster.until('it tells how much is copied', async () => {
          const backup = await requestOf('backups', without(side, victim));
          return /^[\d.]+ MiB.* copied$/.test(conditionOf(backup, 'Complete')?.message ?? '');
        }),
      );
      await kills[victim]((side) => without(side, victim));
      await ensure();
      await each(async (side) => {
        const { location } = await completed(side, 'backups', without(side, victim));
        if (victim === 'pod') assert.doesNotMatch(String(location), /-1$/, 'another attempt has made it');
        const file = await chunkOf(side, without(side, victim));
        assert.equal((await readFile(file)).indexOf('age-encryption.org/v1\n') === 0, isEncrypted);
      });
    });

  phase('of a restore into a new cluster', async () => {
    const again = ({ name }: Side) => `${name}-again`;
    await each(async (side) => {
      await side.cluster.clients?.insert({ later });
      cutSoon(side);
      const cluster = { name: again(side), spec: side.copy.spec };
      await own('Restore', `${side.name}-new`, { backup: without(side, 'store'), cluster });
    });
    await killAll(again);
    await each(async (side) => {
      await completed(side, 'restores', `${side.name}-new`);
      const copy = watchedCluster(seen, again(side), side.lifecycle);
      await copy.settles(side.copy.members);
      await assertHas(copy, side, without(side, 'store'));
      await stage.kubectl('delete', copy.kind, copy.name, '--wait=false');
    });
  });

  phase('of a drill', async () => {
    const drill = ({ name }: Side) => `${name}-drill`;
    await each(async (side) => {
      cutSoon(side);
      await own('Restore', drill(side), {
        backup: without(side, 'worker'),
        cluster: { name: drill(side) },
        drill: true,
      });
    });
    await killAll(drill);
    await each(async (side) => {
      const { until, resource, servesAll } = side.cluster;
      const proof = () => conditionOf(resource(), 'RestoreProven');
      await until('its backup is tried out', proof);
      const [, keys = Number.POSITIVE_INFINITY] = /was read: (\d+) keys/.exec(proof()?.message ?? '') ?? [];
      assert.ok(proof()?.status === 'True' && Number(keys) > Object.keys(large).length, proof()?.message);
      await until('nothing is left of the drill', () => !watched.resource(drill(side)));
      await servesAll();
    });
  });

  phase('of a restore in place: while the backup is verified, and while new members fetch it', async () => {
    const back = ({ name }: Side) => `${name}-back`;
    const before = new Map(sides.map((side) => [side, side.cluster.pods()]));
    const claims = new Map(sides.map((side) => [side, uidsOf(side.cluster.claims())]));
    await each(async (side) => {
      cutSoon(side);
      await own('Restore', back(side), {
        backup: without(side, 'pod'),
        cluster: { name: side.name, replace: true },
      });
    });
    await untilCut();
    // Nothing is touched so far.
    await each(({ cluster }) => cluster.servesAll());
    await killAll(back);
    await each((side) => untilReplaced(side, before.get(side) ?? []));
    await killAll(({ name }) => name);
    await each(async (side) => {
      await completed(side, 'restores', back(side));
      await assertBack(side, without(side, 'pod'));
      const aside = side.cluster.claims().filter(({ metadata }) => metadata.labels?.[labels.keepUntil]);
      assert.deepEqual(uidsOf(aside), claims.get(side), 'what it had is kept for a while');
    });
  });

  phase('a corrupt backup is rejected before anything changes, and fails its drill', async () => {
    await each(async (side) => {
      const { name, cluster } = side;
      const [backup, pods] = [without(side, 'store'), uidsOf(cluster.pods())];
      const chunk = await chunkOf(side, backup);
      const [sound, file] = [await readFile(chunk), await open(chunk, 'r+')];
      await file.write('damaged', 1000).finally(() => file.close());
      await own('Restore', `${name}-refused`, { backup, cluster: { name, replace: true } });
      const refusal = async () => conditionOf(await requestOf('restores', `${name}-refused`), 'Complete');
      await cluster.until('it is refused', async () => (await refusal())?.reason === 'BackupUnfit');
      assert.match(
        (await refusal())?.message ?? '',
        /is unchanged: .*(failed its integrity check|is not a valid zstd file)/,
      );
      await own('Restore', `${name}-failing`, {
        backup,
        cluster: { name: `${name}-failing` },
        drill: true,
      });
      const proof = () => conditionOf(cluster.resource(), 'RestoreProven');
      await cluster.until('its drill has failed', () => proof()?.status === 'False');
      assert.match(
        proof()?.message ?? '',
        /cannot be restored: .*(failed its integrity check|is not a valid zstd file)/,
      );
      await cluster.servesAll();
      assert.deepEqual(uidsOf(cluster.pods()), pods);
      // The other backups share it.
      await writeFile(chunk, sound);
    });
  });

  phase('of a manual recovery from a backup after a permanent loss: the worker', async (t) => {
    if (!sides.every(({ needed }) => needed)) return t.skip('only for etcd and Redis');
    const keyOf = ({ lifecycle, name }: Side) => `${lifecycle.engine}/${stage.namespace}/${name}`;
    await each(async (side) => {
      const { name, cluster } = side;
      const lost = ((await side.needed?.(cluster.pods())) ?? []).map(({ metadata }) => metadata.name);
      assert.equal(lost.length, 2);
      // kubectl deletes one at a time, and a single lost member would be replaced.
      await cluster.patch({ paused: true });
      await cluster.until('it is paused', () => watched.decisions(name).at(-1)?.plan?.reason === 'Paused');
      await stage.kubectl('delete', 'pod,pvc', ...lost, '--force', '--grace-period=0');
      await cluster.patch({ paused: false });
      const isStuck = () =>
        conditionOf(cluster.resource(), 'Blocked')?.status === 'True' &&
        /no pod (and no|or) PVC/.test(statusOf(cluster.resource()).blocked?.evidence ?? '') &&
        conditionOf(cluster.resource(), 'Available')?.status === 'False';
      await cluster.until('it cannot go on', isStuck);
      const way = `It loses all writes since .* ago.\n +quorate recover ${keyOf(side)} --with ${without(side, 'worker')}\n`;
      assert.match(await quorate(stage, 'recover', keyOf(side)), RegExp(way));
    });
    const interrupt = async () => {
      await each((side) => untilReplaced(side, side.cluster.pods()));
      await untilCut();
      await kills.worker();
      await ensure();
    };
    const recover = async (side: Side) => {
      const chosen = ['--with', without(side, 'worker'), '--confirm', side.name];
      assert.match(
        await quorate(stage, 'recover', keyOf(side), ...chosen),
        /was restored from the backup\n$/,
      );
    };
    await Promise.all([interrupt(), each(recover)]);
    await each(async (side) => {
      await assertBack(side, without(side, 'worker'));
      await side.cluster.finish();
    });
  });
});
