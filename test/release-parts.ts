import { globSync } from 'node:fs';
import { engineNames } from '../libs/engines/names.ts';
import { releases } from './compat/releases.ts';
import { sandboxOnly } from './e2e/run/sandbox-only.ts';
import { nodeTest, type Part } from './parts.ts';

const node = process.execPath;

/** They take much CPU, and quicker tests cover what they decide. */
export const slowIntegrationTests = ['examples', 'teams', 'write-an-engine'].map(
  (name) => `test/integration/${name}.test.ts`,
);

export const simulationTests = globSync('libs/**/histories.test.ts').sort();

/** Six clusters and their copies saturate two cores, and a JVM then takes minutes to start. */
const upgradeBatches = ['redis,postgres,etcd,nats,app', 'cassandra,zookeeper', 'kafka,mysql,mongodb'];

const nodeBatches = ['postgres,redis,etcd,nats,app', 'mysql,mongodb,zookeeper', 'kafka', 'cassandra'];

/** Only a drain and the permanent loss of a node depend on whether a volume can move. */
const nodeFaults = { local: 'drain,deletion,taint', network: 'power,partition,drain,deletion,taint,replace' };

const onFourNodes = ['env', 'IMAGES=explore', 'test/kubernetes/four-nodes.sh', '--chart-defaults'];

/** `npm run test:release`: all that the gate leaves out. Each part stands alone. */
export const releaseParts: Part[] = [
  {
    name: 'lifecycles',
    about: "the whole lifecycle of each engine on four nodes; writes the README's table",
    commands: [[...onFourNodes, 'life']],
    env: { UPDATE_README: 'yes' },
  },
  {
    name: 'upgrades',
    about: 'helm upgrade from each earlier release, under running clusters on four nodes',
    commands: releases.flatMap((commit, index) =>
      (index === 0 ? ['etcd'] : upgradeBatches).map((engines) => [
        'env',
        `LIFE=${engines}`,
        'test/kubernetes/four-nodes.sh',
        '--from-release',
        commit,
      ]),
    ),
  },
  {
    name: 'nodes',
    about:
      "power loss, partition, drain and deletion of nodes under each engine; the loss of Quorate's node, replicated; operations under pgbench; 30 minutes of stalls",
    commands: [
      ...Object.entries(nodeFaults).flatMap(([storage, faults]) =>
        nodeBatches.map((engines) => [
          'env',
          `STORAGE=${storage}`,
          `FAULTS=${faults}`,
          `LIFE=${engines}`,
          ...onFourNodes,
          'node-failures',
        ]),
      ),
      [...onFourNodes, '--set', 'size=replicated', 'standby'],
      [...onFourNodes, 'under-load', 'postgres-forced', 'mysql-source-standby'],
      [node, 'test/e2e/main.ts', 'stalls'],
    ],
  },
  {
    name: 'histories',
    about: "the explorer's kept histories on four nodes; power cuts in the middle of operations",
    commands: [
      [
        node,
        'test/explore/main.ts',
        '--parallel',
        '2',
        ...globSync('test/explore/histories/{release,known}/*.yaml'),
      ],
      [node, 'test/explore/main.ts', '--blackouts', '--parallel', '3'],
    ],
  },
  {
    name: 'versions',
    about: "the smoke test on today's versions of the databases",
    commands: [['test/kubernetes/four-nodes.sh', '--current']],
  },
  {
    name: 'monitoring',
    about: 'Prometheus scrapes every engine on four nodes, every query has data, and alerts fire in faults',
    commands: [['test/kubernetes/four-nodes.sh', '--monitoring']],
  },
  {
    name: 'external',
    about:
      "SeaweedFS as S3, cert-manager's controllers, other cluster domains, and a standby in a second Kubernetes",
    commands: [
      nodeTest(1, ['test/contract/store.test.ts', 'test/contract/seaweedfs/buckets.test.ts']),
      [
        'test/kubernetes/four-nodes.sh',
        '--two-clusters',
        'cert-manager',
        'postgres-archive',
        'standby-elsewhere',
      ],
    ],
    env: { S3_SERVER: 'seaweedfs' },
  },
  {
    name: 'kubernetes',
    about: 'all other end-to-end tests on four nodes, and the audit of RBAC',
    commands: [['test/kubernetes/four-nodes.sh', '--except', 'life']],
  },
  {
    name: 'oldest',
    about: 'the smoke test, admission and the chart on Kubernetes 1.20',
    commands: [['test/kubernetes/oldest.sh', 'smoke', 'admission', 'example', 'installed', 'sizes']],
  },
  {
    name: 'sandbox',
    about: 'the end-to-end tests that need no real Kubernetes',
    commands: [
      [node, 'test/e2e/main.ts', ...sandboxOnly.filter((name) => name !== 'postgres-workload')],
      // PostgreSQL's mishaps include its major upgrade.
      [
        'env',
        'UPGRADE=yes',
        'LIFE=etcd,session,nats,zookeeper,mongodb,mysql,kafka,cassandra',
        node,
        'test/e2e/main.ts',
        'mishaps',
      ],
    ],
  },
  {
    name: 'copies',
    about:
      "random schema changes and every data type in each way of copying, judged by the database's own tools",
    commands: [
      nodeTest(1, globSync('test/copies/*.test.ts').sort(), 3_600_000),
      [node, 'test/e2e/main.ts', 'postgres-workload'],
    ],
    env: { SEEDS: '20' },
  },
  {
    name: 'faults',
    about: 'every fault plan, the sweep over all writes, and 2,000 bad inputs',
    commands: [[node, 'test/faults/main.ts']],
  },
  {
    name: 'simulation',
    about: '1,000 random histories for each engine',
    commands: [nodeTest(2, simulationTests, 2_400_000)],
    // A variant that differs only in its bootstrap or persistence keeps its smaller share.
    env: { RUNS_FACTOR: String(1000 / 60) },
  },
  {
    name: 'integration',
    about:
      'presets, waves and usage on thirty clusters; the tutorial; the example of each engine; a long recording in the console',
    commands: [
      [node, 'test/console/prepare.ts'],
      nodeTest(2, [...slowIntegrationTests, 'test/console/recording.test.ts'], 900_000),
    ],
    env: { EXAMPLES: engineNames.join(), RECORDS: '100000' },
  },
  {
    name: 'package',
    about: 'installation from the tarball and from git on Node 20; npm run release',
    // One at a time: both write dist/.
    commands: [nodeTest(1, globSync('test/package/*.test.ts').sort(), 1_200_000)],
  },
];
