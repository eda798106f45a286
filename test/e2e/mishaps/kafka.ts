import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { produceV9 } from '@platformatic/kafka/apis';
import { connectorFor } from '../../../libs/engines/kafka/client/connection.ts';
import { settingsOf, topicResource } from '../../../libs/engines/kafka/client/topics.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { fetchFrom } from '../lifecycles/kafka-stream.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { containerOf } from '../watched.ts';
import { connectionsAreTaken, survivesUpgrade } from './any-engine.ts';
import { ipOf, isUpgrade, says, scenario, stage, watched } from './scenario.ts';

scenario(
  'kafka',
  { spec: { members: 1, config: { 'max.connections': 50 } }, members: 1 },
  (cluster, phase) => {
    const { pods, patch, until, settles, lifecycle } = cluster;
    const retention = () =>
      connectorFor(
        ipOf(pods()[0] ?? assert.fail()),
        AbortSignal.timeout(5000),
        undefined,
      )(lifecycle.port, async (connection, kafka) => {
        const asked = [
          { resourceType: topicResource, resourceName: 'orders', configurationKeys: ['retention.ms'] },
        ];
        return (await settingsOf(connection, kafka, asked)).get('orders retention.ms');
      });

    phase('a topic with a misspelt setting holds up no other', async () => {
      await patch({
        topics: [
          { name: 'bad', config: { 'retentoin.ms': 1 } },
          { name: 'orders', partitions: 2, config: { 'retention.ms': 1000 } },
        ],
      });
      await until('the good edit is done', async () => (await retention().catch(String)) === '1000');
      await says(cluster, 'Blocked', /retentoin\.ms/);
    });

    phase('a setting removed from the spec returns to its default', async () => {
      await patch({ topics: [{ name: 'orders', partitions: 2 }] });
      await settles(1);
      assert.equal(await retention(), String(7 * 86_400_000));
    });

    phase('clients take all connections', () => connectionsAreTaken(cluster, 80));

    phase('awkward data comes back from a backup', async () => {
      const topic = 'a.B_c-'.padEnd(249, 'x');
      const odd = Buffer.from([0, 255, 10]);
      const config = { 'cleanup.policy': 'compact', 'max.message.bytes': 8_000_000 };
      await patch({ topics: [{ name: topic, partitions: 1, config }] });
      await settles(1);
      const at = (member: KubeObject) => connectorFor(ipOf(member), AbortSignal.timeout(20_000), undefined);
      const records = [
        { key: odd, value: Buffer.alloc(0), timestamp: 1n },
        {
          key: Buffer.from('数据'),
          value: randomBytes(3_000_000),
          headers: new Map([[Buffer.from('ü'), odd]]),
        },
        // A tombstone.
        { key: Buffer.from('deleted'), value: null as unknown as Buffer },
      ];
      const contentOf = (member: KubeObject) =>
        at(member)(lifecycle.port, async (connection) => {
          // The old timestamp rolls the segment, and a fetch reads only one.
          const fetches = [];
          for (const offset of records.keys())
            fetches.push(await fetchFrom(connection, topic, 0, BigInt(offset)));
          return fetches.flatMap(({ messages }) => messages.slice(0, 1));
        });
      const first = pods()[0] ?? assert.fail();
      for (const record of records)
        await at(first)(lifecycle.port, (connection) =>
          produceV9.api.async(connection, -1, 5000, [{ topic, partition: 0, ...record }]),
        );
      const before = await contentOf(first);
      assert.equal(before.length, records.length);
      if (isUpgrade) return survivesUpgrade(cluster, contentOf, before);
      const copy = await restoreCopy(cluster);
      await copy.verify();
      assert.deepEqual(await Promise.any(watched.pods(copy.name).map(contentOf)), before);
    });

    // Quorate authenticates with its certificate, so it is not locked out.
    phase('its Secret is deleted: a new password is set and published', async () => {
      await patch({ tls: {}, users: [] });
      await until('it has a Secret', () => stage.get('secret', `${cluster.name}-password`));
      await settles(1);
      const passwordIn = async (secret: string) =>
        entriesOf(await stage.get('secret', `${cluster.name}-${secret}`))['password'];
      const [before, containers] = [await passwordIn('app'), pods().map(containerOf)];
      await stage.kubectl('delete', 'secret', `${cluster.name}-password`);
      await until(
        'the binding Secret has a new password',
        async () => ![before, undefined].includes(await passwordIn('app')),
      );
      await settles(1);
      assert.equal(await passwordIn('app'), await passwordIn('password'));
      assert.deepEqual(pods().map(containerOf), containers);
    });
  },
  watchedCluster,
);
