import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectKube } from '../../libs/kube/client.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { connectTasks, type Tasks } from '../../libs/queue/tasks.ts';
import { compileCache } from '../../libs/service/cache.ts';
import { createLog } from '../../libs/service/log.ts';
import { allocatorSettings, nodeOptionsOf } from '../../libs/service/runtime.ts';
import {
  type ManagedProcess,
  manageProcess,
  type ProcessReport,
} from '../../services/cli/processes/managed.ts';
import { freePort } from '../../services/cli/processes/servers.ts';
import { startStack } from '../../services/cli/processes/stack.ts';
import { runFolder } from '../../services/cli/run-folder.ts';
import type { ProgramPaths } from '../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { bound } from '../support/child.ts';
import { readMetrics, sumOf } from '../support/metrics.ts';
import { until } from '../support/wait.ts';
import type { MemberBehaviour } from './processes/members.ts';

/** A full Quorate with the minimal engine and fake members, each component in its own process. */
export interface Stand {
  kube: Kube;
  /** Replaces the API fault rules (libs/sandbox/faults.ts). */
  setApiFaults(rules: object[]): Promise<void>;
  /** The API's own metrics, e.g. request counts. */
  apiMetrics(): Promise<string>;
  tasks: Tasks;
  natsUrl: string;
  redisUrl: string;
  kubeconfigPath: string;
  /** Where the members answer: `<membersUrl>/<name>`. */
  membersUrl: string;
  /** Changes a member's behaviour. By default it responds at once that it is healthy. */
  tellMember(name: string, part: MemberBehaviour): Promise<void>;
  /** How often each member was asked so far, by name. */
  askedCounts(): Promise<Record<string, number>>;
  /** Stops the workers gracefully and starts this many new ones; resolves when they are ready. */
  startWorkers(count: number, settingsOf?: (name: string) => Record<string, string>): Promise<void>;
  /** Starts more workers, or stops the last ones gracefully. The others keep running. */
  scaleWorkers(count: number): Promise<void>;
  workers(): readonly Service[];
  /** The number of reconciles since the workers started. */
  passCount(): Promise<number>;
  /** Everything that runs, in the order of its start. */
  processes(): readonly ManagedProcess[];
  /** The HTTP status from a service's port; 0 if it does not respond. */
  statusAt(name: string, path: '/livez' | '/readyz' | '/metrics'): Promise<number>;
  /** The process of that name, such as `nats-server`, `redis-server`, `sandbox`, `watcher` or `worker-1`. */
  process(name: string): ManagedProcess;
  /** Ends a process as a crash does, and keeps it down. */
  crash(name: string): Promise<void>;
  /** Server data and logs, laid out by `runFolder`. */
  dir: string;
  stop(): Promise<void>;
}

export type Service = ManagedProcess & { httpPort: number };

const here = fileURLToPath(new URL('.', import.meta.url));
const startLimitMs = 120_000;

/** Node options as in the chart's 512 MiB pods. On a large machine Node would use far more memory. */
export const optionsOfPod = (service: string): string =>
  ['--max-old-space-size=256', ...nodeOptionsOf(service)].join(' ');

/** What runs beside the workers. In the size `small` that is nothing: its worker is the operator. */
const besideWorkers = {
  single: ['watcher', 'observer'],
  small: [],
  replicated: ['watcher-1', 'watcher-2', 'observer-1', 'observer-2'],
};

