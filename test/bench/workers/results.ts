import { summary } from '../report.ts';
import { chartOf } from './chart.ts';
import { giveUpMs, type NodeLoss } from './node-loss.ts';
import type { Costs } from './setting.ts';

/** The lists have one entry for each number of workers. `unlimited` is one worker without a CPU limit. */
export interface Results {
  workerCounts: readonly number[];
  millicores: number;
  loneMs: number;
  throughputs: Costs[];
  unlimited: Costs;
  losses: NodeLoss[];
  unlimitedLoss: NodeLoss;
  realMillicores: number;
}

const tableOf = (head: string[], rows: string[][]): string =>
  [
    `| ${head.join(' | ')} |`,
    `|${head.map(() => '---|').join('')}`,
    ...rows.map((cells) => `| ${cells.join(' | ')} |`),
  ].join('\n');

const perSecond = ({ reconciles, seconds }: Costs): number => reconciles / seconds;

const linearOf = ({ workerCounts, throughputs: [one] }: Results): number[] =>
  workerCounts.map((count) => count * (one ? perSecond(one) : Number.NaN));

const secondsOf = (ms: number): string =>
  Number.isFinite(ms) ? `${(ms / 1000).toFixed(1)} s` : `over ${giveUpMs / 1000} s`;

const totalCpuMs = ({ cpuMs }: Costs): number => [...cpuMs.values()].reduce((sum, each) => sum + each, 0);

function throughputTable(results: Results): string {
  const linear = linearOf(results);
  return tableOf(
    ['Workers', 'Reconciles a second', 'Of linear', 'Cores in use, with all other parts'],
    results.throughputs.map((costs, index) => [
      String(results.workerCounts[index]),
      perSecond(costs).toFixed(1),
      `${((100 * perSecond(costs)) / (linear[index] ?? Number.NaN)).toFixed(0)} %`,
      ((perSecond(costs) * totalCpuMs(costs)) / 1000).toFixed(1),
    ]),
  );
}

function lossTable({ workerCounts, millicores, loneMs, losses, unlimitedLoss }: Results): string {
  const rowOf = (title: string, { pausesMs }: NodeLoss): string[] => {
    const lastMs = pausesMs.at(-1) ?? Number.NaN;
    return [
      title,
      ...summary(pausesMs).map(secondsOf),
      Number.isFinite(lastMs) ? (lastMs / loneMs).toFixed(1) : '-',
    ];
  };
  return tableOf(
    ['Workers', 'First failover', 'Median', 'Last', 'Last, to a lone one'],
    [
      ...losses.map((loss, index) => rowOf(`${workerCounts[index]} of ${millicores} millicores`, loss)),
      rowOf('1 without a CPU limit', unlimitedLoss),
      ['A lone failover', '', secondsOf(loneMs), '', ''],
    ],
  );
}

const parts = {
  worker: 'Worker',
  watcher: 'Watcher',
  'nats-server': 'NATS',
  'redis-server': 'Redis',
  observer: 'Observer',
  bench: 'The simulated API server and members',
};

function costTable({ unlimited, unlimitedLoss: { costs } }: Results): string {
  const cellsOf = (part: string): string[] =>
    [unlimited, costs].map(({ cpuMs }) => `${(cpuMs.get(part) ?? Number.NaN).toFixed(1)} ms`);
  return tableOf(
    ['Per reconcile', 'A healthy cluster', 'While a node is lost'],
    [
      ...Object.entries(parts).map(([part, title]) => [title, ...cellsOf(part)]),
      ['Requests to the API server', ...[unlimited, costs].map(({ requests }) => requests.toFixed(0))],
    ],
  );
}

const sizeTable = ({ realMillicores }: Results): string =>
  tableOf(
    ['Idle PostgreSQL clusters of three members', 'Millicores of the workers'],
    [1, 100, 2000].map((count) => [
      count.toLocaleString('en'),
      Number((count * realMillicores).toPrecision(2)).toLocaleString('en'),
    ]),
  );

export const tablesFor = (results: Results): string[] =>
  [throughputTable, lossTable, costTable, sizeTable].map((table) => table(results));

export function chartFor(results: Results): string {
  const { workerCounts, throughputs, losses, loneMs } = results;
  const pauses = ['First', 'Median', 'Last'].map((label, index) => ({
    label,
    values: losses.map(({ pausesMs }) => (summary(pausesMs)[index] ?? Number.NaN) / 1000),
  }));
  return chartOf(workerCounts, [
    {
      title: 'Reconciles a second',
      series: [
        { label: 'Measured', values: throughputs.map(perSecond) },
        { label: 'Linear', values: linearOf(results), isReference: true },
      ],
    },
    {
      title: 'Seconds until 200 lost primaries have failed over',
      series: [
        ...pauses,
        { label: 'A lone failover', values: workerCounts.map(() => loneMs / 1000), isReference: true },
      ],
    },
  ]);
}
