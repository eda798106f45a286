import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, describe, type TestContext } from 'node:test';
import type * as kafka from '@platformatic/kafka';
import * as apis from '@platformatic/kafka/apis';
import { generateX25519Identity } from 'age-encryption';
import { tlsOptions } from '../../libs/engines/kafka/client/connection.ts';
import { isRefusal } from '../../libs/engines/kafka/client/refusals.ts';
import type { InternalTopicFact } from '../../libs/engines/kafka/facts.ts';
import { ports, tlsPorts } from '../../libs/engines/kafka/pod/start.ts';
import { usersPort } from '../../libs/engines/kafka/users-listener.ts';
import { labels } from '../../libs/kube/object.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { until } from '../support/wait.ts';
import { killWorkers } from './kill-workers.ts';
import { brokersFactOf, kafkaLifecycle, membersOf, small } from './lifecycles/kafka.ts';
import { fetchFrom, leaderOf, openConnection, type Stream, startStream } from './lifecycles/kafka-stream.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { watchedCluster } from './lifecycles/running-cluster.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage } from './stage.ts';

/**
 * What Kafka's lifecycle test does not cover. `MIB=2048` moves that many MiB instead of 64, and prints how long
 * producers waited.
 */

const seen = await openStage({ killsServices: true });
const { stage, watched } = seen;
const mib = Number(process.env['MIB'] ?? 64);

/** Retries, because leaders and coordinators appear shortly after their topics. */
const once = <Answer>(what: string, work: () => Promise<Answer>) =>
  until(
    what,
    () =>
      work().then(
        (answer) => ({ answer }),
        () => undefined,
      ),
    120_000,
  ).then(({ answer }) => answer, work);

