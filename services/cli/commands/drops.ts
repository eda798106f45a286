import type { Command } from 'commander';
import { parseSince } from '../records/arguments.ts';
import { type ClusterOptions, clusterCommand } from '../remote/cluster.ts';
import { requestExitCodes } from '../remote/request.ts';
import { dropLines, searchDrops } from '../restore/drops.ts';
import { withPlace } from '../restore/place.ts';
import { printLines } from '../show/screen.ts';

interface DropsOptions extends ClusterOptions {
  database?: string;
  table?: string;
  since?: string;
  until?: string;
  json?: true;
}

const help = `
Searches the archived log of a cluster with spec.backup.continuous. Each line has the latest time for
"quorate restore --at" that still has the data. A tenant sees only its own databases.

${requestExitCodes}

Examples:
  quorate drops shared
  quorate drops shared --database shop_orders --since 7d`;

const parseTime = (text: string): string => parseSince(text, Date.now()).toISOString();

export function addDrops(program: Command): void {
  clusterCommand(program, 'drops')
    .description('list when tables and databases were dropped or truncated')
    .option('--database <name>', 'only this database and its tables')
    .option('--table <name>', 'only this table or collection, and dropped databases')
    .option(
      '--since <time>',
      'start of the period, e.g. 7d or 2026-12-24T10:00:00Z (default: 24 hours before its end)',
      parseTime,
    )
    .option('--until <time>', 'end of the period (default: now)', parseTime)
    .option('--json', 'print JSON')
    .addHelpText('after', help)
    .action(drops);
}

const drops = (text: string, options: DropsOptions): Promise<void> =>
  withPlace(text, options, async (place) => {
    const { database, table, since, until, json } = options;
    const listed = await searchDrops(place, { database, table, since, until });
    if (listed) printLines(json ? JSON.stringify(listed, null, 2) : dropLines(listed).join('\n'));
  });
