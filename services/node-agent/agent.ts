import { messageOf } from '../../libs/errors/catalogue.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { watchObjects } from '../../libs/kube/watch.ts';
import { resetForMs } from '../../libs/members/state/reset-order.ts';
import { wait } from '../../libs/service/backoff.ts';
import type { ProcessContext } from '../../libs/service/process.ts';
import { portsOf, stranded } from './ended.ts';
import { awaitPodNamespaces, checkKernel } from './self-check.ts';
import { connectionsTo } from './sockets.ts';
import { orderOf, toReset } from './targets.ts';

export interface Agent extends ProcessContext {
  kube: WatchableKube;
  node: string;
  /** See `connectionsTo`. */
  folder: string;
}

/** A client may dial the member again, until its Service or its own list of members has changed. */
const sweepEveryMs = { first: 400, later: 2000 };
/** Some drivers probe the member for good, and each reset costs requests to the API server. */
const firstMs = 10_000;
const requestMs = 3000;

async function sweep(agent: Agent, fenced: KubeObject[], ended: KubeObject[]): Promise<void> {
  const { kube, node, folder, log } = agent;
  const ports = [
    ...fenced.flatMap((pod) => orderOf(pod, Date.now())?.ports ?? []),
    ...ended.flatMap(portsOf),
  ];
  const connections = connectionsTo(new Set(ports), folder);
  const site = { kube, node, signal: AbortSignal.timeout(requestMs) };
  async function resetAt(pod: KubeObject, choose: typeof toReset, message: string): Promise<void> {
    const reset = (await choose(site, pod, connections)).filter((each) => each.reset());
    if (reset.length === 0) return;
    const member = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const clients = [...new Set(reset.map(({ from }) => from))];
    log.info({ member, connections: reset.length, clients }, message);
  }
  await Promise.all([
    ...fenced.map((pod) => resetAt(pod, toReset, 'reset connections to a fenced member')),
    ...ended.map((pod) => resetAt(pod, stranded, 'reset connections to an ended member')),
  ]);
}

/** Resets this node's connections to fenced and ended members. It is in no packet's path, and leaves nothing behind in the kernel. */
export async function runAgent(agent: Agent): Promise<void> {
  const { kube, node, folder, log, signal } = agent;
  await checkKernel(folder);
  log.info({ node }, 'service started');

  const [fenced, ended] = [new Map<string | undefined, KubeObject>(), new Set<KubeObject>()];
  const due = (): KubeObject[] => [...fenced.values()].filter((pod) => orderOf(pod, Date.now()));
  let [isSweeping, changedMs] = [false, -firstMs];
  const pauseMs = (): number => sweepEveryMs[performance.now() - changedMs < firstMs ? 'first' : 'later'];
  let pause = new AbortController();
  async function keepSweeping(): Promise<void> {
    for (isSweeping = true; due().length + ended.size > 0 && !signal.aborted;) {
      pause = new AbortController();
      await sweep(agent, due(), [...ended]).catch((error) =>
        log.warn({ reason: messageOf(error) }, 'sweep failed'),
      );
      await wait(pauseMs(), pause.signal);
    }
    isSweeping = false;
  }

  const pods = { kube, type: resourceTypes.pod, log, signal };
  async function followFenced(): Promise<void> {
    for await (const change of watchObjects({ ...pods, labels: { [labels.fenced]: 'true' } })) {
      if (change.type === 'listing') fenced.clear();
      else if (change.type === 'listed') for (const pod of change.items) fenced.set(pod.metadata.uid, pod);
      else if (change.type === 'deleted') fenced.delete(change.object.metadata.uid);
      else fenced.set(change.object.metadata.uid, change.object);
      changedMs = performance.now();
      // A failover does not wait for the slow sweeps of an earlier event.
      pause.abort();
      if (!isSweeping) void keepSweeping();
    }
  }

  /** By phase, so that no node lists all members. */
  async function followEnded(phase: string): Promise<void> {
    const members = {
      ...pods,
      labels: { [labels.member]: true as const },
      fields: { 'status.phase': phase },
    };
    for await (const change of watchObjects(members)) {
      if (change.type !== 'added') continue;
      ended.add(change.object);
      setTimeout(() => ended.delete(change.object), resetForMs).unref();
      if (!isSweeping) void keepSweeping();
    }
  }

  await Promise.all([
    awaitPodNamespaces({ kube, node, signal }, folder),
    followFenced(),
    followEnded('Succeeded'),
    followEnded('Failed'),
  ]);
}
