import { randomBytes } from 'node:crypto';
import { globSync } from 'node:fs';
import { styleText } from 'node:util';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded, programVariables } from '../../services/cli/toolchain/programs.ts';
import { installFromDebian } from '../support/install.ts';
import { runProgram } from '../support/program.ts';
import { runVariable, writeBench } from './bench/bench.ts';
import { createHelm, releaseName } from './bench/helm.ts';
import { createKubectl, type Kubectl } from './bench/kubectl.ts';
import { assertPodsReachable } from './bench/reachable.ts';
import { startSandbox } from './bench/sandbox.ts';
import { comparePermissions } from './rbac/compare.ts';
import { dormantPermissions } from './rbac/dormant.ts';
import { readAuditLog, readPermissions } from './rbac/read.ts';
import { type FileResult, nameOf, runFiles } from './run/files.ts';
import { chartArguments, cleanUp, install, operatorNamespace, presentKinds } from './run/install.ts';
import { type Options, readOptions, usage } from './run/options.ts';
import { sandboxOnly } from './run/sandbox-only.ts';
import { summaryOf } from './run/summary.ts';

/** `npm run e2e`: the end-to-end tests, in the sandbox or on any Kubernetes. `usage` explains the options. */

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());

/** Whether cleanup failed. */
let leftBehind = false;

const title = (text: string) => console.log(styleText('bold', `\n── ${text}`));

/** The duration of each part, in order. */
const took: string[] = [];

async function timed<Result>(part: string, work: () => Promise<Result>): Promise<Result> {
  const startedMs = performance.now();
  try {
    return await work();
  } finally {
    took.push(`${part} ${((performance.now() - startedMs) / 1000).toFixed(0)} s`);
  }
}

const adoptions = globSync('test/e2e/real/adopt-*.test.ts').map(nameOf);

/** Most of the time a file waits; a real Kubernetes has more to do for each pod. */
const filesAtOnce = { sandbox: 3, real: 2 };

/**
 * These run one by one after all others. They remove a node or replace Quorate, or they saturate two cores: the
 * smoke test, the interrupted restores and the five-member ring.
 */
const alone: Record<'sandbox' | 'real', string[]> = {
  sandbox: ['cassandra', 'mishaps'],
  real: [
    ...adoptions,
    'smoke',
    'interrupted',
    'mishaps',
    'installed',
    'node',
    'operator-upgrade',
    'release-upgrade',
    'mysql-source-standby',
    'postgres-forced',
    'cutover-pause',
    'under-load',
    'mongodb-physical',
    'monitoring',
    'production',
    'cert-manager',
  ],
};

/**
 * These run one by one after the RBAC check. They delete service accounts (the console's, or by changing the size), so
 * terminating pods get Forbidden errors.
 */
const last = ['console', 'sizes'];

/** In parallel, these starve their members on two cores. */
const heavy = ['smoke', 'pages', 'storage', 'kafka', 'cassandra', 'mongodb-physical'];

const isLong = (file: string): boolean => nameOf(file) === 'pages';

/** They need images, an installation or a quiet machine of their own. */
const namedOnly = [
  ...adoptions,
  'cert-manager',
  'postgres-convert',
  'standby-elsewhere',
  'mysql-source-standby',
  'release-upgrade',
  'postgres-forced',
  'cutover-pause',
  'under-load',
  'idle',
  'monitoring',
  'production',
];

async function runWanted(
  files: string[],
  { only, except }: Options,
  kubernetes: 'sandbox' | 'real',
): Promise<FileResult[]> {
  const unknown = [...only, ...except].filter((name) => !files.some((file) => nameOf(file) === name));
  if (unknown.length > 0) throw new Error(`no such test file: ${unknown.join(', ')}`);
  const isAsked = (name: string) =>
    only.length === 0
      ? kubernetes === 'sandbox' || ![...sandboxOnly, ...namedOnly].includes(name)
      : only.includes(name);
  // What takes longest begins first, so that nothing is left to run alone at the end.
  const wanted = files
    .filter((file) => isAsked(nameOf(file)) && ![...last, ...except].includes(nameOf(file)))
    .sort();
  wanted.sort((a, b) => Number(isLong(b)) - Number(isLong(a)));
  const isAlone = (file: string) => [...alone[kubernetes], ...heavy].includes(nameOf(file));
  const together = wanted.filter((file) => !isAlone(file));
  return timed('tests', async () => [
    ...(await runFiles(together, filesAtOnce[kubernetes], title, stop.signal)),
    ...(await runFiles(wanted.filter(isAlone), 1, title, stop.signal)),
  ]);
}

