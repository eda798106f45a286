import { resolve } from 'node:path';
import type { Command } from 'commander';
import type { Bus } from '../../../libs/bus/bus.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { readAs } from '../../../libs/members/state/annotation.ts';
import { type WorkerReport, workerReport } from '../../../libs/queue/report.ts';
import { wait } from '../../../libs/service/backoff.ts';
import { kubeFrom } from '../records/arguments.ts';
import { withBus } from '../records/connection.ts';
import { readRun } from '../run-folder.ts';
import { printLines } from '../show/screen.ts';
import { workerLines } from '../workers/lines.ts';
import { workersOf } from '../workers/load.ts';
import { parseWorkerCount, requestWorkers } from '../workers/scale.ts';

interface WorkersOptions {
  scale?: number;
  json?: true;
  kube?: string;
  dir: string;
}

const help = `
Asks the workers twice through NATS, and shows their load in between. RUNNING counts reconciles,
and POLLED the clusters whose health a worker polls. BUSY includes the time in which a worker
waits for a CPU. A worker that hangs is not listed, and neither is the idle spare operator.
The exit code is 1 if no worker answers, or none reaches Redis.
See docs/operations/scale-workers.md.

Examples:
  quorate workers
  quorate workers --scale 4      while "quorate up" runs in this folder`;

/** How long a worker has for each answer. */
const answerMs = 1500;
const scaledWithinMs = 60_000;

export function addWorkers(program: Command): void {
  program
    .command('workers')
    .description('list the workers with their load, and the tasks that wait for them')
    .option('--scale <n>', 'first change the number of workers of "quorate up"', parseWorkerCount)
    .option('--json', 'print JSON')
    .option(
      '--kube <id>',
      'ID of the Kubernetes cluster whose queue is shown (default: QUORATE_KUBE or local)',
    )
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(workers);
}

async function workers({ scale, json, kube: given, dir }: WorkersOptions): Promise<void> {
  const kube = kubeFrom(given);
  if (scale !== undefined) await requestOfRun(resolve(dir), scale);
  const found = await withBus(dir, new AbortController().signal, async (bus) => {
    const ask = (): Promise<WorkerReport[]> => reportsOf(bus, kube);
    const first = scale === undefined ? await ask() : await untilThereAre(scale, ask);
    return workersOf(first, await ask());
  });
  if (found.workers.length === 0)
    throw new QuorateError('NO_WORKER', `none has answered for the Kubernetes cluster "${kube}"`);
  printLines(json ? JSON.stringify(found, undefined, 2) : workerLines(found).join('\n'));
  if (!found.queue) process.exitCode = 1;
}

const reportsOf = async (bus: Bus, kube: string): Promise<WorkerReport[]> =>
  (await bus.askWorkers(kube, answerMs)).flatMap((text) => readAs(workerReport, text) ?? []);

async function requestOfRun(dir: string, count: number): Promise<void> {
  const run = await readRun(dir);
  if (!run)
    throw new QuorateError(
      'CONFIG_INVALID',
      `--scale needs a "quorate up" that runs in ${dir}. On Kubernetes, run "helm upgrade" with --set size=replicated,worker.replicas=${count}`,
    );
  await requestWorkers(dir, run.pid, count);
}

async function untilThereAre(count: number, ask: () => Promise<WorkerReport[]>): Promise<WorkerReport[]> {
  for (const endMs = performance.now() + scaledWithinMs; ; await wait(200)) {
    const reports = await ask();
    if (reports.length === count) return reports;
    if (performance.now() > endMs)
      throw new QuorateError(
        'COMMAND_FAILED',
        `${reports.length} workers answer, and not ${count}. See the output of "quorate up"`,
      );
  }
}
