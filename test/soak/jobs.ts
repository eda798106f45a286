import { globSync } from 'node:fs';
import { parse } from 'node:path';
import { engineNames } from '../../libs/engines/names.ts';
import { releases } from '../compat/releases.ts';
import { adoptedEngines } from '../e2e/adoption/shapes/shape.ts';
import { nameOf } from '../e2e/run/files.ts';
import { sandboxOnly } from '../e2e/run/sandbox-only.ts';
import { historiesOf } from '../explore/scenarios.ts';
import { nodeTest } from '../parts.ts';
import { explore, fourNodes, simulationTests, upgradesFrom } from '../release-parts.ts';
import { createRandom } from '../support/random.ts';

export interface Job {
  name: string;
  command: string[];
}

const node = process.execPath;
const filesOf = (pattern: string): string[] => globSync(pattern).sort();
const job = (name: string, ...command: string[]): Job => ({ name, command });
const e2e = [node, 'test/e2e/main.ts'];

/** The tests that are slow, and seldom find anything. */
export function longJobs(seed: number): Job[] {
  const seeded = ['env', `SEED=${seed}`];
  const faults = [node, 'test/faults/main.ts', '--seed', String(seed)];
  return [
    ...filesOf('test/explore/histories/soak/*.yaml').map((path) =>
      job(`history/${parse(path).name}`, ...explore('explore', path)),
    ),
    ...filesOf('deploy/examples/apps/*.yaml').map((path) =>
      job(`apps/${parse(path).name}`, fourNodes, '--apps', parse(path).name),
    ),
    ...engineNames.flatMap((engine) => [
      ...['daily', 'disaster', 'secrets', 'clients', 'nodes', 'network-volumes', 'zone', 'node-pool'].map(
        (name) => job(`${name}/${engine}`, ...explore('gate', '--scenario', name, '--engine', engine)),
      ),
      ...['defaults', 'rotation', 'throw-away']
        .filter((name) => historiesOf(name, [engine]).length > 0)
        .map((name) => job(`${name}/${engine}`, ...explore('gate', '--scenario', name, '--engine', engine))),
      ...['ipv6', 'mesh'].map((variant) =>
        job(
          `${variant}/${engine}`,
          'env',
          `KUBE_VARIANT=${variant}`,
          ...explore('gate', '--scenario', 'scale-in', '--engine', engine),
        ),
      ),
      job(
        `blackouts/${engine}`,
        ...explore('explore', '--blackouts', '--engine', engine, '--seed', String(seed)),
      ),
      job(`mishaps/${engine}`, 'env', `LIFE=${engine}`, ...e2e, 'mishaps'),
      job(
        `example/${engine}`,
        'env',
        `EXAMPLES=${engine}`,
        ...nodeTest(1, ['test/integration/examples.test.ts'], 900_000),
      ),
    ]),
    // PostgreSQL's mishaps include its major upgrade.
    ...['etcd', 'session', 'nats', 'zookeeper', 'mongodb', 'mysql', 'kafka', 'cassandra'].map((name) =>
      job(`upgraded-data/${name}`, 'env', 'UPGRADE=yes', `LIFE=${name}`, ...e2e, 'mishaps'),
    ),
    ...sandboxOnly
      .filter((name) => name !== 'mishaps')
      .map((name) => job(`sandbox/${name}`, ...seeded, ...e2e, name)),
    ...simulationTests.map((path) =>
      job(
        `simulation/${parse(parse(path).dir).name}`,
        ...seeded,
        'RUNS_FACTOR=10',
        ...nodeTest(1, [path], 2_400_000),
      ),
    ),
    ...filesOf('test/copies/*.test.ts').map((path) =>
      job(`copies/${nameOf(path)}`, ...seeded, 'SEEDS=20', ...nodeTest(1, [path], 3_600_000)),
    ),
    ...filesOf('test/faults/plans/*.yaml').map((path) =>
      job(`faults/${parse(path).name}`, ...faults, '--only', parse(path).name),
    ),
    job(
      'faults/input',
      'env',
      'FAULTS_CASES=2000',
      `FAULTS_SEED=${seed}`,
      ...nodeTest(1, ['test/faults/input/input.test.ts'], 1_800_000),
    ),
    ...releases
      .slice(0, -1)
      .flatMap((commit) =>
        upgradesFrom(commit).map((command, index) => job(`upgrade/${commit}-${index + 1}`, ...command)),
      ),
    ...['under-load', 'postgres-forced', 'postgres-convert', 'mysql-source-standby'].map((name) =>
      job(`kubernetes/${name}`, 'env', 'IMAGES=explore', fourNodes, '--chart-defaults', name),
    ),
    job('adoption/surroundings', fourNodes, 'adopt-surroundings'),
    ...adoptedEngines.flatMap((engine) => [
      job(`adoption/${engine}`, fourNodes, `adopt-${engine}`),
      job(`adoption/${engine}-interrupted`, 'env', 'INTERRUPT=yes', fourNodes, `adopt-${engine}`),
    ]),
    // The audit finds an unused permission only if all files run together.
    job('kubernetes/all', fourNodes),
    job(
      'kubernetes/replicated',
      ...explore(
        'gate',
        '--set',
        'size=replicated',
        'test/explore/histories/gate/postgres-loses-quorates-node.yaml',
      ),
    ),
    job('kubernetes/install', fourNodes, '--install'),
    job('kubernetes/olm', fourNodes, '--olm'),
    job('kubernetes/monitoring', fourNodes, '--monitoring'),
    job('kubernetes/production', fourNodes, '--production'),
    ...['cert-manager', 'postgres-archive', 'standby-elsewhere'].map((name) =>
      job(`external/${name}`, 'env', 'S3_SERVER=seaweedfs', fourNodes, '--two-clusters', name),
    ),
    job(
      'external/seaweedfs',
      'env',
      'S3_SERVER=seaweedfs',
      ...nodeTest(1, ['test/contract/store.test.ts', 'test/contract/seaweedfs/buckets.test.ts']),
    ),
    job('console/long-recording', 'env', 'RECORDS=100000', node, 'test/run.ts', 'console'),
  ];
}

/** Each job once in a random order, and then all again. */
function* shuffled(seed: number, only: string, jobsOf: (seed: number) => Job[]): Generator<Job, undefined> {
  // The explorer counts up from its seed.
  for (let lap = seed; ; lap += 100) {
    const [left, random] = [jobsOf(lap).filter(({ name }) => name.includes(only)), createRandom(lap, 'soak')];
    if (left.length === 0) return;
    while (left.length > 0) yield* left.splice(random.below(left.length), 1);
  }
}

/** Random histories and long tests in turn, without end. `only` is a part of their names. */
export function* turns(seed: number, only: string, exploreMinutes: number): Generator<Job> {
  const randomJobs = (lap: number): Job[] =>
    engineNames.map((engine) =>
      job(
        `random/${engine}`,
        ...explore('explore', '--engine', engine, '--seed', String(lap), '--minutes', String(exploreMinutes)),
      ),
    );
  const kinds = [shuffled(seed, only, randomJobs), shuffled(seed, only, longJobs)];
  for (;;) {
    const next = kinds.flatMap((kind) => kind.next().value ?? []);
    if (next.length === 0) throw new Error(`no job has "${only}" in its name: see --list`);
    yield* next;
  }
}
