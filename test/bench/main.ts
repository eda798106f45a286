import { spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { cpus, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { servers } from '../../libs/engines/etcd/local-programs.ts';
import { connectKube } from '../../libs/kube/client.ts';
import { startStack } from '../../services/cli/processes/stack.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { installedImages } from '../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { measureAge } from './age/age.ts';
import { measureFullStreams } from './age/streams.ts';
import { measureBackup } from './backup/backup.ts';
import { measureDistance } from './backup/distance.ts';
import { countRoundTrips } from './backup/round-trips.ts';
import { compareWithBaseline } from './compare.ts';
import { measureCrowd } from './crowd/crowd.ts';
import { measureHeap } from './heap.ts';
import { measureIncidents } from './incidents.ts';
import { measureLoad } from './load/load.ts';
import { withNamespace } from './namespace.ts';
import { measureIdleUsage } from './price/price.ts';
import { measureProtections } from './protections.ts';
import { measureSandbox } from './sandbox.ts';
import { measureScale } from './scale/scale.ts';
import { measureWorkers } from './workers/workers.ts';

/**
 * `npm run bench`: latency and resource usage on this machine. Runs in the sandbox, or with KUBECONFIG on a real
 * Kubernetes against a plain etcd baseline. Set QUORATE_IN=cluster if Quorate is installed there; otherwise it starts
 * locally.
 *
 * `npm run bench -- load` measures 100, 1,000 and 10,000 clusters with 1, 2, 4 and 8 workers, always in the sandbox, in
 * about 35 minutes. CLUSTERS=1000 WORKERS=1,8 measures only those.
 *
 * `npm run bench -- workers` writes the tables and the chart of docs/operations/scale-workers.md. It needs root, to limit each
 * worker's CPU.
 *
 * `npm run bench -- price` measures idle usage for an hour, in both sizes with 1, 10 and 1,000 clusters in parallel,
 * and then the cost of an event. IDLE_SECONDS=60 CLUSTERS=10 SIZES=small measures less.
 *
 * `npm run bench -- failover` writes the table of docs/operations/client-failover.md. LIFE, FAULTS and the pattern ROWS choose its rows.
 * FAULTS=none prints only what the node agent costs, and FAULTS=own-node measures only the loss of Quorate's own node.
 *
 * `npm run bench -- idle` prints the CPU of idle members on the four nodes of test/kubernetes. LIFE names the engines.
 *
 * `npm run bench -- scale` measures each dimension at a usual size and at ten times that. ONLY=kafka chooses some by name.
 *
 * `npm run bench -- crowd` measures PostgreSQL's failover beside other clusters.
 *
 * `npm run bench -- age` shows what the operator still holds after MINUTES=120 of creating, breaking and deleting clusters.
 * `npm run bench -- streams` shows its memory and that of NATS with full streams.
 *
 * `npm run bench -- protections` measures what TLS and synced writes cost. LIFE names the engines.
 *
 * `npm run bench -- heap` summarizes the heap of an idle worker.
 *
 * `npm run bench -- incidents` times `quorate incidents` for a day of records.
 *
 * `npm run bench -- backup` measures backup and restore beside the databases' own tools, at 1 and 10 GiB. GIB=1
 * LIFE=postgres ROUNDS=3 measures less. STORE=s3 and ENCRYPTED=yes choose another destination than a plain PVC.
 *
 * `npm run bench -- snapshots` times PostgreSQL's backup and restore on the four nodes, as snapshots and streamed, at GIB=1,5.
 *
 * `npm run bench -- distance` compares backup and restore with and without 50 ms to the store. GIB and LIFE apply.
 * `npm run bench -- round-trips` counts their sequential round trips.
 */
const rounds = Number(process.env['ROUNDS'] ?? 5);
const { KUBECONFIG, NATS_URL, REDIS_URL, ...environment } = process.env;
const log = (line: string) => console.log(line);
const stop: (() => Promise<void>)[] = [];
try {
  log(`${cpus().length} cores, ${(totalmem() / 2 ** 30).toFixed(0)} GiB, Node ${process.version}`);
  if (process.argv[2] === 'load') await load();
  else if (process.argv[2] === 'price') await price();
  else if (process.argv[2] === 'workers') await measureWorkers(await ownServers(), log);
  else if (process.argv[2] === 'heap') await measureHeap(await ownServers(), log);
  else if (process.argv[2] === 'backup') await measureBackup(rounds, log);
  else if (process.argv[2] === 'scale') await measureScale(log);
  else if (process.argv[2] === 'crowd') await measureCrowd(rounds, log);
  else if (process.argv[2] === 'incidents') await measureIncidents(log);
  else if (process.argv[2] === 'protections') await measureProtections(log);
  else if (process.argv[2] === 'age') await measureAge(log);
  else if (process.argv[2] === 'streams') await measureFullStreams(log);
  else if (process.argv[2] === 'distance') await measureDistance(log);
  else if (process.argv[2] === 'round-trips') await countRoundTrips(log);
  else if (process.argv[2] === 'failover') onFourNodes(['--failover']);
  else if (process.argv[2] === 'snapshots') onFourNodes(['--snapshots']);
  else if (process.argv[2] === 'idle')
    onFourNodes(['--chart-defaults', 'idle'], { LIFE: 'postgres,redis,mysql,zookeeper', IMAGES: 'gate' });
  else await members();
} finally {
  for (const each of stop.reverse()) await each();
}

function numbers(name: string, standard: string): number[] {
  return (process.env[name] ?? standard).split(',').map(Number);
}

function onFourNodes(options: string[], defaults: Record<string, string> = {}): void {
  const env = { ...defaults, ...environment };
  process.exitCode =
    spawnSync('test/kubernetes/four-nodes.sh', options, { env, stdio: 'inherit' }).status ?? 1;
}

function ownServers() {
  return ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), log);
}

