import type { PullSecret } from '../../kubernetes/registry.ts';

/** The test environment: a Kubernetes cluster and a Quorate that manages all its namespaces. */
export type Bench = SandboxBench | RealBench;

export interface SandboxBench {
  kubernetes: 'sandbox';
  kubeconfig: string;
  /** Quorate runs as local processes. */
  natsUrl: string;
  redisUrl: string;
  processes: { name: string; logPath: string }[];
}

export interface RealBench {
  kubernetes: 'real';
  kubeconfig: string;
  /** Where the chart has installed Quorate. */
  operatorNamespace: string;
  image: string;
  /** Each namespace needs it to pull that image. */
  pullSecret?: PullSecret;
  /** Another version's image of Quorate, to upgrade to. */
  nextImage: string | undefined;
  /** Set if Quorate does not use its own NATS. */
  natsUrl?: string | undefined;
  /** The commit of the earlier release that is installed in place of this version. */
  fromRelease?: string | undefined;
}

const benchVariable = 'QUORATE_E2E_BENCH';

/** The shared environment that `npm run e2e` started. A file that is run directly starts its own. */
export function readBench(): Bench | undefined {
  const text = process.env[benchVariable];
  return text === undefined ? undefined : (JSON.parse(text) as Bench);
}

export function writeBench(bench: Bench): void {
  process.env[benchVariable] = JSON.stringify(bench);
}

/** For tests that need a real Kubernetes. */
export function realBenchOf({ bench }: { bench: Bench }): RealBench {
  if (bench.kubernetes === 'sandbox')
    throw new Error('this needs a real Kubernetes: see npm run e2e -- --help');
  return bench;
}

/** The run id, set by `npm run e2e` so that it cleans up only what it created. */
export const runVariable = 'QUORATE_E2E_RUN';

export const testNamespaceLabels = (environment: Record<string, string | undefined> = process.env) => ({
  'quorate.io/e2e': environment[runVariable] ?? 'one-file',
});
