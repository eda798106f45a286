import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Servers } from '../../../libs/reconciler/local-programs.ts';
import { olderVersion } from '../../support/etcd-versions.ts';
import { until } from '../../support/wait.ts';
import { agentNode } from './agent.ts';
import { type Bench, testNamespaceLabels } from './bench.ts';
import { clusterOperator } from './cluster.ts';
import { copyKubeconfig, createKubectl, type Kubectl } from './kubectl.ts';
import { machineOperator } from './machine.ts';
import { type Node, sandboxNode } from './node.ts';
import type { Operator } from './operator.ts';
import { startSandbox } from './sandbox.ts';

/** One test file's share of the environment. */
export interface Place {
  bench: Bench;
  /** Defaults to the namespace. */
  kubectl: Kubectl;
  namespace: string;
  /** The README's example, with the version that all tests use: older images are not available. */
  exampleFile: string;
  operator: Operator;
  node: Node;
  /** Deletes everything that was created, including the namespace. */
  end(): Promise<void>;
}

type Ends = (() => Promise<unknown>)[];

/** Creates a namespace in the shared environment, or in a new sandbox with these servers. Cleans up on failure. */
export async function startPlace(
  given: Bench | undefined,
  namespace: string,
  servers?: Servers[],
): Promise<Place> {
  const ends: Ends = [];
  const end = async () => {
    for (const each of ends.splice(0).reverse()) await each();
  };
  try {
    return { ...(await enter(given ?? (await startOwn(ends, servers)), namespace, ends)), end };
  } catch (error) {
    await end();
    throw error;
  }
}

async function startOwn(ends: Ends, servers?: Servers[]): Promise<Bench> {
  const { bench, stop } = await startSandbox(servers);
  ends.push(stop);
  return bench;
}

async function enter(bench: Bench, namespace: string, ends: Ends): Promise<Omit<Place, 'end'>> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
  ends.push(() => rm(dir, { recursive: true, force: true }));
  const program = process.env['KUBECTL'] ?? 'kubectl';
  const outside = createKubectl(program, bench.kubeconfig);
  await outside.feed('create', namespaceOf(namespace));
  ends.push(() => outside.run('delete', 'namespace', namespace, '--wait=false'));
  const kubeconfig = join(dir, 'kubeconfig');
  await copyKubeconfig(outside, namespace, kubeconfig);
  const kubectl = createKubectl(program, kubeconfig);
  const exampleFile = join(dir, 'example.yaml');
  const example = await readFile('deploy/examples/etcd-cluster.yaml', 'utf8');
  await writeFile(exampleFile, example.replace(/version: ".+"/, `version: "${olderVersion}"`));
  const place = { bench, namespace, kubectl, exampleFile };
  if (bench.kubernetes === 'sandbox')
    return { ...place, node: sandboxNode, operator: machineOperator(bench) };
  // Kubernetes rejects pods until the service account exists.
  await until(`${namespace} has its service account`, () => kubectl.get('serviceaccount', 'default'));
  if (bench.pullSecret) await kubectl.feed('create', bench.pullSecret);
  const operator = await clusterOperator(kubectl, bench.operatorNamespace, bench.natsUrl);
  return { ...place, node: agentNode(kubectl), operator };
}

const namespaceOf = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: {
    name,
    // The node agents are privileged.
    labels: { ...testNamespaceLabels(), 'pod-security.kubernetes.io/enforce': 'privileged' },
  },
});
