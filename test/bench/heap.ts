import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProgramPaths } from '../../services/cli/toolchain/programs.ts';
import { optionsOfPod, startStand } from '../pipeline/stand.ts';
import { until } from '../support/wait.ts';
import { createClusters } from './load/clusters.ts';
import { untilSteady } from './load/passes.ts';
import { ownMiB } from './memory.ts';

/** V8's format: flat arrays of fixed-width nodes and of their edges, in node order. */
interface Snapshot {
  snapshot: {
    meta: { node_fields: string[]; node_types: [string[]]; edge_fields: string[]; edge_types: [string[]] };
  };
  nodes: number[];
  edges: number[];
  strings: string[];
}

const clusterCount = 10;
const mebibyte = 1024 * 1024;

/** Summarizes a heap snapshot of an idle worker with all engines. */
export async function measureHeap(programs: ProgramPaths, log: (line: string) => void): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const dir = await mkdtemp(join(tmpdir(), 'quorate-heap-'));
  opened.defer(() => rm(dir, { recursive: true, force: true }));
  const stand = await startStand({ dir, programs, settings: { ALL_ENGINES: 'yes' } });
  opened.defer(() => stand.stop());
  // The first start fills the compile cache, which the image ships.
  await stand.startWorkers(1);
  const options = `${optionsOfPod('worker')} --heapsnapshot-signal=SIGUSR2 --diagnostic-dir=${dir}`;
  await stand.startWorkers(1, () => ({ NODE_OPTIONS: options }));
  await createClusters(stand, { first: 0, end: clusterCount }, () => {});
  await untilSteady(stand, clusterCount);
  const worker = stand.process('worker-1');
  log(`an idle worker with ${clusterCount} clusters has ${ownMiB(worker.pid).toFixed(1)} MiB of its own`);
  worker.kill('SIGUSR2');
  const name = await until('a snapshot is begun', async () =>
    (await readdir(dir)).find((each) => each.endsWith('.heapsnapshot')),
  );
  // The worker blocks until the snapshot is written.
  await until('it answers again', async () => (await stand.statusAt(worker.name, '/livez')) === 200);
  const { byKind, byPackage } = summarise(JSON.parse(await readFile(join(dir, name), 'utf8')));
  for (const line of [...tableOf('what is alive', byKind), ...tableOf('of it texts of modules', byPackage)])
    log(line);
}

/** Bytes by node type, and module source bytes by package. V8 keeps the source for lazy compilation. */
function summarise({ snapshot: { meta }, nodes, edges, strings }: Snapshot) {
  const ofNode = (at: number, field: string) => nodes[at + meta.node_fields.indexOf(field)] ?? 0;
  const ofEdge = (at: number, field: string) => edges[at + meta.edge_fields.indexOf(field)] ?? 0;
  const [byKind, byPackage] = [new Map<string, number>(), new Map<string, number>()];
  const add = (sums: Map<string, number>, name: string, bytes: number) =>
    sums.set(name, (sums.get(name) ?? 0) + bytes);
  for (let node = 0, edge = 0; node < nodes.length; node += meta.node_fields.length) {
    const kind = meta.node_types[0][ofNode(node, 'type')] ?? '';
    add(byKind, kind, ofNode(node, 'self_size'));
    const path = strings[ofNode(node, 'name')] ?? '';
    for (let left = ofNode(node, 'edge_count'); left > 0; left--, edge += meta.edge_fields.length) {
      if (kind !== 'code' || meta.edge_types[0][ofEdge(edge, 'type')] !== 'internal') continue;
      if (strings[ofEdge(edge, 'name_or_index')] === 'source')
        add(byPackage, packageOf(path), ofNode(ofEdge(edge, 'to_node'), 'self_size'));
    }
  }
  return { byKind, byPackage };
}

const packageOf = (path: string): string =>
  /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? (path.startsWith('node:') ? 'Node' : 'Quorate');

function tableOf(title: string, bytesOf: Map<string, number>): string[] {
  const line = (name: string, bytes: number) =>
    `${name.padEnd(36)}${(bytes / mebibyte).toFixed(1).padStart(6)}`;
  const sorted = [...bytesOf].sort(([, one], [, other]) => other - one);
  const allBytes = sorted.reduce((sum, [, bytes]) => sum + bytes, 0);
  const large = sorted.filter(([, bytes]) => bytes >= mebibyte / 10);
  return ['', line(`${title}, MiB`, allBytes), ...large.map(([name, bytes]) => line(`  ${name}`, bytes))];
}