export async function startStand(options: {
  dir: string;
  programs: ProgramPaths;
  /** As the chart has it; by default one watcher and one observer. */
  size?: 'small' | 'replicated';
  /** In place of the sandbox. */
  kubeconfigPath?: string;
  /** Settings for all services. */
  settings?: Record<string, string>;
  /** Gets one line for each process that exits unexpectedly. */
  report?: ProcessReport;
}): Promise<Stand> {
  const { report = console.error, settings: common } = options;
  const { KUBECONFIG: _kubeconfig, NATS_URL: _nats, REDIS_URL: _redis, ...environment } = process.env;
  const given = { ...environment, KUBECONFIG: options.kubeconfigPath };
  const stack = await startStack({ ...options, report, environment: given, services: [] });
  const { kubeconfigPath, natsUrl, redisUrl } = stack;
  const { logs } = runFolder(stack.dir);
  const working = options.size === 'small' ? 'operator' : 'worker';
  const base = {
    ...allocatorSettings,
    ...environment,
    KUBECONFIG: kubeconfigPath,
    NATS_URL: natsUrl,
    REDIS_URL: redisUrl,
    QUORATE_DIGEST_KEY: randomBytes(32).toString('hex'),
    // Measure capacity, not the rate limit.
    QUORATE_KUBE_REQUESTS_PER_SECOND: '100000',
    QUORATE_KUBE_BURST: '100000',
    // Only per-cluster costs are counted here. A usage sample lists everything, regardless of the cluster count.
    QUORATE_USAGE_MS: '0',
    ...common,
    NODE_COMPILE_CACHE: compileCache(),
    NODE_OPTIONS: [environment['NODE_OPTIONS'], optionsOfPod(working)].filter(Boolean).join(' '),
  };

  async function start(name: string, main: string, settings: Record<string, string> = {}): Promise<Service> {
    const httpPort = await freePort();
    const [program = process.execPath, ...parameters] = [...bound, process.execPath];
    const own = { PORT: String(httpPort), QUORATE_HTTP_PORT: String(httpPort), QUORATE_INSTANCE: name };
    const service = manageProcess(
      {
        name,
        command: [program, ...parameters, join(here, 'processes', main)],
        environment: { ...base, ...own, ...settings },
        logPath: join(logs, `${name}.log`),
        ipc: true,
      },
      report,
    );
    await service.start();
    const started = Object.assign(service, { httpPort });
    await until(`${name} is ready`, async () => (await statusAt(started, '/readyz')) === 200, startLimitMs);
    return started;
  }

  const [members, ...services] = await Promise.all([
    start('members', 'members.ts'),
    ...besideWorkers[options.size ?? 'single'].map((name) => start(name, `${name.replace(/-\d+$/, '')}.ts`)),
  ]);
  let workers: Service[] = [];
  const kube = connectKube({ id: 'local', kubeconfigPath });
  const kubectl = createKubectl(options.programs.kubectl ?? 'kubectl', kubeconfigPath);
  const tasks = connectTasks({
    url: redisUrl,
    kube: kube.id,
    log: createLog('bench'),
    // On an overloaded machine Redis may not respond for seconds.
    answerTimeoutMs: 30_000,
  });
  const membersUrl = `http://127.0.0.1:${members.httpPort}`;

  const processes = () => [...stack.processes, members, ...services, ...workers];
  const processOf = (name: string) => {
    const found = processes().find((each) => each.name === name);
    if (found === undefined) throw new Error(`there is no process ${name}`);
    return found;
  };
  async function scaleWorkers(count: number, settingsOf?: (name: string) => Record<string, string>) {
    await Promise.all(workers.slice(count).map((worker) => worker.stop()));
    const kept = workers.slice(0, count);
    const names = Array.from({ length: count }, (_, index) => `${working}-${index + 1}`).slice(kept.length);
    const added = await Promise.all(names.map((name) => start(name, `${working}.ts`, settingsOf?.(name))));
    workers = [...kept, ...added];
  }
  return {
    kube,
    tasks,
    natsUrl,
    redisUrl,
    kubeconfigPath,
    membersUrl,
    async setApiFaults(rules) {
      await kubectl.feed('replace', rules, '--raw', '/sandbox/faults');
    },
    apiMetrics: () => kubectl.run('get', '--raw', '/metrics'),
    async tellMember(name, part) {
      await fetch(`${membersUrl}/${name}`, { method: 'PUT', body: JSON.stringify(part) });
    },
    async askedCounts() {
      return (await (await fetch(membersUrl)).json()) as Record<string, number>;
    },
    async startWorkers(count, settingsOf) {
      await scaleWorkers(0);
      await scaleWorkers(count, settingsOf);
    },
    scaleWorkers,
    workers: () => workers,
    async passCount() {
      const texts = await Promise.all(workers.map(readMetrics));
      return texts.reduce((sum, text) => sum + sumOf(text, 'quorate_pass_duration_seconds_count'), 0);
    },
    processes,
    async statusAt(name, path) {
      const service = [...services, ...workers].find((each) => each.name === name);
      return service === undefined ? 0 : statusAt(service, path);
    },
    process: processOf,
    async crash(name) {
      processOf(name).kill('SIGKILL');
      await processOf(name).stop();
    },
    dir: stack.dir,
    async stop() {
      await scaleWorkers(0);
      await Promise.all([...services, members].map((service) => service.stop()));
      await Promise.all([tasks.close(), kube.close()]);
      await stack.stop();
    },
  };
}

const statusAt = ({ httpPort }: Service, path: string): Promise<number> =>
  fetch(`http://127.0.0.1:${httpPort}${path}`).then(
    ({ status }) => status,
    () => 0,
  );
