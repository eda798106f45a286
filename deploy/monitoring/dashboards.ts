import { engineSignals } from '../../libs/engines/signals.ts';
import type { Panel, Signals } from '../../libs/members/monitoring/signals.ts';

/** The Grafana dashboards of the chart: one of all clusters, one of Quorate itself, and one for each database. */

const datasource = { type: 'prometheus', uid: '$datasource' };

/** Every watcher reports the same values. */
const once = (metric: string, labels = '', matchers = ''): string =>
  `max by (kube, cluster_namespace, engine, cluster${labels && `, ${labels}`}) (${metric}{$scope${matchers}})`;

const clusterName = '{{cluster_namespace}}/{{cluster}}';
const memberName = '{{cluster_namespace}}/{{member}}';

const ofCondition = (type: string): string => once('quorate_cluster_condition', '', `,condition="${type}"`);

const fleet: Panel[] = [
  {
    title: 'Clusters by phase',
    queries: { '{{phase}}': `count by (phase) (${once('quorate_cluster_phase', 'phase')})` },
  },
  {
    title: 'Clusters that need you',
    queries: { Degraded: `sum(${ofCondition('Degraded')})`, Blocked: `sum(${ofCondition('Blocked')})` },
  },
  { title: 'Available', queries: { [clusterName]: ofCondition('Available') } },
  {
    title: 'Members that may still be lost',
    queries: { [clusterName]: once('quorate_cluster_fault_tolerance') },
  },
  {
    title: 'Ready members',
    queries: {
      [clusterName]: `sum by (cluster_namespace, cluster) (${once('quorate_member_ready', 'member')})`,
    },
  },
  {
    title: 'Primaries and leaders',
    queries: { [memberName]: once('quorate_member_role', 'member', ',role=~"primary|leader"') },
  },
  {
    title: 'Replicas in sync',
    queries: { [memberName]: once('quorate_member_replication_in_sync', 'member') },
  },
  {
    title: 'Replication lag, lower bound',
    queries: { [`${memberName} {{unit}}`]: once('quorate_member_replication_lag', 'member, unit') },
  },
  { title: 'Failovers', queries: { [clusterName]: once('quorate_failovers_total') } },
  {
    title: 'Duration of the last failover',
    unit: 's',
    queries: { [clusterName]: once('quorate_failover_last_duration_seconds') },
  },
  {
    title: 'Volume use',
    unit: 'percentunit',
    queries: {
      [memberName]: `${once('quorate_member_volume_used_bytes', 'member')} / ${once('quorate_member_volume_capacity_bytes', 'member')}`,
    },
  },
  {
    title: 'Time until a certificate expires',
    unit: 's',
    queries: { [clusterName]: `${once('quorate_certificate_expiry_timestamp_seconds')} - time()` },
  },
  {
    title: 'Age of the last backup',
    unit: 's',
    queries: { [clusterName]: `time() - ${once('quorate_backup_success_timestamp_seconds')}` },
  },
  {
    title: 'Age of the last proven restore',
    unit: 's',
    queries: { [clusterName]: `time() - ${once('quorate_drill_success_timestamp_seconds')}` },
  },
];

const rateBy = (label: string, counter: string): string =>
  `sum by (${label}) (rate(${counter}[$__rate_interval]))`;

const ofServices = (query: string): string => `${query} and on (job, instance) quorate_build_info`;

