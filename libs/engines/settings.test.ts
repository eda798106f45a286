import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { configText as kafkaText } from './kafka/config.ts';
import { kafkaSpec } from './kafka/resource.ts';
import { mongodbSpec } from './mongodb/resource.ts';
import { natsSpec } from './nats/resource.ts';
import { configText as postgresText } from './postgres/config.ts';
import { postgresSpec } from './postgres/resource.ts';
import { configText as redisText, settingsOf } from './redis/config.ts';
import { redisSpec } from './redis/resource.ts';
import { allSimulated, type Simulated, simulated } from './testing/simulated.ts';
import { configText as zookeeperText } from './zookeeper/config.ts';
import { zookeeperSpec } from './zookeeper/resource.ts';

/** A bad `spec.config` gets a clear error, and leaves its cluster as it was. */

/** With the value 666 a member crashes. */
const settings: Partial<Record<Simulated, (value: number) => object>> = {
  etcd: (value) => ({ 'snapshot-count': value }),
  redis: (databases) => ({ databases }),
  'redis with one shard': (databases) => ({ databases }),
  zookeeper: (maxCnxns) => ({ maxCnxns }),
  kafka: (value) => ({ 'num.io.threads': value }),
  mongodb: (maxIncomingConnections) => ({ net: { maxIncomingConnections } }),
  nats: (value) => ({ max_connections: value }),
  cassandra: (value) => ({ concurrent_reads: value }),
};