async function runInSandbox(options: Options): Promise<FileResult[]> {
  const sandbox = await timed('start', startSandbox);
  try {
    writeBench(sandbox.bench);
    return await runWanted(globSync('test/e2e/*.test.ts'), options, 'sandbox');
  } finally {
    await timed('stop', sandbox.stop);
  }
}

/** Compares the services' RBAC permissions with their requests. `isWhole`: every test file has run. */
async function checkPermissions(kubectl: Kubectl, auditLog: string, isWhole: boolean): Promise<FileResult> {
  title('rights');
  const startedMs = performance.now();
  const [granted, requests] = await Promise.all([
    readPermissions(kubectl, operatorNamespace),
    readAuditLog(auditLog, operatorNamespace),
  ]);
  const failed = comparePermissions(granted, requests, dormantPermissions, isWhole);
  for (const finding of failed) console.log(styleText('red', `✖ a right ${finding}`));
  const passed = granted.length - failed.length;
  console.log(`${granted.length} rights, ${requests.length} requests`);
  return { name: 'rights', passed, failed, skipped: [], durationMs: performance.now() - startedMs };
}

async function runOnReal(options: Options, kubeconfig: string): Promise<FileResult[]> {
  const { image, nextImage, fromRelease, auditLog, only } = options;
  const kubectl = createKubectl(process.env['KUBECTL'] ?? 'kubectl', kubeconfig);
  const helm = createHelm(process.env['HELM'] ?? 'helm', kubeconfig);
  process.env[runVariable] = randomBytes(4).toString('hex');
  const kept = await presentKinds(kubectl);
  try {
    title(`Installing ${image} with the chart`);
    await timed('install', async () => {
      await assertPodsReachable(kubectl);
      await install(kubectl, helm, chartArguments(options), options.hasChartDefaults && !fromRelease);
    });
    console.log(await helm('status', releaseName, '--namespace', operatorNamespace));
    writeBench({ kubernetes: 'real', kubeconfig, operatorNamespace, image, nextImage, fromRelease });
    const files = globSync(['test/e2e/*.test.ts', 'test/e2e/real/*.test.ts']);
    const results = await runWanted(files, options, 'real');
    if (auditLog !== undefined) results.push(await checkPermissions(kubectl, auditLog, only.length === 0));
    for (const name of last.filter((each) => only.length === 0 || only.includes(each))) {
      const file = files.filter((each) => nameOf(each) === name);
      results.push(...(await timed(name, () => runFiles(file, 1, title, stop.signal))));
    }
    return results;
  } finally {
    title('Cleaning up');
    await timed('uninstall', () => cleanUp(kubectl, helm, kept)).catch((error: unknown) => {
      // Log and remember this error without masking an earlier one.
      console.error(styleText('red', messageOf(error)));
      leftBehind = true;
    });
  }
}

async function main(options: Options): Promise<boolean> {
  const { kubeconfig, image } = options;
  console.log(kubeconfig ? `${kubeconfig}, with ${image}` : 'The sandbox, with Quorate on this machine');
  const isReal = kubeconfig !== undefined;
  const needed = programsNeeded({ kube: isReal, nats: isReal, redis: isReal });
  const programs = await ensurePrograms(isReal ? [...needed, 'helm'] : needed, console.log);
  // The clients resolve names by files of their own.
  await installFromDebian('bwrap', 'bubblewrap');
  Object.assign(process.env, programVariables(programs));

  const results = await (isReal ? runOnReal(options, kubeconfig) : runInSandbox(options));
  title(`End-to-end tests: ${took.join(', ')}`);
  for (const line of summaryOf(results)) console.log(line);
  return !stop.signal.aborted && !leftBehind && results.every(({ failed }) => failed.length === 0);
}

await runProgram(usage, () => readOptions(process.argv.slice(2), process.env), main);
