/** The alerts and panels that the chart ships. deploy/monitoring renders them. In a query, `$scope` stands for label matchers. */

export interface Alert {
  name: string;
  /** PromQL that has data also for a healthy cluster, so that a test can tell a quiet alert from a misspelt one. */
  measure: string;
  /** A comparison such as `> 0.9`, or `absent`. */
  firesIf: string;
  /** How long that must hold. */
  for: string;
  /** Only `critical` should page. */
  severity: 'critical' | 'warning';
  /** A Prometheus template. For a cluster's alert, it follows the cluster's name. */
  summary: string;
  /** The anchor of its entry in docs/operations/troubleshooting.md. */
  entry: string;
}

export interface Panel {
  title: string;
  /** Grafana's id of the unit. */
  unit?: 'bytes' | 'Bps' | 'ops' | 's' | 'percentunit';
  /** PromQL by its legend, which follows the member's name in an engine's dashboard. */
  queries: Record<string, string>;
}

/** What to watch in a database's own metrics. */
export interface Signals {
  product: string;
  /** The metric that is 0 while the exporter cannot query the server. */
  up?: string;
  alerts: Alert[];
  panels: Panel[];
}

/** The rate of a counter for each member, and by these labels. */
export const rateOf = (counter: string, ...labels: string[]): string =>
  sumOf(`rate(${counter}{$scope}[$__rate_interval])`, labels);

/** As `rateOf`, for a gauge. */
export const amountOf = (gauge: string, ...labels: string[]): string => sumOf(`${gauge}{$scope}`, labels);

const sumOf = (query: string, labels: string[]): string =>
  `sum by (${['member', ...labels].join(', ')}) (${query})`;

/** An alert on the share of a limit that a member uses. A limit of 0 means none. */
export const nearLimit = (name: string, what: string, used: string, limit: string, entry: string): Alert => {
  const ofMember = (query: string): string =>
    `sum by (cluster_namespace, engine, cluster, member) (${query})`;
  return {
    name,
    measure: `${ofMember(used)} / (${ofMember(limit)} > 0)`,
    firesIf: '> 0.9',
    for: '5m',
    severity: 'warning',
    summary: `{{ $labels.member }} uses {{ $value | humanizePercentage }} of ${what}`,
    entry,
  };
};

export const connectionsHigh = (product: string, used: string, limit: string): Alert =>
  nearLimit(
    `Quorate${product}ConnectionsHigh`,
    'its connections',
    used,
    limit,
    'connections-are-running-out',
  );
