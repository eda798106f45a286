import assert from 'node:assert/strict';
import {
  AckPolicy,
  type JetStreamClient,
  type JetStreamManager,
  jetstream,
  jetstreamManager,
  RetentionPolicy,
  StorageType,
} from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { memberStalls, survivesUpgrade } from './any-engine.ts';
import { ipOf, isReal, isUpgrade, says, scenario, stage, watched } from './scenario.ts';

/** The numbers are those of public reports. */

async function on<Result>(
  member: KubeObject | undefined,
  run: (manager: JetStreamManager, streams: JetStreamClient) => Promise<Result>,
): Promise<Result> {
  const timeout = 20_000;
  const client = await connect({ servers: ipOf(member ?? assert.fail()), reconnect: false });
  return run(await jetstreamManager(client, { timeout }), jetstream(client, { timeout })).finally(() =>
    client.close(),
  );
}

scenario('nats', { spec: { storage: { size: '320Mi' } } }, (cluster, phase) => {
  const { pods, settles, patch, until } = cluster;
  const onFirst: <Result>(run: Parameters<typeof on<Result>>[1]) => Promise<Result> = (run) =>
    on(pods()[0], run);
  const messagesIn = (name: string) =>
    onFirst(async (manager) => (await manager.streams.info(name)).state.messages);
  async function restartAll(turn: string): Promise<void> {
    await patch({ pod: { labels: { turn } } });
    await cluster.oneByOne('has restarted', ({ metadata }) => metadata.labels?.['turn'] === turn);
    await settles(3);
  }

  phase('a stream in memory survives a rolling restart (nats-io/k8s 614)', async () => {
    await onFirst(async (manager, streams) => {
      await manager.streams.add({
        name: 'memory',
        storage: StorageType.Memory,
        num_replicas: 3,
        retention: RetentionPolicy.Workqueue,
      });
      for (let count = 0; count < 100; count++) await streams.publish('memory', 'kept');
    });
    await restartAll('first');
    assert.equal(await messagesIn('memory'), 100);
  });

  phase('a lost volume leaves no replica offline (nats-io/nack 64)', async () => {
    const { name } = pods()[0]?.metadata ?? assert.fail();
    await cluster.loses(`pvc/${name}`, `pod/${name}`);
    await settles(3);
    await until('all replicas are current', () =>
      onFirst(
        async (manager) =>
          (await manager.streams.info('memory')).cluster?.replicas?.filter(({ current }) => current)
            .length === 2,
      ),
    );
    assert.equal(await messagesIn('memory'), 100);
    await onFirst((manager) => manager.streams.delete('memory'));
  });

  phase('a member stalls for 15 s', () => memberStalls(cluster));

  phase('awkward data comes back from a backup', async () => {
    const [odd, long] = ['données-数据', 'x'.repeat(200)];
    const header = headers();
    header.set('Odd', 'ü');
    await onFirst(async (manager, streams) => {
      for (const config of [
        {
          name: odd,
          subjects: ['odd.>'],
          deny_delete: true,
          deny_purge: true,
          republish: { src: 'odd.>', dest: 'again.>' },
        },
        { name: long, retention: RetentionPolicy.Workqueue },
        {
          name: 'KV_bucket',
          subjects: ['$KV.bucket.>'],
          max_msgs_per_subject: 1,
          allow_direct: true,
          allow_rollup_hdrs: true,
        },
        { name: 'sealed' },
        { name: 'a-mirror', mirror: { name: odd } },
        { name: 'a-sum', sources: [{ name: odd }] },
      ])
        await manager.streams.add({ ...config, num_replicas: 3 });
      for (const subject of ['odd.数', 'odd.b', long, '$KV.bucket.a', '$KV.bucket.a', 'sealed'])
        await streams.publish(subject, Buffer.from([0, 255]), { headers: header });
      await manager.streams.update('sealed', { sealed: true } as object);
      await manager.consumers.add(odd, {
        durable_name: 'reader',
        filter_subject: 'odd.b',
        ack_policy: AckPolicy.Explicit,
        max_deliver: 3,
      });
    });
    for (const name of ['a-mirror', 'a-sum'])
      await until(`${name} has all`, async () => (await messagesIn(name)) === 2);
    const names = [odd, long, 'KV_bucket', 'sealed', 'a-mirror', 'a-sum'];
    const contentOf = (member: KubeObject | undefined) =>
      on(member, (manager) =>
        Promise.all(
          names.map(async (name) => {
            const { config, state } = await manager.streams.info(name);
            const last = await manager.streams.getMessage(name, { seq: state.last_seq });
            const consumers = (await manager.consumers.list(name).next())
              .map((each) => each.config)
              .filter((each) => each.durable_name);
            return [
              // 2.9 does not report these defaults.
              Object.assign({ compression: 'none', consumer_limits: {} }, config),
              state.messages,
              last?.subject,
              last?.data,
              last?.header.get('Odd'),
              last?.timestamp,
              consumers,
            ];
          }),
        ),
      );
    const before = await contentOf(pods()[0]);
    if (isUpgrade) return survivesUpgrade(cluster, contentOf, before);
    const copy = await restoreCopy(cluster);
    await copy.verify();
    // A request is dropped while its stream elects a leader.
    const answers = () => contentOf(watched.pods(copy.name)[0]).catch(() => undefined);
    assert.deepEqual(await until('its streams answer', answers), before);
    await stage.kubectl('delete', cluster.kind, copy.name, '--wait=false');
  });

  if (!isReal) return;
  const fill = (megabytes: number) =>
    onFirst(async (_, streams) => {
      for (let count = 0; count < megabytes * 4; count++)
        await streams.publish('large', Buffer.alloc(250_000));
    });

  phase('a half full volume takes messages after a restart (nats-server 5871)', async () => {
    await onFirst((manager) => manager.streams.add({ name: 'large', num_replicas: 3 }));
    await fill(120);
    await restartAll('second');
    await fill(1);
    assert.equal(await messagesIn('large'), 484);
  });

  phase('the status says when streams are at their limit (nats-server 3672)', async () => {
    await assert.rejects(fill(200));
    await says(cluster, 'Degraded', /^DiskFull: .*max_file_store/);
    await onFirst((manager) => manager.streams.delete('large'));
    await settles(3);
  });
});
