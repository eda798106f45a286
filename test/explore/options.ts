import { randomInt } from 'node:crypto';
import { parse } from 'node:path';
import { parseArgs } from 'node:util';
import { engineNames, engineOf } from './engines.ts';
import { type History, readHistory } from './history.ts';
import { historiesOf, scenarios } from './scenarios.ts';

export const usage = `npm run explore -- [options] [FILE…]

Runs random histories on real servers, or replays the histories in these files. See docs/development/explorer.md.
It starts the four nodes and stops them again, which needs root.
  --engine NAMES    separated by commas (default: all in turn): ${engineNames.join(', ')}
  --scenario NAME   replays that for each engine: ${Object.keys(scenarios).join(', ')}
  --minutes N       no round begins after this time (default: 20)
  --seed N          of each engine's first history. The next ones have N + 1 and so on (default: random)
  --parallel N      so many histories at once. Those with node faults are not drawn, and are replayed alone, but for defaults, node-pool, node-incidents and workers
  --plans           draws only single edits, and compares each with its plan
  --shrink          cuts each FILE down to the steps that its failure needs
  --blackouts       cuts all power during bootstrap, upgrade, clone, backup and restore, of --parallel engines at once
  --set KEY=VALUE   a value of the chart
  --nats-cluster    gives Quorate a NATS of three servers
  --running         uses the four nodes that are up, and leaves them up
  --sandbox         uses the sandbox, which has no faults of nodes or disks`;

export interface Options {
  engines: string[];
  minutes: number;
  seed: number;
  parallel: number;
  /** Those of the scenario and the files. Unset if histories are to be drawn. */
  written: { title: string; history: History }[] | undefined;
  chartValues: string[];
  hasNatsCluster: boolean;
  shrinks: boolean;
  isOnlyEdits: boolean;
  hasBlackouts: boolean;
  /** The written histories run in lockstep. */
  sharesFaults: boolean;
  where: 'nodes' | 'running' | 'sandbox';
}

/** Throws on a usage error. */
export function readOptions(args: string[]): Options {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      engine: { type: 'string', default: engineNames.join() },
      scenario: { type: 'string' },
      set: { type: 'string', multiple: true, default: [] },
      minutes: { type: 'string', default: '20' },
      seed: { type: 'string', default: String(randomInt(1_000_000)) },
      parallel: { type: 'string', default: '1' },
      plans: { type: 'boolean', default: false },
      'nats-cluster': { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
      blackouts: { type: 'boolean', default: false },
      running: { type: 'boolean' },
      sandbox: { type: 'boolean' },
    },
  });
  const whole = (name: 'minutes' | 'seed' | 'parallel', least: number): number => {
    if (/^\d{1,9}$/.test(values[name]) && Number(values[name]) >= least) return Number(values[name]);
    throw new Error(`--${name} must be a whole number of at least ${least}`);
  };
  const files = positionals.map((path) => {
    const { dir, name } = parse(path);
    return { title: name === 'history' ? `${parse(dir).name} again` : name, history: readHistory(path) };
  });
  const named = values.engine.split(',');
  const ofScenario = values.scenario === undefined ? undefined : historiesOf(values.scenario, named);
  const written = files.length > 0 ? [...(ofScenario ?? []), ...files] : ofScenario;
  if (values.shrink && files.length === 0) throw new Error('--shrink needs a file');
  if (values.running && values.sandbox) throw new Error('choose --running or --sandbox');
  if (values.blackouts && (values.sandbox || written))
    throw new Error('--blackouts takes no file, and needs the four nodes');
  const engines = written?.map(({ history }) => history.engine) ?? named;
  return {
    engines: engines.map((name) => engineOf(name).name),
    minutes: whole('minutes', 1),
    seed: whole('seed', 0),
    parallel: whole('parallel', 1),
    written,
    chartValues: values.set,
    hasNatsCluster: values['nats-cluster'],
    shrinks: values.shrink,
    isOnlyEdits: values.plans,
    hasBlackouts: values.blackouts,
    sharesFaults:
      ['defaults', 'node-pool', 'node-incidents', 'workers'].includes(values.scenario ?? '') &&
      files.length === 0,
    where: values.sandbox ? 'sandbox' : values.running ? 'running' : 'nodes',
  };
}
