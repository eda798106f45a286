import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileCache, isPackage } from '../../../libs/service/cache.ts';
import { allocatorSettings, nodeOptionsOf } from '../../../libs/service/runtime.ts';
import { describeRun, runFolder, takeFolder } from '../run-folder.ts';
import { type Images, ownImage } from '../toolchain/images.ts';
import { type ProgramPaths, programVariables } from '../toolchain/programs.ts';
import { type ManagedProcess, manageProcess, type ProcessDefinition, type ProcessReport } from './managed.ts';
import { assertNatsHasSpace } from './nats-space.ts';
import { sandbox } from './sandbox.ts';
import { freePort, natsServer, redisServer, writeLogin } from './servers.ts';

export type ServiceName = 'watcher' | 'worker' | 'observer' | 'operator';

export interface StackOptions {
  /** Locked for this run, and cleared of the previous one. */
  dir: string;
  programs: ProgramPaths;
  /** How many workers; 2 by default. */
  workers?: number;
  /** Defaults to watcher, worker and observer, as separate processes. */
  services?: readonly ServiceName[];
  /**
   * Defaults to this process's environment. If it sets KUBECONFIG, NATS_URL or REDIS_URL, that server is not started.
   */
  environment?: Record<string, string | undefined>;
  /** Defaults to free ports. */
  ports?: { nats?: number; redis?: number; kube?: number };
  /** The sandbox's images, in addition to the machine's programs. */
  images?: Images;
  /** Called for every unexpected exit. */
  report?: ProcessReport;
  /** When aborted during the start, everything is stopped and the start fails with the signal's reason. */
  signal?: AbortSignal;
}

/** A complete Quorate on this machine. */
export interface Stack {
  kubeconfigPath: string;
  /** These two hold the passwords of the servers that were started here. */
  natsUrl: string;
  redisUrl: string;
  dir: string;
  /** In the order of their start: nats-server, redis-server, sandbox, then the services: watcher, worker-1, …, observer. */
  processes: readonly ManagedProcess[];
  /** Throws if there is no such process. */
  process(name: string): ManagedProcess;
  /** Starts workers, or stops the last ones gracefully. An operator counts as the first. */
  scaleWorkers(count: number): Promise<void>;
  /** Stops the services first, then their servers. */
  stop(): Promise<void>;
}

const repository = dirname(dirname(dirname(dirname(fileURLToPath(import.meta.url)))));
const main = isPackage ? 'main.js' : 'main.ts';

/** Which of Kubernetes, NATS and Redis the environment provides. */
export function givenFromOutside(environment: Record<string, string | undefined>, dir: string) {
  const kubeconfig = environment['KUBECONFIG'];
  // Users export the KUBECONFIG of the previous run, whose sandbox is gone.
  const isOurs = kubeconfig !== undefined && resolve(kubeconfig).startsWith(resolve(dir) + sep);
  return {
    kubeconfig: kubeconfig && !isOurs ? kubeconfig : undefined,
    natsUrl: environment['NATS_URL'] || undefined,
    redisUrl: environment['REDIS_URL'] || undefined,
  };
}

/**
 * Starts the servers and the sandbox in parallel, then the services. Resolves when every process runs. Throws
 * PROCESS_FAILED or ALREADY_RUNNING, and then leaves nothing behind.
 */