const operator: Panel[] = [
  {
    title: 'Reconciles',
    unit: 'ops',
    queries: { '{{engine}}': rateBy('engine', 'quorate_pass_duration_seconds_count') },
  },
  {
    title: 'Reconcile duration, 99th percentile',
    unit: 's',
    queries: {
      '{{engine}}': `histogram_quantile(0.99, ${rateBy('engine, le', 'quorate_pass_duration_seconds_bucket')})`,
    },
  },
  { title: 'Steps', unit: 'ops', queries: { '{{outcome}}': rateBy('outcome', 'quorate_steps_total') } },
  {
    title: 'Health polls',
    unit: 'ops',
    queries: { '{{outcome}}': rateBy('outcome', 'quorate_looks_total') },
  },
  { title: 'Tasks', queries: { '{{kube}} {{state}}': 'max by (kube, state) (quorate_tasks)' } },
  {
    title: 'Wait for a worker',
    unit: 's',
    queries: { '{{kube}}': 'max by (kube) (quorate_task_age_seconds)' },
  },
  { title: 'Memory', unit: 'bytes', queries: { '{{pod}}': ofServices('process_resident_memory_bytes') } },
  {
    title: 'CPU cores',
    queries: { '{{pod}}': ofServices('rate(process_cpu_seconds_total[$__rate_interval])') },
  },
];

/** A choice among the values of a label. */
const variable = (name: string, label: string, series: string, isMulti: boolean): object => ({
  name,
  type: 'query',
  datasource,
  query: `label_values(${series}, ${label})`,
  refresh: 2,
  sort: 1,
  ...(isMulti && {
    multi: true,
    includeAll: true,
    allValue: '.*',
    current: { text: 'All', value: '$__all' },
  }),
});

const [width, height] = [12, 8];

function dashboard(
  uid: string,
  title: string,
  panels: Panel[],
  scope = '',
  variables: object[] = [],
): object {
  return {
    uid,
    title,
    tags: ['quorate'],
    schemaVersion: 39,
    refresh: '1m',
    time: { from: 'now-6h', to: 'now' },
    graphTooltip: 1,
    links: [{ type: 'dashboards', title: 'Quorate', tags: ['quorate'], asDropdown: true, keepTime: true }],
    templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus' }, ...variables] },
    panels: panels.map(({ title: heading, unit = 'short', queries }, index) => ({
      id: index + 1,
      type: 'timeseries',
      title: heading,
      datasource,
      gridPos: { x: (index % 2) * width, y: Math.floor(index / 2) * height, w: width, h: height },
      fieldConfig: { defaults: { unit } },
      targets: Object.entries(queries).map(([legendFormat, query], at) => ({
        refId: String.fromCharCode('A'.charCodeAt(0) + at),
        expr: query.replaceAll('$scope', () => scope),
        legendFormat,
      })),
    })),
  };
}

const chosen = 'cluster_namespace=~"$namespace",cluster=~"$cluster"';

function ofEngine(engine: string, { product, panels }: Signals): object {
  const named = panels.map((panel) => ({
    ...panel,
    queries: Object.fromEntries(
      Object.entries(panel.queries).map(([legend, query]) => [`{{member}} ${legend}`.trim(), query]),
    ),
  }));
  return dashboard(`quorate-${engine}`, `Quorate / ${product}`, named, `engine="${engine}",${chosen}`, [
    variable('namespace', 'cluster_namespace', `up{engine="${engine}"}`, false),
    variable('cluster', 'cluster', `up{engine="${engine}",cluster_namespace=~"$namespace"}`, false),
  ]);
}

/** By file name, without `.json`. */
export const dashboards: Record<string, object> = {
  clusters: dashboard('quorate-clusters', 'Quorate / Clusters', fleet, `engine=~"$engine",${chosen}`, [
    variable('engine', 'engine', 'quorate_cluster_phase', true),
    variable('namespace', 'cluster_namespace', 'quorate_cluster_phase{engine=~"$engine"}', true),
    variable(
      'cluster',
      'cluster',
      'quorate_cluster_phase{engine=~"$engine",cluster_namespace=~"$namespace"}',
      true,
    ),
  ]),
  operator: dashboard('quorate-operator', 'Quorate / Operator', operator),
  ...Object.fromEntries(
    Object.entries(engineSignals).map(([engine, signals]) => [engine, ofEngine(engine, signals)]),
  ),
};