describe('dedicated controllers and partition reassignment', () => {
  const name = 'apart';
  const cluster = watchedCluster(seen, name, kafkaLifecycle);
  const { apply, patch, settles, pods, resource } = cluster;
  const inGroup = (group: string) =>
    pods().filter(({ metadata }) => metadata.labels?.[labels.group] === group);
  const reach = {
    members: () => membersOf(inGroup('broker')),
    open: (host: string) => openConnection(host, ports.client),
  };
  const reported = () => brokersFactOf(cluster);
  const [topic, partitions] = ['bulk', 16];
  let stream: Stream | undefined;
  after(() => stream?.stop());
  const goesOn = async (t: TestContext) => {
    const { messages, pauseMs } = (await stream?.verify()) ?? assert.fail();
    t.diagnostic(
      `${messages} messages so far; the longest pause of a producer: ${(pauseMs / 1000).toFixed(1)} s`,
    );
  };
  const eachPartition = async (
    work: (leader: ReturnType<typeof leaderOf>, partition: number) => Promise<void>,
  ) => {
    for (let partition = 0; partition < partitions; partition++) {
      const leader = leaderOf(reach, topic, partition);
      await work(leader, partition).finally(leader.close);
    }
  };
  const value = randomBytes(2 ** 19);
  const count = (mib * 2) / partitions;
  const tell = sequentialPhases();

  tell('each group has its own volumes and PDB, and clients connect only to brokers', async (t) => {
    const topics = [
      { name: topic, partitions },
      { name: 'stream', partitions: 6 },
    ];
    await apply({ ...small, members: 3, controllers: { storage: { size: '256Mi' } }, topics });
    await settles(6);
    const sizes = cluster.claims().map(({ spec }) => JSON.stringify(spec).match(/\d+[MG]i/)?.[0]);
    assert.deepEqual(sizes, ['256Mi', '256Mi', '256Mi', '1Gi', '1Gi', '1Gi']);
    const budgets = await stage.kubectl(
      'get',
      'pdb',
      '-o',
      'jsonpath={range .items[*]}{.metadata.name}={.spec.minAvailable} {end}',
    );
    assert.deepEqual(budgets.trim().split(' '), ['apart-broker=2', 'apart-controller=2']);
    const { spec } = (await stage.get('service', `${name}-client`)) ?? assert.fail();
    assert.partialDeepStrictEqual(spec, { selector: { [labels.group]: 'broker' } });
    await eachPartition(async (leader, partition) => {
      for (let sent = 0; sent < count; sent++)
        await once('it is sent', () =>
          leader.ask((connection) =>
            apis.produceV9.api.async(connection, -1, 5000, [{ topic, partition, value }]),
          ),
        );
    });
    stream = startStream(reach, 'stream', 6);
    await goesOn(t);
  });

  tell('the active controller is lost with its disk: a new voter replaces it', async (t) => {
    const lost = cluster.leader();
    await cluster.loses(`pvc/${lost}`, `pod/${lost}`);
    await settles(6);
    assert.equal(inGroup('controller').at(-1)?.metadata.name, 'apart-7');
    await goesOn(t);
  });

  tell('reassignment is throttled, reports its progress, and can be paused', async (t) => {
    await patch({ members: 5, moveRate: '10Ki' });
    const progress = () => conditionOf(resource(), 'Scaling')?.message ?? '';
    await cluster.until(
      'they are on their way',
      () => /^\d+ partitions are being reassigned/.test(progress()) && reported()?.rate === 10_240,
    );
    await patch({ moveRate: '0' });
    await cluster.until(
      'that is paused',
      () => watched.decisions(name).at(-1)?.plan?.reason === 'MovesPaused',
    );
    assert.partialDeepStrictEqual(reported(), { rate: null, partitions: { moving: 0 } });
    await goesOn(t);
  });

  tell(
    `${mib} MiB are spread over five brokers; in the sandbox all workers are killed meanwhile`,
    async (t) => {
      await patch({ moveRate: '10Ki' });
      await cluster.until('they are on their way again', () => (reported()?.partitions.moving ?? 0) > 0);
      // On a real Kubernetes, other tests share the workers.
      if (stage.bench.kubernetes === 'sandbox') await killWorkers();
      await patch({ moveRate: '50Mi' });
      await settles(8);
      const { copies = {} } = reported()?.partitions ?? {};
      assert.equal(Object.values(copies).filter((each) => each >= 11).length, 5, JSON.stringify(copies));
      assert.equal(reported()?.rate, null);
      await goesOn(t);
    },
  );

  tell('two brokers are drained before removal, and no message is lost', async (t) => {
    await patch({ members: 3 });
    await settles(6);
    assert.deepEqual(
      inGroup('broker').map(({ metadata }) => metadata.name),
      ['apart-4', 'apart-5', 'apart-6'],
    );
    await goesOn(t);
    await stream?.stop();
    await eachPartition(async (leader, partition) => {
      for (let read = 0; read < count;) {
        const { messages } = await once('it is read', () =>
          leader.ask((connection) => fetchFrom(connection, topic, partition, BigInt(read))),
        );
        assert.ok(
          messages.length > 0 && messages.every((each) => each.value?.equals(value)),
          `${topic}-${partition} at ${read}`,
        );
        read += messages.length;
      }
    });
    await stage.kubectl('delete', 'kafka', name, '--wait=false');
    await stage.kubectl(
      'delete',
      'pods',
      '-l',
      `${labels.cluster}=${name}`,
      '--grace-period=1',
      '--wait=false',
    );
  });
});

