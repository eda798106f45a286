/** What test files run on: a Kubernetes and a Quorate that looks after all of it. */
export type Bench = SandboxBench | RealBench;

export interface SandboxBench {
  kubernetes: 'sandbox';
  kubeconfig: string;
  /** Quorate runs as processes of this machine. */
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
  /** Another version's image of Quorate, to upgrade to. */
  nextImage: string | undefined;
  /** The commit of the earlier release that is installed in place of this version. */
  fromRelease?: string | undefined;
}

const benchVariable = 'QUORATE_E2E_BENCH';

/** What `npm run e2e` has started for all test files. A file that is run without it starts its own. */
export function readBench(): Bench | undefined {
  const text = process.env[benchVariable];
  return text === undefined ? undefined : (JSON.parse(text) as Bench);
}

export function writeBench(bench: Bench): void {
  process.env[benchVariable] = JSON.stringify(bench);
}

/** That of a stage of a test that only a real Kubernetes can judge. */
export function realBenchOf({ bench }: { bench: Bench }): RealBench {
  if (bench.kubernetes === 'sandbox')
    throw new Error('this needs a real Kubernetes: see npm run e2e -- --help');
  return bench;
}

/** Set by `npm run e2e`: names one run of all test files, so that it takes away what it made and nothing else. */
export const runVariable = 'QUORATE_E2E_RUN';

/** The labels of every namespace that tests make. */
export const testNamespaceLabels = (environment: Record<string, string | undefined> = process.env) => ({
  'quorate.io/e2e': environment[runVariable] ?? 'one-file',
});