async function price(): Promise<void> {
  const programs = await ownServers();
  const sizes = z
    .array(z.enum(['small', 'replicated']))
    .parse((process.env['SIZES'] ?? 'small,replicated').split(','));
  const idleMs =
    z.coerce
      .number()
      .positive()
      .parse(process.env['IDLE_SECONDS'] ?? 3600) * 1000;
  await measureIdleUsage({ programs, sizes, counts: numbers('CLUSTERS', '1,10,1000'), idleMs, log });
}

async function load(): Promise<void> {
  const programs = await ownServers();
  const sizes = numbers('CLUSTERS', '100,1000,10000');
  await measureLoad({ programs, sizes, workers: numbers('WORKERS', '1,2,4,8'), log });
}

async function members(): Promise<void> {
  log(`${rounds} rounds each; minimum, median, maximum\n`);
  if (KUBECONFIG && process.env['QUORATE_IN'] === 'cluster') {
    await compare(KUBECONFIG);
  } else {
    const real = KUBECONFIG ? { KUBECONFIG } : {};
    const programs = await ensurePrograms(
      programsNeeded({ kube: KUBECONFIG !== undefined, nats: false, redis: false }),
      log,
      { servers: KUBECONFIG ? [] : [servers] },
    );
    const dir = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    stop.push(() => rm(dir, { recursive: true, force: true }));
    const images = await installedImages([servers]);
    const stack = await startStack({ dir, programs, images, environment: { ...environment, ...real } });
    stop.push(() => stack.stop());
    if (KUBECONFIG) await compare(KUBECONFIG);
    else {
      const kube = connectKube({ id: 'local', kubeconfigPath: stack.kubeconfigPath });
      stop.push(() => kube.close());
      await withNamespace(kube, () => measureSandbox({ kube, stack, rounds, log }));
    }
  }
}

async function compare(kubeconfigPath: string): Promise<void> {
  const kube = connectKube({ id: 'local', kubeconfigPath });
  stop.push(() => kube.close());
  await withNamespace(kube, () => compareWithBaseline(kube, rounds, log));
}
