import assert from 'node:assert/strict';
import { describe } from 'node:test';
import * as kafka from '@platformatic/kafka';
import * as apis from '@platformatic/kafka/apis';
import { isRefusal } from '../../libs/engines/kafka/client/refusals.ts';
import { servers } from '../../libs/engines/kafka/local-programs.ts';
import { tlsPorts } from '../../libs/engines/kafka/pod/start.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { until } from '../support/wait.ts';
import { kafkaLifecycle, membersOf, small } from './lifecycles/kafka.ts';
import { fetchFrom, openConnection } from './lifecycles/kafka-stream.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { watchedCluster } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage } from './stage.ts';

/**
 * What a real broker lets the clients of each listener do, and the consumer lag that the worker reads from it. `KAFKA=older` tests
 * the oldest version. The explorer's history kafka-listeners has the node ports, which the sandbox lacks.
 */

const seen = await openStage({ servers: [servers] });
const { stage } = seen;

const version = process.env['KAFKA'] === 'older' ? small.version : kafkaLifecycle.upgrade.version;

const listeners = [
  { name: 'plain', port: 9092, tls: false, authentication: 'none' },
  { name: 'encrypted', port: 9101, tls: true, authentication: 'none' },
  { name: 'login', port: 9093, tls: true, authentication: 'scram-sha-512' },
  { name: 'mutual', port: 9102, tls: true, authentication: 'tls' },
  {
    name: 'external',
    port: 9094,
    tls: false,
    authentication: 'scram-sha-512',
    type: 'LoadBalancer',
    host: 'kafka.test',
  },
];

type Use<Answer> = (connection: kafka.Connection) => Promise<Answer>;

const eventually = (what: string, work: () => Promise<unknown>): Promise<unknown> =>
  until(
    what,
    () =>
      work().then(
        () => true,
        () => false,
      ),
    60_000,
  ).catch(work);

