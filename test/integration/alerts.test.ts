import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { parse, stringify } from 'yaml';
import { alerts, troubleshootingPage } from '../../deploy/monitoring/alerts.ts';
import { dashboards } from '../../deploy/monitoring/dashboards.ts';
import { chart, render } from '../support/chart.ts';
import { installFromDebian } from '../support/install.ts';

/** The chart's alert rules, under promtool. test/e2e/real/monitoring.test.ts shows that their metrics exist. */

const rulesFile = join(chart, 'monitoring/rules.yaml');

/** Series in promtool's notation, one sample a minute. A single number stands for an hour of it. */
type Series = Record<string, string | number>;

const whose = 'kube="local",cluster_namespace="shop",engine="postgres",cluster="orders"';

/** A fleet metric, as two watchers report it. */
const fleet = (name: string, value: string | number, labels = ''): Series =>
  Object.fromEntries(['a', 'b'].map((pod) => [`quorate_${name}{${whose},pod="${pod}"${labels}}`, value]));

const condition = (type: string, reason: string, value: string | number): Series =>
  fleet('cluster_condition', value, `,condition="${type}",reason="${reason}"`);

const phase = (name: string, value: string | number): Series =>
  fleet('cluster_phase', value, `,phase="${name}"`);

const ofMember = (name: string, value: string | number, member = 'orders-1'): Series =>
  fleet(name, value, `,member="${member}"`);

const scraped = (engine: string, values: Series): Series =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      `${name}{cluster_namespace="shop",engine="${engine}",cluster="orders",member="orders-1"}`,
      value,
    ]),
  );

/** As two workers report it. */
const consumerLag = (values: string | number): Series =>
  Object.fromEntries(
    ['a', 'b'].map((pod) => [
      `quorate_kafka_consumer_lag{${whose.replace('postgres', 'kafka')},pod="${pod}",group="mail",topic="orders"}`,
      values,
    ]),
  );

const volume = (percent: number): Series => ({
  ...ofMember('member_volume_used_bytes', percent),
  ...ofMember('member_volume_capacity_bytes', 100),
});

const certificate = (lifetimeHours: number, leftHours: number): Series => ({
  ...fleet('certificate_start_timestamp_seconds', (leftHours - lifetimeHours) * 3600),
  ...fleet('certificate_expiry_timestamp_seconds', leftHours * 3600),
});

const running: Series = {
  quorate_tasks: 0,
  'quorate_build_info{service="quorate-metrics",exported_service="operator"}': 1,
};