describe('a backup of a cluster with TLS and users', () => {
  const [cluster, again] = [
    watchedCluster(seen, 'kept', kafkaLifecycle),
    watchedCluster(seen, 'again', kafkaLifecycle),
  ];
  const topic = 'orders';
  const own = (kind: string, spec: object) =>
    stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: 'kept' }, spec });

  /** On a connection to the one broker, as `app` or as this user. */
  async function at<Answer>(
    { name, pods }: typeof cluster,
    use: (connection: kafka.Connection) => Promise<Answer>,
    user?: object,
  ): Promise<Answer> {
    const {
      'ca.crt': authority = '',
      username,
      password,
    } = entriesOf(await stage.get('secret', `${name}-app`));
    const tls = tlsOptions({ authority, name: `${name}-client.${stage.namespace}.svc` });
    const sasl = { mechanism: 'SCRAM-SHA-512', username, password, ...user };
    const connection = await openConnection([...membersOf(pods()).values()].at(-1) ?? '', usersPort, {
      ...tls,
      sasl,
    });
    return use(connection).finally(() => connection.socket?.destroy());
  }
  const ask = <Answer>(use: (connection: kafka.Connection) => Promise<Answer>, of = cluster) =>
    once('Kafka answers', () => at(of, use));
  const record = (key: string, more: object = {}) => ({
    topic,
    key: Buffer.from(key),
    value: Buffer.from(`of ${key}`),
    ...more,
  });
  const shop = { username: 'shop', password: 'That of the shop' };
  const tell = sequentialPhases();

  tell('a user may do what the spec says, and nothing else', async () => {
    await stage.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'shop' },
      stringData: { password: shop.password },
    });
    const users = [{ name: 'shop', secret: 'shop', reads: [topic] }];
    await cluster.apply({ ...small, members: 1, controllers: { members: 1 }, tls: {}, users });
    await cluster.settles(2);
    const configs = [{ name: 'retention.ms', value: '-1' }];
    const made = { name: topic, numPartitions: 2, replicationFactor: 1, assignments: [], configs };
    await ask((connection) => apis.createTopicsV7.api.async(connection, [made], 5000, false));
    await once('shop reads', () => at(cluster, (connection) => fetchFrom(connection, topic, 0, 0n), shop));
    const writing = at(
      cluster,
      (connection) => apis.produceV9.api.async(connection, -1, 5000, [record('no')]),
      shop,
    );
    await assert.rejects(writing, (error) => isRefusal(error, 'TOPIC_AUTHORIZATION_FAILED'));
    await assert.rejects(
      at(cluster, async () => undefined, { ...shop, password: 'another' }),
      (error: Error) => /SASL authentication failed/.test(String(error.cause)),
    );
  });

  tell('it has the consumable messages, the topic configs and the group offsets', async () => {
    const headers = new Map([[Buffer.from('trace'), Buffer.from('7')]]);
    const first = [
      record('old', { timestamp: 1_000_000n }),
      record('a', { headers, timestamp: 1_000_000n }),
      record('b', { value: null, timestamp: 1_000_001n }),
    ];
    await ask((connection) => apis.produceV9.api.async(connection, -1, 5000, first, { compression: 'lz4' }));
    for (const [transactionalId, isCommitted] of [
      ['aborted', false],
      ['committed', true],
    ] as const) {
      await ask((connection) => apis.findCoordinatorV4.api.async(connection, 1, [transactionalId]));
      const { producerId, producerEpoch } = await ask((connection) =>
        apis.initProducerIdV4.api.async(connection, transactionalId, 120_000, -1n, -1),
      );
      const producer = { transactionalId, producerId, producerEpoch };
      const added = [{ ...producer, verifyOnly: false, topics: [{ name: topic, partitions: [0] }] }];
      await ask((connection) => apis.addPartitionsToTxnV3.api.async(connection, added));
      await ask((connection) =>
        apis.produceV9.api.async(connection, -1, 5000, [record(transactionalId)], producer),
      );
      await ask((connection) =>
        apis.endTxnV3.api.async(connection, transactionalId, producerId, producerEpoch, isCommitted),
      );
    }
    const ofFirst = <Rest>(rest: Rest) => [{ name: topic, partitions: [{ partitionIndex: 0, ...rest }] }];
    await ask((connection) => apis.deleteRecordsV2.api.async(connection, ofFirst({ offset: 1n }), 5000));
    await ask((connection) => apis.findCoordinatorV4.api.async(connection, 0, ['mail']));
    // The group has read "old", "a" and "b", and skipped the aborted records.
    const position = ofFirst({ committedOffset: 4n, committedLeaderEpoch: -1 });
    await ask((connection) => apis.offsetCommitV8.api.async(connection, 'mail', -1, '', null, position));

    await createSharedPvc(stage, 'backups');
    const key = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'key' },
      stringData: { key: await generateX25519Identity() },
    };
    await stage.apply(key);
    const place = { to: { claim: { name: 'backups' } }, encryption: { secret: 'key' } };
    await own('Backup', { cluster: { kind: 'Kafka', name: 'kept' }, ...place });
    await stage.kubectl('wait', '--for=condition=Complete', 'backups.quorate.io/kept', '--timeout=280s');

    const spec = { version: kafkaLifecycle.upgrade.version };
    await own('Restore', { backup: 'kept', cluster: { name: 'again', spec } });
    // The backup is verified with its key before the cluster is created. Without the key, the restore pod then waits.
    // Meanwhile, write what an interrupted attempt would have left in the topic.
    await again.until('it is created', () => watched.resource('again'));
    await stage.kubectl('delete', 'secret', 'key');
    await again.until(
      'its members serve',
      () => watched.decisions('again').at(-1)?.plan?.reason === 'Loading',
    );
    const {
      'ca.crt': authority = '',
      'tls.crt': cert = '',
      'tls.key': its = '',
    } = entriesOf(await stage.get('secret', 'again-tls'));
    const asMember = tlsOptions({
      authority,
      name: `again-client.${stage.namespace}.svc`,
      pair: { cert, key: its },
    });
    const direct = await openConnection(
      [...membersOf(again.pods()).values()].at(-1) ?? '',
      tlsPorts.client,
      asMember,
    );
    const left = { name: topic, numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] };
    await apis.createTopicsV7.api.async(direct, [left], 5000, false);
    await once('it is left', () => apis.produceV9.api.async(direct, -1, 5000, [record('left')]));
    direct.socket?.destroy();
    await stage.apply(key);
    await again.settles(2);

    const { messages } = await ask((connection) => fetchFrom(connection, topic, 0, 1n), again);
    await assert.rejects(
      at(again, (connection) => fetchFrom(connection, topic, 0, 0n)),
      (error) => isRefusal(error, 'OFFSET_OUT_OF_RANGE'),
    );
    assert.deepEqual(
      messages.map(({ offset, key, value }) => `${offset} ${key}=${value}`),
      ['1 a=of a', '2 b=null', '3 committed=of committed'],
    );
    assert.deepEqual([messages[0]?.timestamp, messages[0]?.headers.join()], [1_000_000n, 'trace,7']);
    const { groups } = await ask(
      (connection) =>
        apis.offsetFetchV8.api.async(connection, [{ groupId: 'mail', memberEpoch: -1, topics: null }], false),
      again,
    );
    assert.partialDeepStrictEqual(groups[0]?.topics, ofFirst({ committedOffset: 3n }));
    const { results } = await ask(
      (connection) =>
        apis.describeConfigsV4.api.async(connection, [{ resourceType: 2, resourceName: topic }]),
      again,
    );
    const set = results[0]?.configs.filter(({ configSource }) => configSource === 1);
    assert.deepEqual(
      set?.map((each) => `${each.name}=${each.value}`),
      ['retention.ms=-1'],
    );
  });

  tell('dedicated controllers and brokers are upgraded', async () => {
    await cluster.patch({ ...kafkaLifecycle.upgrade.spec, featuresAfter: 0 });
    await cluster.until('its features are used', () =>
      /"features":"4\./.test(cluster.resource()?.metadata.annotations?.['quorate.io/notes'] ?? ''),
    );
    await cluster.settles(2);
    const { messages } = await ask((connection) => fetchFrom(connection, topic, 0, 1n));
    assert.equal(String(messages[0]?.key), 'a');
  });
});

