import type { Command } from 'commander';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { labels } from '../../../libs/kube/object.ts';
import { labelsOf } from '../../../libs/reconciler/contract.ts';
import { parseSince } from '../records/arguments.ts';
import { type ClusterOptions, clusterCommand, memberPods, withCluster } from '../remote/cluster.ts';
import { attachKubectl } from '../remote/kubectl.ts';

interface LogsOptions extends ClusterOptions {
  member?: string;
  follow?: true;
  previous?: true;
  since?: Date;
  tail?: string;
}

const help = `
Prints the database's log of every member, each line with its pod's name. --follow does not pick
up pods that are created later. For what Quorate itself did, use "quorate events".

Examples:
  quorate logs ${exampleCluster.name} --since 10m
  quorate logs ${exampleCluster.name} --member ${exampleCluster.name}-2 --previous`;

export function addLogs(program: Command): void {
  clusterCommand(program, 'logs')
    .description("print the logs of a cluster's members")
    .option('--member <name>', 'only this member')
    .option('-f, --follow', 'stream new lines')
    .option('-p, --previous', "the log of each container's previous run, e.g. before a crash")
    .option('--since <time>', 'start time or age, e.g. 30m, 1h, 2026-01-31T12:00:00Z', (text) =>
      parseSince(text, Date.now()),
    )
    .option('--tail <lines>', 'lines per member; -1 for all (default: 100, or all with --since)')
    .addHelpText('after', help)
    .action(logs);
}

const logs = (text: string, options: LogsOptions): Promise<void> =>
  withCluster(text, options, async (cluster) => {
    const { key } = cluster;
    const { member, follow, previous, since, tail = since ? '-1' : '100' } = options;
    const pods = await memberPods(cluster, member);
    const selector = [...Object.entries(labelsOf(key)).map((pair) => pair.join('=')), labels.member].join();
    // A member that is down must not hide the logs of the others.
    const all = [
      `--selector=${selector}`,
      '--prefix',
      '--ignore-errors',
      `--max-log-requests=${pods.length + 5}`,
    ];
    process.exitCode = await attachKubectl([
      ...['logs', `--namespace=${key.namespace}`, `--container=${key.engine}`, `--tail=${tail}`],
      ...(member === undefined ? all : [member]),
      ...(follow ? ['--follow'] : []),
      ...(previous ? ['--previous'] : []),
      ...(since ? [`--since-time=${since.toISOString()}`] : []),
    ]);
  });
