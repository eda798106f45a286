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
import type { Part } from './processes/members.ts';

/** A whole Quorate with the smallest engine, each part a process of its own, and members that somebody plays. */
export interface Stand {
  kube: Kube;
  /** Replaces the rules by which the API misbehaves (libs/sandbox/faults.ts). */
  setApiFaults(rules: object[]): Promise<void>;
  /** What the API tells of itself, e.g. how many requests it got. */
  apiMetrics(): Promise<string>;
  tasks: Tasks;
  natsUrl: string;
  redisUrl: string;
  kubeconfigPath: string;
  /** Where the members answer: `<membersUrl>/<name>`. */
  membersUrl: string;
  /** Gives the member of that name another part; at first it says at once that it is well. */
  tellMember(name: string, part: Part): Promise<void>;
  /** How often each member was asked so far, by name. */
  askedCounts(): Promise<Record<string, number>>;
  /** Ends the workers that run, in order, and starts so many new ones; resolves when they are ready. */
  startWorkers(count: number, settingsOf?: (name: string) => Record<string, string>): Promise<void>;
  workers(): readonly Service[];
  /** How many passes the workers have run since they started. */
  passCount(): Promise<number>;
  /** Everything that runs, in the order of its start. */
  processes(): readonly ManagedProcess[];
  /** Asks a service on its own port; 0 where nobody answers. */
  statusAt(name: string, path: '/livez' | '/readyz' | '/metrics'): Promise<number>;
  /** The process of that name, such as `nats-server`, `redis-server`, `sandbox`, `watcher` or `worker-1`. */
  process(name: string): ManagedProcess;
  /** Ends a process as a crash does, and keeps it down. */
  crash(name: string): Promise<void>;
  /** What the servers and the logs have is in here, as `runFolder` says. */
  dir: string;
  stop(): Promise<void>;
}

export type Service = ManagedProcess & { httpPort: number };

const here = fileURLToPath(new URL('.', import.meta.url));
const startLimitMs = 120_000;

/** Node as it is in a pod of 512 MiB, as the chart makes them; on a large machine it takes far more. */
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
  /** What all services are told alike. */
  settings?: Record<string, string>;
  /** Told in one line of every process that ended by itself. */
  report?: ProcessReport;
}): Promise<Stand> {
  const { report = console.error, settings: common } = options;
  const { KUBECONFIG: _kubeconfig, NATS_URL: _nats, REDIS_URL: _redis, ...environment } = process.env;
  const stack = await startStack({ ...options, report, environment, services: [] });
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
    // What Quorate can do is measured here, and not what it keeps to out of consideration for others.
    QUORATE_KUBE_REQUESTS_PER_SECOND: '100000',
    QUORATE_KUBE_BURST: '100000',
    // What is counted here is what clusters cost. A sample lists everything, however many there are.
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
    // A full machine may keep Redis from answering for seconds.
    answerTimeoutMs: 30_000,
  });
  const membersUrl = `http://127.0.0.1:${members.httpPort}`;

  const processes = () => [...stack.processes, members, ...services, ...workers];
  const processOf = (name: string) => {
    const found = processes().find((each) => each.name === name);
    if (found === undefined) throw new Error(`there is no process ${name}`);
    return found;
  };
  const stopWorkers = () => Promise.all(workers.map((worker) => worker.stop()));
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
      await stopWorkers();
      const names = Array.from({ length: count }, (_, index) => `${working}-${index + 1}`);
      workers = await Promise.all(names.map((name) => start(name, `${working}.ts`, settingsOf?.(name))));
    },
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
      await stopWorkers();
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
