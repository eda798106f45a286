import { spawnSync } from 'node:child_process';
import { styleText } from 'node:util';
import { example as app } from '../libs/engines/app/example.ts';
import { servers as cassandra } from '../libs/engines/cassandra/servers.ts';
import { servers as etcd } from '../libs/engines/etcd/servers.ts';
import { servers as zookeeper } from '../libs/engines/zookeeper/servers.ts';
import { ensurePrograms } from '../services/cli/toolchain/ensure.ts';
import { programsNeeded, programVariables } from '../services/cli/toolchain/programs.ts';
import { isSandboxTested, noteSandboxTested } from './sandbox/tested.ts';

/**
 * `npm test`: everything, in the order in which a failure is cheapest to find. `npm test -- unit` (or checks,
 * servers, sandbox, pipeline, e2e, console, faults) runs one part.
 * Of the end-to-end tests it runs the short ones. `E2E=example,tls` names others, and `E2E=all` means all.
 */
const node = process.execPath;
const { E2E: files = 'example,life,plan' } = process.env;
const lives = files === 'all' ? {} : { LIFE: 'etcd,redis,nats,app' };
const parts: Record<string, [title: string, command: string[]][]> = {
  checks: [
    ['types', ['node_modules/.bin/tsc', '--noEmit']],
    ['types of the page', ['node_modules/.bin/tsc', '-p', 'services/console/page']],
    ['lint and format', ['node_modules/.bin/biome', 'check', '--error-on-warnings', '.']],
    ['rules of the project', [node, 'test/checks/run.ts']],
    ['generated files', [node, 'deploy/generate.ts', '--check']],
  ],
  unit: [
    [
      'unit tests',
      tests(
        2,
        'libs/**/*.test.ts',
        'services/**/*.test.ts',
        'test/checks/**/*.test.ts',
        'test/e2e/{rights,run}/*.test.ts',
        'test/faults/run/*.test.ts',
      ),
    ],
  ],
  servers: [
    ['servers of stores, which are installed once', [node, 'test/contract/store-programs.ts']],
    [
      'contract and integration tests',
      tests(4, 'test/contract/**/*.test.ts', 'test/integration/**/*.test.ts'),
    ],
  ],
  sandbox: [['tests of the sandbox', tests(2, 'test/sandbox/*.test.ts')]],
  // They wait more than they work.
  pipeline: [['the pipeline, with the smallest engine', tests(4, 'test/pipeline/*.test.ts')]],
  e2e: [['end-to-end tests', [node, 'test/e2e/main.ts', ...(files === 'all' ? [] : files.split(','))]]],
  console: [
    ['Chromium, which is installed once, and the page', [node, 'test/console/prepare.ts']],
    ['the console, in a browser', tests(2, 'test/console/*.test.ts')],
  ],
  faults: [
    ['faults, the quick part', [node, 'test/faults/main.ts', '--quick']],
    ['faults, bad input', tests(1, 'test/faults/input/*.test.ts')],
  ],
};

function tests(concurrency: number, ...globs: string[]): string[] {
  const limits = ['--import', './test/ends.ts', '--test-timeout=300000'];
  return [node, ...limits, '--test', `--test-concurrency=${concurrency}`, ...globs];
}

const asked = process.argv.slice(2);
const unknown = asked.filter((part) => !(part in parts));
if (unknown.length > 0) {
  console.error(`no such part: ${unknown.join(', ')}. There are ${Object.keys(parts).join(', ')}.`);
  process.exit(2);
}

const needed = programsNeeded({ kube: false, nats: false, redis: false });
// The tests bring their own Kubernetes; "npm run e2e" is for any other.
const { KUBECONFIG, ...ownEnvironment } = process.env;
const environment = {
  ...lives,
  ...ownEnvironment,
  ...programVariables(
    await ensurePrograms(needed, console.log, { servers: [etcd, zookeeper, cassandra, app.servers] }),
  ),
};
const startedMs = performance.now();
const secondsSince = (beganMs: number) => ((performance.now() - beganMs) / 1000).toFixed(0);
const took: string[] = [];
for (const part of asked.length > 0 ? asked : Object.keys(parts)) {
  if (part === 'sandbox' && asked.length === 0 && isSandboxTested()) {
    took.push('tests of the sandbox: not run, since it is as it was when they last passed');
    continue;
  }
  for (const [title, [command = '', ...args]] of parts[part] ?? []) {
    console.log(styleText('bold', `\n── ${title}`));
    const beganMs = performance.now();
    const { status } = spawnSync(command, args, { stdio: 'inherit', env: environment });
    took.push(`${title}: ${secondsSince(beganMs)} s`);
    if (status === 0) continue;
    console.error(styleText('red', `${title} failed after ${secondsSince(beganMs)} s`));
    process.exit(1);
  }
  if (part === 'sandbox') noteSandboxTested();
}
console.log(`\n${took.join('\n')}`);
console.log(styleText('green', `All is well after ${secondsSince(startedMs)} s.`));
