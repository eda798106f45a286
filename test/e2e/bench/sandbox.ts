import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { servers as cassandra } from '../../../libs/engines/cassandra/local-programs.ts';
import { servers as etcd } from '../../../libs/engines/etcd/local-programs.ts';
import { servers as kafka } from '../../../libs/engines/kafka/local-programs.ts';
import { servers as mongodb } from '../../../libs/engines/mongodb/local-programs.ts';
import { servers as mysql } from '../../../libs/engines/mysql/local-programs.ts';
import { servers as nats } from '../../../libs/engines/nats/local-programs.ts';
import { servers as postgres } from '../../../libs/engines/postgres/local-programs.ts';
import { servers as redis } from '../../../libs/engines/redis/local-programs.ts';
import { versions } from '../../../libs/engines/versions.ts';
import { servers as zookeeper } from '../../../libs/engines/zookeeper/local-programs.ts';
import { minorOf } from '../../../libs/members/spec/versions.ts';
import type { Servers } from '../../../libs/reconciler/local-programs.ts';
import { type Stack, startStack } from '../../../services/cli/processes/stack.ts';
import { findPrograms } from '../../../services/cli/toolchain/find.ts';
import { everyImage, type Images } from '../../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../../services/cli/toolchain/programs.ts';
import type { SandboxBench } from './bench.ts';

export interface Sandbox {
  bench: SandboxBench;
  /** Stops everything and removes its files. */
  stop(): Promise<void>;
}

export const allServers = [etcd, redis, postgres, mysql, mongodb, zookeeper, kafka, cassandra, nats];

/** Starts a local sandbox and Quorate. Each database is available in two versions, for upgrade tests. */
export async function startSandbox(servers: Servers[] = allServers): Promise<Sandbox> {
  const { paths, missing } = await findPrograms(programsNeeded({ kube: false, nats: false, redis: false }));
  if (missing.length > 0)
    throw new Error(`missing programs: ${missing.join(', ')}; "npm test" installs them`);
  const dir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
  const removeDir = () => rm(dir, { recursive: true, force: true });
  const { KUBECONFIG, NATS_URL, REDIS_URL, ...environment } = process.env;
  try {
    const stack = await startStack({
      dir: join(dir, 'run'),
      programs: paths,
      // Enables the metrics ports, which are searched for leaked secrets.
      environment: { ...environment, QUORATE_HTTP_PORT: '0' },
      images: withDefaults(await everyImage(servers)),
    });
    return {
      bench: benchOf(stack),
      async stop() {
        await stack.stop();
        await removeDir();
      },
    };
  } catch (error) {
    await removeDir();
    throw error;
  }
}

/** If no package has a database's default version, its tag maps to the newest of its series, or else to the newest of all. */
function withDefaults(images: Images): Images {
  const aliases = (['etcd', 'redis', 'nats', 'mysql', 'mongodb'] as const).flatMap((engine) => {
    const [name, tag] = [engine.replace('mongodb', 'mongo'), versions[engine].default];
    const newestOf = (start: string) => Object.entries(images).findLast(([each]) => each.startsWith(start));
    const newest = newestOf(`${name}:${minorOf(tag)}.`) ?? newestOf(`${name}:`);
    return newest ? [[`${name}:${tag}`, newest[1]]] : [];
  });
  return { ...Object.fromEntries(aliases), ...images };
}

/** Connection details of a local Quorate, for other local processes. */
export const benchOf = ({ kubeconfigPath, natsUrl, redisUrl, processes }: Stack): SandboxBench => ({
  kubernetes: 'sandbox',
  kubeconfig: kubeconfigPath,
  natsUrl,
  redisUrl,
  processes: processes.map(({ name, logPath }) => ({ name, logPath })),
});
