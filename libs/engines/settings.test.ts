import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { configText as kafkaText } from './kafka/config.ts';
import { configText as postgresText } from './postgres/config.ts';
import { postgresSpec } from './postgres/resource.ts';
import { configText as redisText, settingsOf } from './redis/config.ts';
import { allSimulated, type Simulated, simulated } from './testing/simulated.ts';
import { configText as zookeeperText } from './zookeeper/config.ts';

/** G7 for `spec.config`. */

/** With the value 666 a member crashes. */
const settings: Partial<Record<Simulated, (value: number) => object>> = {
  etcd: (value) => ({ 'snapshot-count': value }),
  redis: (databases) => ({ databases }),
  'redis with one shard': (databases) => ({ databases }),
  zookeeper: (maxCnxns) => ({ maxCnxns }),
  kafka: (value) => ({ 'num.io.threads': value }),
  mongodb: (maxIncomingConnections) => ({ net: { maxIncomingConnections } }),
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