/** What happens, and all the alerts that fire after twenty minutes of it. Quorate runs, unless a case says otherwise. */
const cases: [what: string, series: Series, firing: string[], services?: Series][] = [
  [
    'a healthy cluster',
    {
      ...condition('Available', 'Serving', 1),
      ...condition('Degraded', 'NoHindrance', 0),
      ...condition('BackedUp', 'NoneYet', 0),
      ...ofMember('member_ready', 1),
      ...ofMember('member_replication_in_sync', 1),
      ...fleet('cluster_fault_tolerance', 0),
      ...fleet('drill_failed', 0),
      ...volume(85),
      ...certificate(24, 12),
      ...scraped('postgres', {
        up: 1,
        pg_up: 1,
        pg_stat_database_numbackends: 90,
        pg_settings_max_connections: 100,
      }),
    },
    [],
  ],
  ['no Quorate', {}, ['QuorateAbsent'], {}],
  ['only a standby', {}, ['QuorateAbsent'], { 'quorate_build_info{service="operator"}': 1 }],
  ['no observer', {}, ['QuorateAbsent'], { quorate_tasks: 0, 'quorate_build_info{service="watcher"}': 1 }],
  [
    'three services',
    {},
    [],
    {
      quorate_tasks: 0,
      'quorate_build_info{service="watcher"}': 1,
      'quorate_build_info{service="observer"}': 1,
    },
  ],
  ['no API server', { 'quorate_kube_answers{kube="far"}': 0 }, ['QuorateKubernetesUnreachable']],
  ['too few workers', { quorate_task_age_seconds: 90 }, ['QuorateReconcilesQueueing']],
  ['a dead letter', { quorate_dead_letters_total: '0x10 1x20' }, ['QuorateDeadLetters']],
  [
    'an outage whose reason changes',
    {
      ...condition('Available', 'PrimaryLost', '0x19 stale'),
      ...condition('Available', 'AllLost', '_x20 0x5'),
    },
    ['QuorateClusterUnavailable'],
  ],
  ['a minute of outage', condition('Available', 'PrimaryLost', '1x18 0x5'), []],
  ['a new cluster', { ...condition('Available', 'Forming', 0), ...phase('Creating', 1) }, []],
  [
    'a stopped cluster',
    {
      ...phase('Stopped', 1),
      ...condition('Available', 'Stopped', 0),
      ...condition('BackedUp', 'Overdue', 0),
      ...volume(99),
    },
    [],
  ],
  ['a cluster that starts', { ...phase('Starting', 1), ...condition('Available', 'Starting', 0) }, []],
  [
    'a cluster that does not start',
    { ...phase('Starting', '1x10 stale'), ...condition('Available', 'Returning', 0) },
    ['QuorateClusterUnavailable'],
  ],
  [
    'work that waits for a window or for approval',
    {
      ...condition('MaintenancePending', 'Any', 1),
      ...condition('SpecApplied', 'Any', 0),
      ...condition('Blocked', 'ApprovalRequired', 1),
    },
    [],
  ],
  ['a blocked cluster', condition('Blocked', 'QuotaExceeded', 1), ['QuorateClusterBlocked']],
  [
    'a hung disk',
    condition('Degraded', 'DiskStalled', 1),
    ['QuorateClusterDegraded', 'QuorateDiskTakesNoWrites'],
  ],
  ['a degraded cluster', condition('Degraded', 'ImagePull', 1), ['QuorateClusterDegraded']],
  [
    'one of three is down',
    { ...ofMember('member_ready', 0), ...fleet('cluster_fault_tolerance', 0) },
    ['QuorateNoFaultTolerance'],
  ],
  ['one of five is down', { ...ofMember('member_ready', 0), ...fleet('cluster_fault_tolerance', 1) }, []],
  ['a recent failover', fleet('failover_last_timestamp_seconds', '_x10 600x20'), ['QuorateFailover']],
  ['an old failover', fleet('failover_last_timestamp_seconds', 60), []],
  ['a lagging replica', ofMember('member_replication_in_sync', 0), ['QuorateReplicaBehind']],
  ['a filling volume', volume(90), ['QuorateVolumeFilling']],
  ['a full volume', volume(97), ['QuorateVolumeFilling', 'QuorateVolumeAlmostFull']],
  ['an overdue backup', condition('BackedUp', 'Overdue', 0), ['QuorateBackupFailing']],
  ['stalled archiving', condition('BackedUpContinuously', 'Behind', 0), ['QuorateBackupFailing']],
  ['a failed drill', fleet('drill_failed', 1), ['QuorateRestoreTestFailed']],
  ["a year's certificate with a month left", certificate(365 * 24, 30 * 24), []],
  ["a year's certificate with a week left", certificate(365 * 24, 7 * 24), ['QuorateCertificateExpiring']],
  ["a day's certificate with an hour left", certificate(24, 1), ['QuorateCertificateExpiring']],
  ['an exporter that is down', scraped('nats', { up: 0 }), ['QuorateMetricsMissing']],
  ['an exporter that cannot log in', scraped('postgres', { up: 1, pg_up: 0 }), ['QuorateMetricsMissing']],
  ["somebody else's database", { 'up{job="other"}': 0, 'pg_up{job="other"}': 0 }, []],
  ...(
    [
      ['postgres', 'pg_stat_database_numbackends', 'pg_settings_max_connections', 'PostgresConnectionsHigh'],
      [
        'mysql',
        'mysql_global_status_threads_connected',
        'mysql_global_variables_max_connections',
        'MysqlConnectionsHigh',
      ],
      ['redis', 'redis_connected_clients', 'redis_max_clients', 'RedisConnectionsHigh'],
      ['nats', 'gnatsd_varz_connections', 'gnatsd_varz_max_connections', 'NatsConnectionsHigh'],
      [
        'nats',
        'gnatsd_varz_jetstream_stats_storage',
        'gnatsd_varz_jetstream_config_max_storage',
        'NatsStoreHigh',
      ],
      ['etcd', 'etcd_mvcc_db_total_size_in_bytes', 'etcd_server_quota_backend_bytes', 'EtcdQuotaHigh'],
    ] as const
  ).flatMap(([engine, used, limit, alert]): typeof cases => [
    [`${used} near its limit`, scraped(engine, { [used]: 95, [limit]: 100 }), [`Quorate${alert}`]],
    [`${used} without a limit`, scraped(engine, { [used]: 95, [limit]: 0 }), []],
  ]),
  [
    'offline partitions',
    scraped('kafka', {
      kafka_controller_kafkacontroller_offlinepartitionscount: 2,
      kafka_server_replicamanager_underminisrpartitioncount: 0,
    }),
    ['QuorateKafkaPartitionsUnwritable'],
  ],
  ['a consumer that falls behind', consumerLag('2000+500x60'), ['QuorateKafkaConsumerLagging']],
  ['a consumer that has stopped', consumerLag(5000), ['QuorateKafkaConsumerLagging']],
  ['a consumer that works off a backlog', consumerLag('900000-1000x60'), []],
  ['a consumer that keeps up', consumerLag(200), []],
];

