import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { alerts } from '../../../deploy/monitoring/alerts.ts';
import { dashboards } from '../../../deploy/monitoring/dashboards.ts';
import { metrics as ofRedis } from '../../../libs/engines/redis/metrics.ts';
import { engineSignals } from '../../../libs/engines/signals.ts';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { zookeeperWithMetrics } from '../../images/monitoring.ts';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import { allLifecycles, chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { backUp, isDrilled } from '../lifecycles/backup.ts';
import { shareCpuEvenly } from '../lifecycles/cpu-share.ts';
import { phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { type RunningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { startPrometheus } from '../prometheus/server.ts';
import { enforceRestricted, openStage } from '../stage.ts';

/** A real Prometheus scrapes Quorate and a cluster of every engine, with the chart's monitors, rules and dashboards. */

const seen = await openStage();
const { stage } = seen;
await shareCpuEvenly(stage);
await enforceRestricted(stage);
// Signals need privileged pods, and so another namespace.
const { node } = (await openStage()).stage;
const prometheus = await startPrometheus(stage);
after(prometheus.stop);

const watched = { monitoring: {}, networkPolicy: {} };
/** The servers refuse plaintext, so an exporter that works has used TLS. */
const secured = { ...watched, tls: {} };
const alone = { ...secured, members: 1 };

/** Small clusters: two cores carry all of them. */
const sizes: Record<string, [members: number, change: object]> = {
  cassandra: [1, { ...alone, racks: null }],
  kafka: [1, { ...alone, topics: [{ name: 'orders', partitions: 2 }] }],
  // Group Replication's metrics are in the performance schema, which the lifecycle turns off.
  mysql: [1, { ...alone, config: null }],
  zookeeper: [1, { ...alone, image: zookeeperWithMetrics }],
  mongodb: [1, alone],
  redis: [3, { ...watched, replicas: 0 }],
  postgres: [2, { members: 2, tls: {} }],
  etcd: [3, watched],
  session: [2, { ...secured, password: {} }],
  nats: [3, secured],
  // Any program that serves metrics would do.
  app: [
    1,
    {
      ...watched,
      members: 1,
      image: ofRedis.exporter.image,
      command: [ofRedis.exporter.program, '--namespace=shop'],
      ports: { metrics: ofRedis.port },
      ready: null,
    },
  ],
};

function clusterOf(name: string): RunningCluster {
  const [lifecycle, [members, change] = [0, {}]] = [allLifecycles[name], sizes[name]];
  assert.ok(lifecycle);
  const spec = mergePatch(inGate(lifecycle).spec, change) as object;
  return watchedCluster(seen, name, { ...lifecycle, members, spec });
}

const valuesOf = async (query: string): Promise<number[]> =>
  (await prometheus.query(query)).map(({ value }) => value);

async function untilData(queries: string[], timeoutMs = 120_000): Promise<void> {
  let empty = queries;
  const hasAll = async (): Promise<boolean> => {
    const answers = await Promise.all(empty.map(valuesOf));
    empty = empty.filter((_, index) => answers[index]?.length === 0);
    return empty.length === 0;
  };
  await until('every query has data', hasAll, timeoutMs).catch(async (cause: unknown) => {
    throw new Error(['no data:', ...empty, ...(await prometheus.scrapeErrors())].join('\n'), { cause });
  });
}

const fires = (alert: string, matchers = ''): Promise<void> =>
  untilData([`ALERTS{alertname="${alert}",alertstate="firing",${matchers}}`], 280_000);

/** The queries of a dashboard as Grafana sends them. */
function queriesOf(name: string, cluster: string): string[] {
  const { panels = [] } = (dashboards[name] ?? {}) as { panels?: { targets: { expr: string }[] }[] };
  const variables: Record<string, string> = {
    engine: '.*',
    namespace: stage.namespace,
    cluster,
    __rate_interval: '1m',
  };
  return panels.flatMap(({ targets }) =>
    targets.map(({ expr }) =>
      expr.replaceAll(/\$(\w+)/g, (all, variable: string) => variables[variable] ?? all),
    ),
  );
}

/** Its query has data only during the fault, so MongoDB's phase makes it fire. */
const diskAlert = 'QuorateDiskTakesNoWrites';

/** Its query needs a consumer group, and five minutes of samples. test/e2e/kafka-listeners.test.ts reads its metric. */
const lagAlert = 'QuorateKafkaConsumerLagging';

const measuresOf = (engine: string | undefined): string[] =>
  alerts
    .filter(({ name }) => name !== diskAlert && name !== lagAlert)
    .flatMap(({ measure }) => (/engine="(\w+)"/.exec(measure)?.[1] === engine ? measure : []));

async function isScraped({ name, lifecycle: { engine, members } }: RunningCluster): Promise<void> {
  const all = (metric: string): string => `count(${metric}{cluster="${name}"} == 1) == ${members}`;
  const { up = 'up' } = engineSignals[engine] ?? {};
  await untilData([
    ...['up', up, 'quorate_member_ready'].map(all),
    `quorate_cluster_fault_tolerance{cluster="${name}"} >= 0`,
    ...queriesOf(engine, name),
    ...measuresOf(engine),
  ]);
}

const failovers = (count: number): string => `quorate_failovers_total{cluster="postgres"} == ${count}`;

type Phase = ReturnType<typeof sequentialPhases>;

/** What else an engine's cluster goes through. */
const more: Record<string, (cluster: RunningCluster, phase: Phase) => void> = {
  postgres(cluster, phase) {
    phase('a backup is restored in a drill', async () => {
      const table = 'CREATE TABLE orders AS SELECT 1 AS id';
      await stage.kubectl('exec', cluster.leader(), '--', 'psql', '--dbname=app', '--command', table);
      await backUp(cluster);
      await isDrilled(cluster);
    });
    phase("QuorateFailover fires when the primary's pod is lost", async () => {
      await cluster.loses(`pod/${cluster.leader()}`);
      await fires('QuorateFailover', 'cluster="postgres"');
      await cluster.settles(2);
      await untilData([failovers(1)]);
    });
    phase('every query on the fleet and on Quorate has data', () =>
      untilData([...queriesOf('clusters', '.*'), ...queriesOf('operator', '.*'), ...measuresOf(undefined)]),
    );
  },
  etcd(cluster, phase) {
    phase('QuorateClusterUnavailable fires when two of three members lose their data', async () => {
      const lost = cluster
        .pods()
        .slice(1)
        .map(({ metadata }) => metadata.name);
      await cluster.loses(...lost.flatMap((name) => [`pvc/${name}`, `pod/${name}`]));
      await fires('QuorateClusterUnavailable', 'cluster="etcd"');
    });
  },
  mongodb(cluster, phase) {
    phase(`${diskAlert} fires when a member hangs`, async () => {
      await node.signal(cluster.pods(), 'SIGSTOP');
      await fires(diskAlert, 'cluster="mongodb"').finally(() => node.signal(cluster.pods(), 'SIGCONT'));
    });
  },
  session(cluster, phase) {
    phase('an exporter that cannot start leaves its member ready', async () => {
      await cluster.patch({ monitoring: { args: ['--no-such-flag'] } });
      await cluster.oneByOne('has the flag', (pod) => JSON.stringify(pod).includes('--no-such-flag'));
      await untilData(['count(up{cluster="session"} == 0) == 2']);
      await cluster.settles(2);
      assert.deepEqual(await valuesOf('quorate_failovers_total{cluster="session"}'), [0]);
    });
  },
};

const chosen = chosenLifecycles().map(([name]) => name);

describe('every engine', { concurrency: 6 }, () => {
  // Those with the longest waits go first.
  for (const name of chosen.toSorted((a, b) => Number(b in more) - Number(a in more)))
    describe(name, { concurrency: 1 }, () => {
      const cluster = clusterOf(name);
      const phase = sequentialPhases();
      // Its failover must outlast Quorate, below.
      if (name !== 'postgres') after(cluster.remove);

      phase('it is created', () => phases['it is created'](cluster));
      if (name === 'postgres')
        phase('spec.monitoring is rolled out, and the switchover is no failover', async () => {
          const before = cluster.leader();
          await cluster.patch(watched);
          await cluster.oneByOne('has the exporter', (pod) =>
            JSON.stringify(pod).includes('postgres_exporter'),
          );
          await cluster.settles(2);
          assert.notEqual(cluster.leader(), before);
          await untilData([`quorate_member_role{member="${cluster.leader()}",role="primary"}`, failovers(0)]);
        });
      phase('it is scraped, and every query of its dashboard and its rules has data', () =>
        isScraped(cluster),
      );
      more[name]?.(cluster, phase);
    });
});

describe('Quorate itself', {
  skip: !chosen.includes('postgres') && 'needs the failover of PostgreSQL',
}, () => {
  const phase = sequentialPhases();
  const here = ['--namespace', realBenchOf(stage).operatorNamespace];
  const scale = (replicas: number): Promise<string> =>
    stage.kubectl('scale', ...here, 'statefulset,deployment', '--all', `--replicas=${replicas}`);

  phase('QuorateAbsent fires without its pods, and their successors know the failover', async () => {
    assert.deepEqual(await valuesOf('ALERTS{alertname="QuorateAbsent"}'), []);
    assert.deepEqual(await valuesOf(`max(${failovers(1)})`), [1]);
    await scale(0);
    try {
      await fires('QuorateAbsent');
    } finally {
      await scale(1);
    }
    await untilData([failovers(1), 'absent(ALERTS{alertname="QuorateAbsent"})']);
  });
});
