import { readFileSync, writeFileSync } from 'node:fs';
import type { ProgramPaths } from '../../../services/cli/toolchain/programs.ts';
import { summary } from '../report.ts';
import { loseCrowdedNode, loseLonePrimary } from './node-loss.ts';
import { measureRealCluster } from './real-servers.ts';
import { chartFor, type Results, tablesFor } from './results.ts';
import { openSetting, type Setting } from './setting.ts';
import { measureThroughputs } from './throughput.ts';

/** `npm run bench -- workers`. It writes the tables and the chart of the manual's page. */

const page = 'docs/operations/scale-workers.md';
const chart = 'docs/operations/scale-workers.svg';

const workerCounts = [1, 2, 4, 8];
/** Eight workers have one core, and all else has the other. */
const millicores = 125;
const fleetSize = 2000;

type Log = (line: string) => void;

async function measureLoneFailover(setting: Setting): Promise<number> {
  const pausesMs: number[] = [];
  while (pausesMs.length < 3) pausesMs.push(await loseLonePrimary(setting, millicores));
  return summary(pausesMs)[1] ?? Number.NaN;
}

async function measureFleet(programs: ProgramPaths, log: Log): Promise<Omit<Results, 'realMillicores'>> {
  await using opened = new AsyncDisposableStack();
  const setting = await openSetting(opened, programs);
  log('… a lone failover');
  const loneMs = await measureLoneFailover(setting);
  log('… the throughput');
  const ofThroughput = await measureThroughputs(setting, workerCounts, millicores);
  await setting.growTo(fleetSize);
  async function loseNodeWith(count: number, limit?: number) {
    await setting.scaleWorkers(count);
    await setting.untilSettled();
    log(`… the loss of a node, with ${count} workers of ${limit ?? 'any number of'} millicores`);
    const loss = await loseCrowdedNode(setting, limit);
    log(
      `  ${summary(loss.pausesMs)
        .map((ms) => (ms / 1000).toFixed(1))
        .join(' / ')} s`,
    );
    return loss;
  }
  const unlimitedLoss = await loseNodeWith(1);
  const losses: Results['losses'] = [];
  for (const count of workerCounts) losses.push(await loseNodeWith(count, millicores));
  log(`  ${setting.fleet.refusedLogins()} logins were tried without a password`);
  return { workerCounts, millicores, loneMs, ...ofThroughput, unlimitedLoss, losses };
}

export async function measureWorkers(programs: ProgramPaths, log: Log): Promise<void> {
  const ofFleet = await measureFleet(programs, log);
  log('… idle clusters with real servers');
  const results = { ...ofFleet, realMillicores: await measureRealCluster() };
  const tables = tablesFor(results);
  log(['', ...tables].join('\n\n'));
  // A table of the page is known by its first two lines.
  const headOf = (table: string): string => table.split('\n').slice(0, 2).join('\n');
  const blocks = readFileSync(page, 'utf8').split('\n\n');
  writeFileSync(
    page,
    blocks.map((block) => tables.find((each) => headOf(each) === headOf(block)) ?? block).join('\n\n'),
  );
  writeFileSync(chart, chartFor(results));
}
