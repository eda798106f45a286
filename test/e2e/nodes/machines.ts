import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { Placement } from '../../../libs/members/nodes/survival.ts';
import { startWriter } from '../../support/writer.ts';
import { addressesOf, type RunningCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, statusOf } from '../stage.ts';

/** Faults for the nodes of test/kubernetes/four-nodes.sh, and cluster checks for the node failure tests. */

function nodeScript(): string {
  const script = process.env['KUBE_NODE_SCRIPT'];
  if (script === undefined) throw new Error('run this by test/kubernetes/four-nodes.sh');
  return script;
}

const numberOf = (node: string): string => node.replace('node', '');

export const machine = (verb: 'off' | 'on' | 'cut' | 'join', node: string): Promise<unknown> =>
  promisify(execFile)(nodeScript(), [verb, numberOf(node)]);

export const nodeOf = ({ spec }: KubeObject): string => (spec as { nodeName?: string }).nodeName ?? '';

export const placementOf = ({ resource }: RunningCluster): Placement =>
  (statusOf(resource()) as { placement?: Placement }).placement ?? { members: [], nodes: [], zones: [] };

/** The node whose loss means a failover, by the status; else that of its first member. */
export function leaderNode(cluster: RunningCluster): string {
  const { nodes } = placementOf(cluster);
  return (nodes.find(({ loss }) => loss === 'Failover') ?? nodes[0])?.name ?? '';
}

/** The node that the test's clients depend on. For Kafka that has the leader of their partition, which alone takes their writes. */
export async function writingNode(cluster: RunningCluster): Promise<string> {
  const { lifecycle, pods, until } = cluster;
  if (lifecycle.engine !== 'kafka') return leaderNode(cluster);
  const ifItWrites = async (pod: KubeObject) => {
    const client = lifecycle.connect(addressesOf([pod], lifecycle.port).join(), { timeoutMs: 5000 });
    await client.put('probe', '').finally(client.close);
    return nodeOf(pod);
  };
  return String(
    await until('a broker takes writes', () => Promise.any(pods().map(ifItWrites)).catch(() => undefined)),
  );
}

/** All members are up, and the cluster would survive the loss of any node. */
export async function isSpread(cluster: RunningCluster): Promise<void> {
  await cluster.settles(cluster.lifecycle.members);
  await cluster.until(
    'it survives any node',
    () => conditionOf(cluster.resource(), 'SurvivesNodeLoss')?.status === 'True',
  );
}

export interface Application {
  /** Waits until some more writes are acknowledged. */
  writes(): Promise<unknown>;
  /** The longest pause since the last call, in seconds. */
  takePause(): string;
  verify(): Promise<void>;
  stop(): Promise<void>;
}

/** A client that uses the primary's Service if there is one, and otherwise tries the members in turn. */
export function startApplication({ seen, name, lifecycle, pods, until }: RunningCluster): Application {
  const service = seen.watched.services(name).find(({ metadata }) => metadata.name === `${name}-primary`);
  const { clusterIP } = (service?.['spec'] ?? {}) as { clusterIP?: string };
  const endpoints = () =>
    clusterIP ? [`${clusterIP}:${lifecycle.port}`] : addressesOf(pods(), lifecycle.port);
  const connect = lifecycle.connectAlone ?? lifecycle.connect;
  const writer = startWriter({
    endpoints,
    connect,
    prefix: `${name}/application/`,
    betweenWritesMs: 100,
    afterFailureMs: 150,
  });
  return {
    writes(before = writer.acknowledged()) {
      return until('writes go on', () => writer.acknowledged() > before + 3);
    },
    takePause: () => (writer.takePauseMs() / 1000).toFixed(1),
    verify: async () => (lifecycle.connectAlone ? undefined : writer.verify(endpoints())),
    stop: writer.stop,
  };
}

/**
 * Starts a client on a node, for the members there. The returned function stops it and checks that all members have its
 * acknowledged writes.
 */
export async function writeInside(node: string, cluster: RunningCluster): Promise<() => Promise<void>> {
  const { name, lifecycle, pods } = cluster;
  const there = addressesOf(
    pods().filter((pod) => nodeOf(pod) === node),
    lifecycle.port,
  );
  const program = [process.execPath, join(import.meta.dirname, 'inside-writer.ts'), name, ...there];
  const child = spawn(nodeScript(), ['run', numberOf(node), ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  await Promise.race([once(child.stdout, 'data'), exited]);
  return async () => {
    child.stdin.end(addressesOf(pods(), lifecycle.port).join());
    const [code] = await exited;
    if (code !== 0) throw new Error(`${name}: the client inside ${node} misses writes, see above`);
  };
}
