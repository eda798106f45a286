import { globSync } from 'node:fs';
import { engineNames } from '../libs/engines/names.ts';
import { releases } from './compat/releases.ts';
import { nodeTest, type Part } from './parts.ts';
import { slowTests } from './slow-tests.ts';

const node = process.execPath;

export const simulationTests = globSync('libs/**/histories.test.ts').sort();

/** For each file, and for each test in it. In `npm test` the histories have the lowest priority, so they may wait long for a core. */
export const historiesTimeoutMs = 1_800_000;

export const fourNodes = 'test/kubernetes/four-nodes.sh';

/** `images` is a set of test/images/main.ts. */
export const explore = (images: string, ...args: string[]): string[] => [
  'env',
  `IMAGES=${images}`,
  fourNodes,
  '--explore',
  ...args,
];

/** With three of these at once on two cores, a member's start takes longer than the explorer waits for progress. */
const heavyEngines = ['cassandra', 'kafka', 'mysql', 'mongodb'];

const lifecycles = (parallel: number, engines: string[]): string[] =>
  explore('explore', '--parallel', String(parallel), '--scenario', 'lifecycle', '--engine', engines.join());

/** Six clusters and their copies saturate two cores, and a JVM then takes minutes to start. */
const upgradeBatches = ['redis,postgres,etcd,nats,app', 'cassandra,zookeeper', 'kafka,mysql,mongodb'];

export const upgradesFrom = (commit: string): string[][] =>
  (commit === releases[0] ? ['etcd'] : upgradeBatches).map((engines) => [
    'env',
    `LIFE=${engines}`,
    fourNodes,
    '--from-release',
    commit,
  ]);

/** `npm run test:release`: what a release needs beyond the gate. Each part stands alone. `minutes` is its budget on two cores. */
export const releaseParts: (Part & { minutes: number })[] = [
  {
    name: 'package',
    minutes: 8,
    about: 'installation from the tarball and from git on Node 20; npm run release',
    // One at a time: both write dist/.
    commands: [nodeTest(1, globSync('test/package/*.test.ts').sort(), 1_200_000)],
  },
  {
    name: 'publish',
    minutes: 5,
    about: "the release is pushed to the nodes' registry, and installed from there",
    commands: [[fourNodes, '--publish']],
  },
  {
    name: 'simulation',
    minutes: 10,
    about: 'all simulated histories, of which npm test runs a sample',
    commands: [nodeTest(2, simulationTests, historiesTimeoutMs)],
    env: { RUNS_FACTOR: '1' },
  },
  {
    name: 'integration',
    minutes: 19,
    about: 'the tests that are too slow for npm test; workers that fail in the middle of a reconcile',
    commands: [
      [node, 'test/console/prepare.ts'],
      nodeTest(3, slowTests, 900_000),
      [node, 'test/faults/main.ts', '--quick', '--lanes', '3'],
    ],
    areIndependent: true,
  },
  {
    name: 'lifecycles',
    minutes: 45,
    about: "the explorer's scenario lifecycle, for each engine",
    commands: [
      lifecycles(2, heavyEngines),
      lifecycles(
        3,
        engineNames.filter((name) => !heavyEngines.includes(name)),
      ),
    ],
    areIndependent: true,
  },
  {
    name: 'upgrades',
    minutes: 35,
    about:
      'helm upgrade from the last release, under running clusters of each engine; the logins of NATS and Redis',
    commands: [...releases.slice(-1).flatMap(upgradesFrom), [fourNodes, '--logins']],
    areIndependent: true,
  },
  {
    name: 'canaries',
    minutes: 10,
    about: "no operation runs a user's code with more rights than that user has",
    commands: [explore('explore', '--parallel', '2', '--scenario', 'canaries')],
  },
  {
    name: 'nodes',
    minutes: 10,
    about: 'power loss, partition, drain, deletion and taint of nodes under PostgreSQL',
    commands: [explore('gate', '--scenario', 'nodes', '--engine', 'postgres')],
  },
  {
    name: 'versions',
    minutes: 8,
    about: "failover, backup and restore on today's versions of the databases",
    commands: [
      explore(
        'current',
        '--parallel',
        '3',
        '--scenario',
        'versions',
        'test/explore/histories/valkey/from-redis.yaml',
      ),
    ],
  },
  {
    name: 'histories',
    minutes: 9,
    about: "the explorer's checks notice sabotage, and the known failures",
    commands: [
      explore('gate', '--parallel', '3', ...globSync('test/explore/histories/{known,sabotage}/*.yaml')),
    ],
  },
  {
    name: 'kubernetes',
    minutes: 10,
    about:
      "admission, tenants' roles, the chart's sizes and the console; no request lacks its RBAC permission",
    commands: [
      [
        'env',
        'IMAGES=explore',
        fourNodes,
        'tenants',
        'admission',
        'backups',
        'installed',
        'console',
        'sizes',
      ],
    ],
  },
  {
    name: 'apps',
    minutes: 3,
    about: 'a sample of npm run test:apps. The soak runs all',
    commands: [[fourNodes, '--apps', 'django', 'bullmq', 'kube-apiserver']],
  },
  {
    name: 'random',
    minutes: 7,
    about: 'random histories with a new seed',
    commands: [explore('explore', '--parallel', '3', '--minutes', '2', '--engine', 'postgres,mysql,redis')],
  },
];
