import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { Downloads } from '../../../libs/reconciler/local-programs.ts';
import { freePort } from '../../../services/cli/processes/servers.ts';
import { download, folderOf } from '../../../services/cli/toolchain/downloads.ts';
import { render, scraped } from '../../support/chart.ts';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import type { Stage } from '../stage.ts';

/** A Prometheus on this machine, configured from the chart's objects as the Prometheus operator would do it. */

/** conda-forge's build, because Debian's has no Kubernetes discovery. */
const version = '2.34.0';
const downloads: Downloads = {
  lists: { [version]: join(import.meta.dirname, `${version}.sha256`) },
  folders: () => ({}),
};

export interface Series {
  labels: Record<string, string>;
  value: number;
}

export interface Prometheus {
  query(expression: string): Promise<Series[]>;
  /** The errors of the last scrapes. */
  scrapeErrors(): Promise<string[]>;
  stop(): Promise<void>;
}

interface PodMonitor {
  selector: { matchExpressions: { key: string }[] };
  podMetricsEndpoints: {
    port: string;
    path: string;
    relabelings: { action: string; sourceLabels: string[]; targetLabel: string }[];
  }[];
}

const keepPort = (name: string): object => ({
  action: 'keep',
  source_labels: ['__meta_kubernetes_pod_container_port_name'],
  regex: name,
});

async function configure(stage: Stage, folder: string): Promise<string> {
  const enabled = { enabled: true };
  const objects = await render({
    ...scraped,
    serviceMonitor: enabled,
    podMonitor: enabled,
    prometheusRule: enabled,
  });
  const specOf = <Spec>(kind: string, name: string): Spec =>
    objects.find((each) => each.kind === kind && each.metadata.name === name)?.['spec'] as Spec;
  const pods = (namespace: string, label: string[]): object[] => [
    {
      role: 'pod',
      kubeconfig_file: stage.kubeconfigPath,
      namespaces: { names: [namespace] },
      selectors: [{ role: 'pod', label: label.join() }],
    },
  ];
  const { selector: ofServices } = specOf<{ selector: object }>('Service', 'quorate-metrics');
  const { selector, podMetricsEndpoints } = specOf<PodMonitor>('PodMonitor', 'quorate-members');
  const config = {
    global: { scrape_interval: '10s', evaluation_interval: '5s' },
    rule_files: ['rules.yaml'],
    scrape_configs: [
      {
        job_name: 'quorate',
        kubernetes_sd_configs: pods(
          realBenchOf(stage).operatorNamespace,
          Object.entries(ofServices).map((pair) => pair.join('=')),
        ),
        relabel_configs: [keepPort('http'), { target_label: 'service', replacement: 'quorate-metrics' }],
      },
      ...podMetricsEndpoints.map(({ port, path, relabelings }) => ({
        job_name: `members-${port}`,
        metrics_path: path,
        kubernetes_sd_configs: pods(
          stage.namespace,
          selector.matchExpressions.map(({ key }) => key),
        ),
        relabel_configs: [
          keepPort(port),
          ...relabelings.map(({ action, sourceLabels, targetLabel }) => ({
            action,
            source_labels: sourceLabels,
            target_label: targetLabel,
          })),
        ],
      })),
    ],
  };
  await writeFile(join(folder, 'rules.yaml'), stringify(specOf('PrometheusRule', 'quorate-alerts')));
  await writeFile(join(folder, 'prometheus.yaml'), stringify(config));
  return join(folder, 'prometheus.yaml');
}

export async function startPrometheus(stage: Stage): Promise<Prometheus> {
  await download('prometheus', downloads, version);
  const folder = await mkdtemp(join(tmpdir(), 'quorate-prometheus-'));
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [
    `--config.file=${await configure(stage, folder)}`,
    `--storage.tsdb.path=${join(folder, 'data')}`,
    `--web.listen-address=${address}`,
    '--log.level=error',
  ];
  const program = join(folderOf('prometheus', downloads, version), 'bin/prometheus');
  // Without this machine's proxy settings.
  const child = spawn(program, flags, { env: {}, stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(child, 'exit');
  await until('Prometheus is ready', () =>
    fetch(`http://${address}/-/ready`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );

  async function get<Data>(path: string): Promise<Data> {
    const { data, error } = (await (await fetch(`http://${address}/api/v1/${path}`)).json()) as {
      data: Data;
      error?: string;
    };
    if (error !== undefined) throw new Error(`${decodeURIComponent(path)}: ${error}`);
    return data;
  }
  return {
    async query(expression) {
      type Vector = { result: { metric: Series['labels']; value: [number, string] }[] };
      const { result } = await get<Vector>(`query?query=${encodeURIComponent(expression)}`);
      return result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
    },
    async scrapeErrors() {
      const { activeTargets } = await get<{ activeTargets: { lastError: string }[] }>('targets?state=active');
      return activeTargets.flatMap(({ lastError }) => lastError || []);
    },
    async stop() {
      child.kill();
      await exited;
      await rm(folder, { recursive: true });
    },
  };
}
