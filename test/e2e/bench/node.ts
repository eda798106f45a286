import { readFileSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { serverStatusOf } from './server-status.ts';

/** Injects faults into a pod from its node, bypassing Kubernetes. */
export interface Node {
  /** Sends a signal to the processes of the pods' first containers; returns how many there were. */
  signal(pods: readonly KubeObject[], signal: NodeJS.Signals): Promise<number>;
  /** Empties a folder of the pod's first container, even if the container cannot run. */
  empty(pod: KubeObject, folder: string): Promise<void>;
  /**
   * Drops all packets to and from the pod until the returned function is called. Needs `iptables` on the node; not
   * supported in the sandbox.
   * With `addresses`, only the traffic to and from those.
   */
  cutOff(pod: KubeObject, addresses?: string[]): Promise<() => Promise<void>>;
}

/** The id of the pod's first container, e.g. `containerd://0123`; throws if it has none. */
export function containerIdOf(pod: KubeObject): string {
  const id = serverStatusOf(pod)?.containerID;
  if (!id) throw new Error(`${pod.metadata.name} has no container that runs`);
  return id;
}

/** In the sandbox, the node is this machine and a container id is a PID. */
export const sandboxNode: Node = {
  async signal(pods, signal) {
    // A container exits with its main process, but SIGSTOP does not reach the other processes.
    const isForAll = signal === 'SIGSTOP' || signal === 'SIGCONT';
    const pids = pods.map(processOf).flatMap((pid) => (isForAll ? familyOf(pid) : pid));
    return pids.filter((pid) => isSent(pid, signal)).length;
  },
  async empty(pod, folder) {
    const root = join(`/proc/${processOf(pod)}/root`, folder);
    for (const entry of await readdir(root)) await rm(join(root, entry), { recursive: true });
  },
  cutOff: () => Promise.reject(new Error('pods of the sandbox have no network of their own')),
};

function familyOf(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
    return [pid, ...children.map(Number).flatMap(familyOf)];
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}

/** Whether the process existed: the pod status may still name one that has just exited. */
function isSent(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
    throw error;
  }
}

/** The local PID of the pod's first container; throws if it has none. */
export function processOf(pod: KubeObject): number {
  const id = containerIdOf(pod);
  const pid = Number(/^sandbox:\/\/(\d+)$/.exec(id)?.[1]);
  if (!(pid > 1)) throw new Error(`${pod.metadata.name} has no process on this machine: ${id}`);
  return pid;
}
