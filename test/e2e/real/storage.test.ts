import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, describe } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { JetStreamApiError, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { engineOf } from '../../../libs/engines/index.ts';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { PvcSpec } from '../../../libs/members/objects/made-with.ts';
import type { VolumeUse } from '../../../libs/reconciler/contract.ts';
import type { Store } from '../../support/writer.ts';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { type Lifecycle, phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { connectServer } from '../lifecycles/postgres.ts';
import {
  addressesOf,
  type RunningCluster,
  runningCluster,
  watchedCluster,
} from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage } from '../stage.ts';

/** Volumes are measured and expanded. It needs the StorageClass `local`, with volumes that fill up. The explorer moves storage. */

const seen = await openStage();
const { stage, watched } = seen;
const classes = (await stage.list('storageclasses')).map(({ metadata }) => metadata.name);
const skip = !classes.includes('local') && 'no class local';

const mib = 2 ** 20;

function storageOf({ engine }: Lifecycle, size: string, max?: string): object {
  const storageClassName = 'local';
  const claim = { resources: { requests: { storage: size } }, storageClassName };
  if (engine === 'etcd') return { pod: { persistentVolumeClaimSpec: claim }, storage: { max } };
  if (engine === 'mysql') return { volumeClaimTemplate: { spec: claim }, storage: { max } };
  return { storage: { size, class: storageClassName, max } };
}

const withStorage = (lifecycle: Lifecycle, storage: object): Lifecycle => ({
  ...lifecycle,
  spec: mergePatch(lifecycle.spec, storage) as object,
});

const shapesOf = ({ claims }: RunningCluster): string[] =>
  claims()
    .filter(({ metadata }) => !metadata.labels?.[labels.keepUntil] && !metadata.deletionTimestamp)
    .map(({ spec }: KubeObject) => spec as PvcSpec)
    .map((spec) => `${spec.resources?.requests?.storage} ${spec.storageClassName}`);

function volumesOf({ name, lifecycle }: RunningCluster): Record<string, VolumeUse> {
  const { facts } = watched.decisions(name).findLast((each) => each.facts) ?? {};
  return (facts ? engineOf(lifecycle.engine)?.volumes?.(facts) : undefined) ?? {};
}

/** What `df` says in the pod, in MiB. etcd's image has no such program. */
async function usedByDf(pod: KubeObject): Promise<number | undefined> {
  const [{ name = '', volumeMounts = [] } = {}] = (
    pod['spec'] as { containers: { name: string; volumeMounts: { name: string; mountPath: string }[] }[] }
  ).containers;
  const path = volumeMounts.find((each) => each.name === 'data')?.mountPath ?? '';
  if (name === 'etcd') return undefined;
  const output = await stage.kubectl('exec', pod.metadata.name, '-c', name, '--', 'df', '-Pm', path);
  return Number(/ \d+ +(\d+) +\d+ +\d+% /.exec(output)?.[1]);
}

/** The databases that see their file system. The others add up their files. */
const exact = ['postgres', 'mongodb', 'kafka'];

describe('storage', { concurrency: 3, skip }, () => {
  for (const [name, given] of chosenLifecycles().filter(([, { isEachAlone }]) => !isEachAlone))
    describe(name, { concurrency: 1 }, () => {
      const lifecycle = withStorage(inGate(given), storageOf(given, '2Gi'));
      const cluster = watchedCluster(seen, name, lifecycle);
      const { members } = lifecycle;
      const phase = sequentialPhases();
      after(cluster.remove);

      phase('every member reports its volume use', async (t) => {
        await phases['it is created'](cluster);
        await cluster.until('all are measured', () => Object.keys(volumesOf(cluster)).length === members);
        const [[member = '', use] = []] = Object.entries(volumesOf(cluster));
        const [used, capacity] = [(use?.usedBytes ?? 0) / mib, (use?.capacityBytes ?? 0) / mib];
        const df = await usedByDf(cluster.pod(member));
        t.diagnostic(`${member} reports ${used} of ${capacity} MiB; df says ${df}`);
        assert.ok(capacity > 1800 && capacity <= 2048, `${capacity} MiB`);
        if (df !== undefined) assert.ok(used > df - (exact.includes(given.engine) ? 64 : 160));
        if (df !== undefined && exact.includes(given.engine)) assert.ok(used < df + 64);
        assert.equal(conditionOf(cluster.resource(), 'DiskSpaceLow')?.status, 'False');
      });
    });

  for (const [name, given] of chosenLifecycles().filter(([each]) => ['postgres', 'nats'].includes(each)))
    describe(`${name} grows`, { concurrency: 1 }, () => {
      const lifecycle = withStorage(inGate(given), storageOf(given, '512Mi', '4Gi'));
      const cluster = runningCluster(seen, `${name}-filled`, lifecycle);
      after(cluster.remove);

      sequentialPhases()('a writer stores more than the volume held, and is never refused', async (t) => {
        await phases['it is created'](cluster);
        await cluster.servesAll();
        const filler = await (name === 'nats' ? natsFiller(cluster) : tableFiller(cluster));
        t.after(filler.close);
        // 450 MiB that do not compress, at 2 MiB/s. The file system began with 448 MiB.
        // By docs/operations/storage.md, the last fifth of a NATS volume must last for a rolling restart, so that writer slows down.
        for (let count = 0; count < 900; count++)
          await Promise.all([
            filler.put(`filler/${count}`, randomBytes(0.375 * mib).toString('base64')),
            sleep(name === 'nats' && count > 480 ? 750 : 250),
          ]);
        t.diagnostic(`${shapesOf(cluster)}; ${cluster.takePause()}`);
        assert.ok(shapesOf(cluster).every((shape) => !shape.startsWith('512Mi')));
        await cluster.settles(lifecycle.members);
        await cluster.finish();
      });
    });
});

type Filler = Pick<Store, 'put' | 'close'>;

/** One connection to the primary. Any error fails the test. */
const tableFiller = ({ lifecycle, pod, leader }: RunningCluster): Filler =>
  connectServer(addressesOf([pod(leader())], lifecycle.port)[0] ?? '', { timeoutMs: 30_000 });

/** Members restart for their new limit, so it reconnects, and repeats a message without an answer. A refusal fails the test. */
async function natsFiller({ name, until }: RunningCluster): Promise<Filler> {
  const clusterIP = await stage.kubectl(
    'get',
    'service',
    `${name}-client`,
    '-o',
    'jsonpath={.spec.clusterIP}',
  );
  const client = await connect({ servers: clusterIP, maxReconnectAttempts: -1, ignoreClusterUpdates: true });
  await (await jetstreamManager(client)).streams.add({
    name: 'filler',
    subjects: ['filler'],
    num_replicas: 3,
  });
  return {
    async put(msgID, value) {
      let refusal: unknown;
      await until(`${msgID} is answered`, () =>
        jetstream(client)
          .publish('filler', value, { msgID })
          .catch((error: unknown) => {
            if (error instanceof JetStreamApiError && /resources|maximum|exceed|space/i.test(error.message))
              refusal = error;
            return refusal;
          }),
      );
      assert.ifError(refusal);
    },
    close: () => void client.close(),
  };
}
