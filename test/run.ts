import { globSync } from 'node:fs';
import { example as app } from '../libs/engines/app/example.ts';
import { servers as etcd } from '../libs/engines/etcd/local-programs.ts';
import { chooseParts, nodeTest, type Part, runParts } from './parts.ts';
import { releaseParts, simulationTests, slowIntegrationTests } from './release-parts.ts';
import { installForTests } from './support/install.ts';

/** `npm test -- [PART…]`: every test that is quick and needs no Kubernetes. The cheapest failures come first. */

const node = process.execPath;

/** Unit tests that need a shell, Python, GNU tools, the Node for Linux, or loopback addresses besides 127.0.0.1. */
const linuxTests = globSync([
  'libs/engines/*/pod/*.test.ts',
  'libs/engines/app/backup/restore.test.ts',
  'libs/engines/cassandra/{backup/snapshot,client/client}.test.ts',
  'libs/engines/redis/rules.test.ts',
  'libs/members/scripts/{container-limits,end-if-stalled}.test.ts',
  'libs/service/exit.test.ts',
  'services/backup/chunks/chunks.test.ts',
  'services/cli/{shell/clients,toolchain/install}.test.ts',
  'test/checks/rerun.test.ts',
]);

const filesOf = (...patterns: string[]): string[] =>
  globSync(patterns).filter(
    (file) => ![...simulationTests, ...linuxTests, ...slowIntegrationTests].includes(file),
  );

const all: Part[] = [
  {
    name: 'checks',
    about: 'types, lint, format, rules of the project, generated files',
    commands: [
      ['node_modules/.bin/tsc', '--noEmit'],
      ['node_modules/.bin/tsc', '-p', 'services/console/page'],
      ['node_modules/.bin/biome', 'check', '--error-on-warnings', '.'],
      [node, 'test/checks/run.ts'],
      [node, 'deploy/generate.ts', '--check', '--without-helm'],
    ],
    needsOnlyNode: true,
  },
  {
    name: 'simulation',
    about: 'random histories of each engine',
    commands: [nodeTest(2, simulationTests, 1_800_000)],
    isBackground: true,
    needsOnlyNode: true,
  },
  {
    name: 'unit',
    about: 'plans and parsers; the fixtures of earlier releases, and the public surface',
    commands: [
      nodeTest(
        2,
        filesOf(
          '{libs,services}/**/*.test.ts',
          'test/{checks,compat,e2e/rbac,e2e/run,explore,explore/checks,faults/run}/*.test.ts',
          'test/faults/input/every-kind.test.ts',
        ),
      ),
    ],
    needsOnlyNode: true,
  },
  {
    name: 'linux',
    about: 'shellcheck and ruff, the manifests that Helm renders, and the unit tests of scripts',
    commands: [
      [node, 'test/checks/lint-scripts.ts'],
      [node, 'deploy/generate.ts', '--check'],
      nodeTest(2, linuxTests),
    ],
  },
  {
    name: 'servers',
    about: 'contract and integration tests on real servers, and the sandbox itself',
    commands: [
      [node, 'test/contract/store-programs.ts'],
      nodeTest(5, filesOf('test/{contract,integration,sandbox}/*.test.ts')),
    ],
  },
  {
    name: 'pipeline',
    about: 'watcher, workers and observer while they, NATS and Redis fail',
    commands: [nodeTest(5, filesOf('test/pipeline/*.test.ts'))],
  },
  {
    name: 'console',
    about: 'the console in a browser',
    commands: [[node, 'test/console/prepare.ts'], nodeTest(3, filesOf('test/console/*.test.ts'))],
  },
  {
    name: 'e2e',
    about: "the README's commands, and bad input to running clusters",
    commands: [nodeTest(2, ['test/e2e/example.test.ts', 'test/faults/input/input.test.ts'])],
  },
  {
    name: 'faults',
    about: 'workers killed, frozen and cut off in the middle of a reconcile',
    commands: [[node, 'test/faults/main.ts', '--quick', '--lanes', '3']],
  },
];

const parts = chooseParts(all);
const others = all.filter((part) => !parts.includes(part)).map(({ name }) => name);
const variables = parts.every(({ needsOnlyNode }) => needsOnlyNode)
  ? {}
  : await installForTests([etcd, app.servers]);
await runParts(parts, variables, [
  ...(others.length > 0 ? [`Not run: ${others.join(', ')}.`] : []),
  'Left to .ci/run: the smoke test of every engine, and histories of the explorer, on four nodes.',
  'Left to npm run test:release:',
  ...releaseParts.map(({ name, about }) => `  ${name.padEnd(12)}${about}`),
]);
