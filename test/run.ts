import { globSync } from 'node:fs';
import { example as app } from '../libs/engines/app/example.ts';
import { servers as etcd } from '../libs/engines/etcd/local-programs.ts';
import { chooseParts, nodeTest, type Part, runParts } from './parts.ts';
import { historiesTimeoutMs } from './release-parts.ts';
import { slowTests } from './slow-tests.ts';
import { installForTests } from './support/install.ts';
import { groups, isolatedTests, linuxTests } from './unit-tests.ts';

/** `npm test -- [PART…]`: every test that is quick and needs no Kubernetes. The cheapest failures come first. */

const node = process.execPath;

const filesOf = (...patterns: string[]): string[] =>
  globSync(patterns).filter((file) => !slowTests.includes(file));

const all: Part[] = [
  // It starts first, to use the core that the checks leave idle.
  {
    name: 'simulation',
    about: 'random histories of each engine',
    commands: [nodeTest(2, filesOf('test/shared-process/histories-*.ts'), historiesTimeoutMs)],
    // The first 10 of each engine's 60 histories, and one of the two interruptions of each operation. The release tests run all.
    env: { RUNS_FACTOR: process.env['RUNS_FACTOR'] ?? String(10 / 60) },
    isBackground: true,
    needsOnlyNode: true,
  },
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
    name: 'unit',
    about: 'plans and parsers; the fixtures of earlier releases, and the manual of the last one',
    commands: [nodeTest(3, [...groups.map((group) => `test/shared-process/${group}.ts`), ...isolatedTests])],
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
    about: "the README's commands",
    commands: [nodeTest(1, ['test/e2e/example.test.ts'])],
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
  'Left to npm run test:release and npm run soak: see docs/development/testing.md.',
]);