test('each alert fires in its fault, once for all watchers, and in no other case', async (t) => {
  await installFromDebian('promtool', 'prometheus');
  const tests = cases.map(([name, series, firing, services = running]) => ({
    name,
    interval: '1m',
    input_series: Object.entries({ ...services, ...series }).map(([labels, values]) => ({
      series: labels,
      values: typeof values === 'number' ? `${values}+0x60` : values,
    })),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '20m',
        exp_samples: firing.map((alert) => ({ labels: `{alertname="${alert}"}`, value: 1 })),
      },
    ],
  }));
  const folder = await mkdtemp(join(tmpdir(), 'quorate-alerts-'));
  t.after(() => rm(folder, { recursive: true }));
  const file = join(folder, 'test.yaml');
  await writeFile(file, stringify({ rule_files: [rulesFile], evaluation_interval: '1m', tests }));
  await promisify(execFile)('promtool', ['test', 'rules', file]);
  const tested = new Set(cases.flatMap(([, , firing]) => firing));
  assert.deepEqual([...tested].sort(), alerts.map(({ name }) => name).sort());
});

test('each alert is named in the entry that it links to', () => {
  const entries = readFileSync(troubleshootingPage, 'utf8').split(/^## /m);
  const anchorOf = (text: string): string | undefined =>
    text
      .split('\n')[0]
      ?.toLowerCase()
      .replaceAll(/[^a-z ]/g, '')
      .replaceAll(' ', '-');
  for (const { name, entry } of alerts)
    assert.ok(
      entries.find((text) => anchorOf(text) === entry)?.includes(`\`${name}\``),
      `${name}: #${entry}`,
    );
});

test('the chart has the rules and the dashboards, less the alerts that are disabled', async () => {
  const objects = await render({
    prometheusRule: {
      enabled: true,
      disabled: ['QuorateFailover'],
      sourceUrl: 'https://git.example/quorate/',
    },
    dashboards: { enabled: true },
  });
  const expected = parse(
    readFileSync(rulesFile, 'utf8').replaceAll('runbook_url: ', '$&https://git.example/quorate/'),
  );
  for (const group of expected.groups)
    group.rules = group.rules.filter(({ alert }: { alert: string }) => alert !== 'QuorateFailover');
  assert.deepEqual(objects.find(({ kind }) => kind === 'PrometheusRule')?.['spec'], expected);
  const files = objects.find(({ metadata }) => metadata.name === 'quorate-dashboards')?.['data'] ?? {};
  assert.deepEqual(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, JSON.parse(text as string)])),
    Object.fromEntries(Object.entries(dashboards).map(([name, each]) => [`quorate-${name}.json`, each])),
  );
});