describe('a setting with which a member crashes', () => {
  for (const [name, configWith] of Object.entries(settings))
    for (const first of [undefined, configWith(111)])
      test(`${name}${first ? '' : ', which had none'}: all members start with the last ones that worked`, async () => {
        const cluster = simulated(name as Simulated, first && { config: first });
        const { simulator, node, pods } = cluster;
        const hasBad = (member: string) =>
          /[ =:"]666\b/.test(JSON.stringify(pods().find(({ metadata }) => metadata.name === member)));
        const { start } = simulator;
        const crashed = new Set<string>();
        simulator.start = (process) => {
          if (!hasBad(process.name)) return start(process);
          crashed.add(process.name);
          return 'bad setting';
        };
        await cluster.settle();
        const count = pods().length;

        cluster.edit({ config: configWith(666) });
        const isRolledBack = () =>
          cluster.until('it is rolled back', ({ reason }) => reason === 'SettingsRefused');
        const { blocked, status } = await isRolledBack();
        assert.match(blocked?.evidence ?? '', /does not start with it.*bad setting/);
        assert.equal(status?.conditions.find(({ type }) => type === 'SpecApplied')?.status, 'False');
        for (const { metadata } of pods()) {
          await node.kube.delete(resourceTypes.pod, 'default', metadata.name, { uid: metadata.uid ?? '' });
          await isRolledBack();
        }
        assert.deepEqual([crashed.size, node.running().length], [1, count]);

        cluster.edit({ config: configWith(222) });
        await cluster.settle();
        for (const pod of pods()) assert.match(JSON.stringify(pod), /[ =:"]222\b/);
      });
});

describe('a new cluster whose members crash with a variable of spec.pod', () => {
  for (const name of allSimulated)
    test(`${name}: it starts once the variable is corrected`, async () => {
      const podWith = (value: string) => {
        const env = [{ name: 'TUNING', value }];
        return name === 'etcd' ? { etcdEnv: env, persistentVolumeClaimSpec: {} } : { env };
      };
      const cluster = simulated(name, { pod: podWith('fatal-value') });
      const { simulator, pods } = cluster;
      const isBad = (pod: unknown) => JSON.stringify(pod).includes('fatal-value');
      const { start } = simulator;
      simulator.start = (process) =>
        isBad(pods().find(({ metadata }) => metadata.name === process.name))
          ? 'bad variable'
          : start(process);
      await cluster.until('a member crashes', () => JSON.stringify(pods()).includes('CrashLoopBackOff'));

      cluster.edit({ pod: podWith('good') });
      await cluster.settle();
      assert.deepEqual(pods().filter(isBad), []);
    });
});

describe('values arrive as typed', () => {
  test('PostgreSQL: backslashes, and names in any case', () => {
    const { config } = postgresSpec.parse({
      config: { TimeZone: 'Europe/Berlin', log_line_prefix: "%m's \\" },
    });
    assert.equal(postgresText(config), "timezone = 'Europe/Berlin'\nlog_line_prefix = '%m''s \\\\'\n");
    assert.equal(postgresSpec.safeParse({ config: { FSync: false } }).success, false);
  });

  test('Redis: a text with spaces is one value, unless the setting takes several', () => {
    const text = redisText({ 'syslog-ident': 'my \\app', save: '60 1' });
    assert.equal(text, 'save 60 1\nsyslog-ident "my \\\\app"\n');
    assert.equal(settingsOf(text).get('syslog-ident'), 'my \\app');
  });

  test('Kafka and ZooKeeper: backslashes', () => {
    assert.ok(kafkaText({ 'a.b': '^\\d+\\' }, 1).startsWith('a.b=^\\\\d+\\\\\n'));
    assert.equal(zookeeperText({ a: '\\' }), 'a=\\\\\n');
  });
});

describe('only settings that endanger a guarantee are refused', () => {
  const oplog = (oplogSizeMB: unknown) => ({ config: { replication: { oplogSizeMB } } });
  const configs = (...all: object[]) => all.map((config) => ({ config }));
  const cases = [
    {
      schema: redisSpec,
      taken: configs({
        'cluster-require-full-coverage': 'no',
        'cluster-node-timeout': 15_000,
        loglevel: 'debug',
      }),
      refused: [
        ...configs(
          { 'cluster-enabled': 'no' },
          { 'cluster-announce-ip': 'a' },
          { 'cluster-node-timeout': 'soon' },
        ),
        ...configs({ 'cluster-replica-validity-factor': 0 }, { 'cluster-slave-no-failover': 'yes' }),
        { persistence: false, config: { save: '60 1' } },
        { persistence: false, shards: 1, source: { host: 'old' } },
      ],
    },
    {
      schema: mongodbSpec,
      taken: [oplog(990), oplog(5120), { ...oplog(10_000), storage: { max: '20Gi' } }],
      refused: [oplog(989), oplog(5121), oplog('1000'), ...configs({ replication: { replSetName: 'a' } })],
    },
    {
      schema: natsSpec,
      taken: configs(
        { websocket: { port: 8080, no_tls: true } },
        { cluster: { compression: { mode: 's2_fast' } } },
      ),
      refused: configs(
        ...[
          { Port: 1 },
          { listen: 'a' },
          { include: 'a' },
          { jetstream: false },
          { 'jetstream.store_dir': 'a' },
        ],
        ...[{ jetstream: { Store_Dir: 'a' } }, { jetstream: { key: 'a' } }, { cluster: { routes: [] } }],
        ...[{ websocket: { No_Auth_User: 'app' } }, { leafnodes: { remotes: [{ url: 'nats://a:b@hub' }] } }],
        ...[{ websocket: { 'a": 1, "no_auth_user': 'app' } }, { debug: null }],
      ),
    },
    {
      schema: postgresSpec,
      taken: [
        {
          locale: { provider: 'icu', name: 'de-u-co-phonebk' },
          config: { ssl_min_protocol_version: 'TLSv1.3' },
        },
      ],
      refused: [
        ...[{ locale: { name: 'C\nfsync = off' } }, { locale: { provider: 'icu', name: 'de_DE.UTF-8' } }],
        ...[{ version: '14.9', logging: { format: 'json' } }, { config: { ssl_ciphers: 'none' } }],
      ],
    },
    {
      schema: zookeeperSpec,
      taken: configs({ '4lw.commands.whitelist': 'stat, cons' }),
      refused: configs({ '4lw.commands.whitelist': 'stat\\' }),
    },
    {
      schema: kafkaSpec,
      taken: [{ version: '3.9.2', logging: { level: 'warn' } }],
      refused: [{ version: '3.9.2', logging: { format: 'json' } }],
    },
  ];
  for (const { schema, taken, refused } of cases)
    for (const spec of [...taken, ...refused])
      test(JSON.stringify(spec), () =>
        assert.equal(schema.safeParse(spec).success, Object(taken).includes(spec)),
      );
});

describe('spec.logging', () => {
  for (const name of ['postgres', 'zookeeper', 'kafka', 'cassandra'] as const)
    test(`${name}: a default restarts no member, and json reaches all`, async () => {
      const { settle, edit, pods } = simulated(name);
      const uids = () => pods().map(({ metadata }) => metadata.uid);
      await settle();
      const before = uids();
      edit({ logging: { format: 'text' } });
      await settle();
      assert.deepEqual(uids(), before);
      edit({ logging: { format: 'json' } });
      await settle();
      for (const pod of pods())
        assert.match(JSON.stringify(pod), /"name":"QUORATE_LOG_FORMAT","value":"json"/);
    });
});

test('PostgreSQL: the locale outlasts the first member, and another one is refused without a restart', async () => {
  const { settle, edit, until, pods, node } = simulated('postgres', {
    locale: { provider: 'icu', name: 'sv-SE' },
  });
  await settle();
  await node.kube.delete(resourceTypes.pod, 'default', 'example-1', { uid: pods()[0]?.metadata.uid ?? '' });
  await settle();
  const before = structuredClone(pods());
  edit({ locale: { name: 'en_US.UTF-8' } });
  const { status } = await until('it is refused', ({ reason }) => reason === 'LocaleRefused');
  assert.equal(status?.conditions.find(({ type }) => type === 'SpecApplied')?.status, 'False');
  edit({ locale: { provider: 'icu', name: 'sv-se' } });
  await settle();
  assert.deepEqual(pods(), before);
});

test('App: a liveness probe that keeps killing a ready member reaches no other', async () => {
  const { settle, edit, until, pods, node } = simulated('app');
  await settle();
  const probed = () => pods().filter((pod) => JSON.stringify(pod).includes('livenessProbe'));
  edit({ live: { tcpSocket: { port: 1 } } });
  let killedMs = node.nowMs();
  await until('it is rolled back', ({ reason, blocked }) => {
    assert.ok(probed().length <= 1);
    if (node.nowMs() - killedMs >= 30_000) {
      killedMs = node.nowMs();
      for (const { metadata } of probed()) node.kill(metadata.name);
    }
    return reason === 'PodSpecRefused' && blocked !== undefined;
  });
  assert.deepEqual(probed(), []);
  edit({ live: { tcpSocket: { port: 80 } } });
  await settle();
  assert.equal(probed().length, 3);
});