describe('internal topics', () => {
  const name = 'grown';
  const cluster = watchedCluster(seen, name, kafkaLifecycle);
  const tell = sequentialPhases();
  async function have(copies: number, minIsr: number): Promise<void> {
    const isThere = (each: InternalTopicFact): boolean =>
      each.fewestInSync === copies && each.mostCopies === copies && each.minIsr === minIsr;
    await cluster.until(
      `all have ${copies} replicas`,
      () => brokersFactOf(cluster)?.internal?.topics.filter(isThere).length === 3,
    );
    await cluster.settles(copies);
    assert.equal(brokersFactOf(cluster)?.partitions.leaderless, 0);
  }

  tell('grow from one member to three', async () => {
    const logs = ['offsets.topic', 'transaction.state.log', 'share.coordinator.state.topic'];
    const config = {
      ...small.config,
      ...Object.fromEntries(logs.map((log) => [`${log}.num.partitions`, 5])),
    };
    await cluster.apply({ ...small, version: '4.4.0', members: 1, config });
    await cluster.settles(1);
    const connection = await openConnection(membersOf(cluster.pods()).get(1) ?? '', ports.client);
    // Kafka creates each when its coordinator is first asked for.
    for (const [type, key] of ['group', 'transaction', `share:${'B'.repeat(21)}A:0`].entries())
      await once('it has a coordinator', () => apis.findCoordinatorV6.api.async(connection, type, [key]));
    await connection.close();
    await have(1, 1);
    await cluster.patch({ members: 3 });
    await have(3, 2);
  });

  tell("survive the loss of the first member's PVC", async () => {
    await cluster.loses(`pvc/${name}-1`, `pod/${name}-1`);
    await cluster.until('it is replaced', () => brokersFactOf(cluster)?.partitions.copies[4] === 15);
    await have(3, 2);
  });

  tell('shrink again', async () => {
    await cluster.patch({ members: 1 });
    await have(1, 1);
    await stage.kubectl('delete', 'kafka', name, '--wait=false');
  });
});