export async function startStack(options: StackOptions): Promise<Stack> {
  const { programs, ports = {}, report = () => {}, signal } = options;
  const environment = options.environment ?? process.env;
  const folder = runFolder(resolve(options.dir));
  const given = givenFromOutside(environment, folder.dir);
  const release = await takeFolder(folder);
  const base = {
    ...environment,
    ...programVariables(programs),
    KUBECONFIG: given.kubeconfig,
    NODE_COMPILE_CACHE: compileCache(),
  };
  const servers: ManagedProcess[] = [];
  const services: ManagedProcess[] = [];
  const logPath = (name: string) => join(folder.logs, `${name}.log`);

  async function startServer(
    define: (port: number) => ProcessDefinition,
    wantedPort: number | undefined,
  ): Promise<number> {
    for (let attempt = 1; ; attempt++) {
      const port = wantedPort ?? (await freePort());
      const server = manageProcess(define(port), report);
      servers.push(server);
      try {
        await server.start();
        return port;
      } catch (error) {
        servers.splice(servers.indexOf(server), 1);
        // Another process may have taken the port since it was checked.
        if (wantedPort !== undefined || attempt === 3 || signal?.aborted) throw error;
      }
    }
  }

  async function startNats(): Promise<string> {
    if (given.natsUrl !== undefined) return given.natsUrl;
    const place = {
      program: need(programs, 'natsServer'),
      dir: folder.nats,
      configPath: join(folder.logins, 'nats.conf'),
      logPath: logPath('nats-server'),
    };
    const login = await writeLogin('nats', place.configPath);
    const port = await startServer((port) => natsServer({ ...place, port, environment: base }), ports.nats);
    return `nats://${login}@127.0.0.1:${port}`;
  }

  async function startRedis(): Promise<string> {
    if (given.redisUrl !== undefined) return given.redisUrl;
    const place = {
      program: need(programs, 'redisServer'),
      dir: folder.redis,
      configPath: join(folder.logins, 'redis.conf'),
      logPath: logPath('redis-server'),
    };
    const login = await writeLogin('redis', place.configPath);
    const port = await startServer((port) => redisServer({ ...place, port, environment: base }), ports.redis);
    return `redis://${login}@127.0.0.1:${port}`;
  }

  async function startKube(): Promise<string> {
    if (given.kubeconfig !== undefined) return given.kubeconfig;
    let kubeconfigPath = '';
    const place = {
      main: join(repository, 'libs/sandbox', main),
      dir: folder.sandbox,
      logPath: logPath('sandbox'),
      environment: base,
      images: { ...ownImage(), ...options.images },
      onReady: (path: string) => {
        kubeconfigPath = resolve(path);
      },
    };
    await mkdir(folder.sandbox, { recursive: true });
    await startServer((port) => sandbox({ ...place, port }), ports.kube);
    return kubeconfigPath;
  }

  async function startAll(): Promise<Omit<Stack, 'stop'>> {
    if (given.natsUrl === undefined) await assertNatsHasSpace(folder.dir, environment);
    const [natsUrl, redisUrl, kubeconfigPath] = await Promise.all([startNats(), startRedis(), startKube()]);
    signal?.throwIfAborted();
    const reach = {
      NATS_URL: natsUrl,
      REDIS_URL: redisUrl,
      KUBECONFIG: kubeconfigPath,
      // The user's shell may have these for a database, and they would override the login in the URL.
      ...(given.natsUrl === undefined && { NATS_USER: undefined, NATS_TOKEN: undefined }),
      ...(given.redisUrl === undefined && { REDIS_USERNAME: undefined, REDIS_PASSWORD: undefined }),
    };
    // Shared, so that a secret has the same digest in every record of this run.
    const digestKey = environment['QUORATE_DIGEST_KEY'] || randomBytes(32).toString('hex');
    const manage = ({ name, service }: ServiceInstance): ManagedProcess => {
      const definition: ProcessDefinition = {
        name,
        command: [process.execPath, ...nodeOptionsOf(service), join(repository, 'services', service, main)],
        environment: {
          ...allocatorSettings,
          ...base,
          ...reach,
          QUORATE_DIGEST_KEY: digestKey,
          QUORATE_INSTANCE: name,
        },
        logPath: logPath(name),
        ipc: true,
      };
      return manageProcess(definition, report);
    };
    services.push(...serviceInstances(options.services, options.workers ?? 2).map(manage));
    await Promise.all(services.map((service) => service.start()));
    await describeRun(folder.dir, { kubeconfigPath, natsUrl });
    const processes = [...servers, ...services];
    async function scaleWorkers(count: number): Promise<void> {
      const present = services.filter(({ name }) => /^(operator|worker-)/.test(name));
      const added = serviceInstances(['worker'], count).slice(present.length).map(manage);
      for (const list of [services, processes]) list.push(...added);
      const removed = present.slice(count);
      await Promise.all([...added.map((each) => each.start()), ...removed.map((each) => each.stop())]);
      for (const list of [services, processes])
        for (const each of removed) list.splice(list.indexOf(each), 1);
    }
    const byName = (name: string) => {
      const found = processes.find((each) => each.name === name);
      if (found === undefined)
        throw new Error(`no process ${name}: ${processes.map((each) => each.name).join(', ')}`);
      return found;
    };
    return { kubeconfigPath, natsUrl, redisUrl, dir: folder.dir, processes, process: byName, scaleWorkers };
  }

  async function stop(): Promise<void> {
    // The services first, so that they log no connection errors.
    await Promise.all(services.map((service) => service.stop()));
    await Promise.all(servers.map((server) => server.stop()));
    await release();
  }

  const aborted = new Promise<never>((_resolve, reject) => {
    if (signal?.aborted) reject(signal.reason);
    signal?.addEventListener('abort', () => reject(signal.reason));
  });
  aborted.catch(() => {
    // Only the race below handles it. The caller handles a later stop.
  });
  try {
    return { ...(await Promise.race([startAll(), aborted])), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

interface ServiceInstance {
  name: string;
  service: ServiceName;
}

function serviceInstances(
  wanted: readonly ServiceName[] = ['watcher', 'worker', 'observer'],
  workers: number,
): ServiceInstance[] {
  return wanted.flatMap((service): ServiceInstance[] => {
    if (service !== 'worker') return [{ name: service, service }];
    return Array.from({ length: workers }, (_, index) => ({ name: `worker-${index + 1}`, service }));
  });
}

function need(programs: ProgramPaths, name: keyof ProgramPaths): string {
  const path = programs[name];
  if (path === undefined) throw new Error(`the path of ${name} is not given`);
  return path;
}