describe('listeners', () => {
  const name = 'many';
  const services = (members: number, spec: object): number => ('listeners' in spec ? 7 + members : 2);
  const cluster = watchedCluster(seen, name, { ...kafkaLifecycle, services });
  const tell = sequentialPhases();
  const bindingOf = async (secret: string) => entriesOf(await stage.get('secret', `${name}-${secret}`));

  async function at<Answer>(host: string, port: number, options: object, use: Use<Answer>): Promise<Answer> {
    const connection = await openConnection(host, port, options);
    return use(connection).finally(() => connection.socket?.destroy());
  }

  /** Through the listener's bootstrap Service, as `shop` if it has a login. */
  async function on<Answer>(listener: string, use: Use<Answer>, logsIn = true): Promise<Answer> {
    const { port, tls, authentication } = listeners.find((each) => each.name === listener) ?? assert.fail();
    const {
      username,
      password,
      'ca.crt': ca,
      'tls.crt': cert,
      'tls.key': key,
    } = await bindingOf('shop-binding');
    const service = `${name}-${listener}-bootstrap`;
    const pair = logsIn && authentication === 'tls' && { cert, key };
    const options = {
      ...(tls && { tls: { ca, servername: `${service}.${stage.namespace}.svc`, ...pair } }),
      ...(logsIn &&
        authentication === 'scram-sha-512' && { sasl: { mechanism: 'SCRAM-SHA-512', username, password } }),
    };
    return at(Object((await stage.get('service', service))?.['spec']).clusterIP, port, options, use);
  }

  const write =
    (topic: string, partition = 0): Use<unknown> =>
    (connection) =>
      apis.produceV9.api.async(connection, -1, 5000, [{ topic, partition, value: Buffer.from('x') }]);
  const metadata: Use<apis.metadataV12.MetadataResponse> = (connection) =>
    apis.metadataV12.api.async(connection, [], false, false);

  tell('are added to a running cluster, and each serves its clients', async () => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'shop' } };
    await stage.apply({ ...secret, stringData: { password: 'That of the shop' } });
    const users = [{ name: 'shop', secret: 'shop', writes: ['orders'], clientCertificate: true }];
    const topics = ['orders', 'news'].map((topic) => ({ name: topic, partitions: 2 }));
    await cluster.apply({ ...small, version, members: 1, tls: {}, users, topics });
    await cluster.settles(1);
    await cluster.patch({ listeners, anonymous: { writes: ['news'], reads: ['news'], groups: ['readers'] } });
    await cluster.settles(1);
    for (const { name: listener, authentication } of listeners) {
      const [own, other] = authentication === 'none' ? ['news', 'orders'] : ['orders', 'news'];
      await eventually(`a client of ${listener} writes`, () => on(listener, write(own)));
      await assert.rejects(on(listener, write(other)), (error) =>
        isRefusal(error, 'TOPIC_AUTHORIZATION_FAILED'),
      );
      if (authentication !== 'none') await assert.rejects(on(listener, metadata, false), listener);
    }
    assert.equal(
      (await on('plain', (connection) => fetchFrom(connection, 'news', 0, 0n))).messages.length,
      2,
    );
    assert.partialDeepStrictEqual((await on('external', metadata)).brokers, [
      { host: 'many-1.kafka.test', port: 9094 },
    ]);
    assert.equal(conditionOf(cluster.resource(), 'Open')?.reason, 'ListenerOpen');
  });

  tell("an anonymous client administers nothing, and cannot use the members' own ports", async () => {
    const setting = { name: 'log.retention.ms', configOperation: 0, value: '1' } as const;
    const change = { resourceType: kafka.ConfigResourceTypes.BROKER, resourceName: '', configs: [setting] };
    await assert.rejects(
      on('plain', (connection) => apis.incrementalAlterConfigsV1.api.async(connection, [change], true)),
      (error) => isRefusal(error, 'CLUSTER_AUTHORIZATION_FAILED'),
    );
    const { 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key } = await bindingOf('shop-binding');
    const tls = { ca, servername: `${name}-client.${stage.namespace}.svc` };
    const broker = membersOf(cluster.pods()).get(1) ?? assert.fail();
    const greet: Use<unknown> = (connection) => apis.apiVersionsV3.api.async(connection, 'test', '1');
    for (const port of Object.values(tlsPorts)) {
      await at(broker, port, { tls: { ...tls, cert, key } }, greet);
      await assert.rejects(at(broker, port, { tls }, greet), `port ${port}`);
    }
  });

  tell("the worker exports a group's lag", async () => {
    for (let sent = 0; sent < 3; sent++) await on('plain', write('news', 1));
    const partitions = [1n, 0n].map((committedOffset, partitionIndex) => ({
      partitionIndex,
      committedOffset,
      committedLeaderEpoch: -1,
    }));
    await eventually('the group commits', () =>
      on('plain', async (connection) => {
        await apis.findCoordinatorV4.api.async(connection, 0, ['readers']);
        await apis.offsetCommitV8.api.async(connection, 'readers', -1, '', null, [
          { name: 'news', partitions },
        ]);
      }),
    );
    const whose = `cluster_namespace="${stage.namespace}",engine="kafka",cluster="${name}"`;
    const wanted = [
      new RegExp(`^quorate_kafka_consumer_lag\\{group="readers",topic="news",.*${whose}.*\\} 4$`, 'm'),
      new RegExp(`^quorate_kafka_consumer_lag_complete\\{.*${whose}.*\\} 1$`, 'm'),
    ];
    const isExported = async (): Promise<boolean> => {
      const urls = await stage.operator.metricsUrls('worker');
      const pages = await Promise.all(urls.map(async (url) => (await fetch(url)).text()));
      return pages.some((page) => wanted.every((line) => line.test(page)));
    };
    await until('the lag is exported', isExported, 150_000);
  });

  tell('are removed with the ACLs of ANONYMOUS', async () => {
    const { username, password, port, 'ca.crt': ca } = await bindingOf('app');
    const tls = { ca, servername: `${name}-client.${stage.namespace}.svc` };
    const options = { tls, sasl: { mechanism: 'SCRAM-SHA-512', username, password } };
    const any = { resourceType: 1, resourcePatternType: 1, operation: 1, permissionType: 1 } as const;
    const filter = { ...any, resourceName: null, host: null, principal: 'User:ANONYMOUS' };
    const countAcls = (): Promise<number> =>
      at(
        membersOf(cluster.pods()).get(1) ?? assert.fail(),
        Number(port),
        options,
        async (connection) => (await apis.describeAclsV3.api.async(connection, filter)).resources.length,
      );
    assert.notEqual(await countAcls(), 0);
    await cluster.patch({ listeners: null, anonymous: null });
    await cluster.settles(1);
    assert.equal(await countAcls(), 0);
    assert.equal(conditionOf(cluster.resource(), 'Open')?.reason, 'LoginRequired');
  });
});
