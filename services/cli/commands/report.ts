import { writeFile } from 'node:fs/promises';
import type { Command } from 'commander';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { parseSince } from '../records/arguments.ts';
import { type ClusterOptions, clusterCommand, existing, withCluster } from '../remote/cluster.ts';
import { collectReport } from '../report/collect.ts';
import { printable } from '../show/screen.ts';

interface ReportOptions extends ClusterOptions {
  file?: string;
  since?: Date;
  logs?: true;
}

const help = `
Writes one JSON file with the cluster's resource, pods, PVCs, Services, Backups, Restores, Events,
Quorate's records since --since, and all retained incidents.
Secrets are left out, and their values are removed from every text.
Logs can quote your data, e.g. a failed statement. So they, and the lines that statuses and records
quote of them, are included only with --logs. Read the file before you share it.

Example:
  quorate report ${exampleCluster.name} --since 3h`;

export function addReport(program: Command): void {
  clusterCommand(program, 'report')
    .description('write one redacted file for a bug report')
    .option('-f, --file <file>', 'where to write it; - is standard output (default: <name>-report.json)')
    .option('--since <time>', 'start time or age of the records (default: 1h)', (text) =>
      parseSince(text, Date.now()),
    )
    .option('--logs', "include the pods' logs, which can quote your data")
    .addHelpText('after', help)
    .action(report);
}

const report = (text: string, options: ReportOptions): Promise<void> =>
  withCluster(text, options, async (cluster) => {
    existing(cluster);
    const {
      file = `${cluster.key.name}-report.json`,
      since = parseSince('1h', Date.now()),
      logs = false,
      dir,
    } = options;
    const whole = await collectReport(cluster, { since, logs, dir });
    for (const part of whole.missing) console.error(printable(`Left out: ${part}`));
    const json = JSON.stringify(whole, null, 1);
    if (file === '-') return console.log(json);
    await writeFile(file, `${json}\n`, { mode: 0o600 });
    console.log(`Wrote ${file}. Read it before you share it.`);
  });
