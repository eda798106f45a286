import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Runs the scripts of nodes/. */

export const allNodes = ['node1', 'node2', 'node3', 'node4'];

export const nodesInZoneOf = (node: string): string[] =>
  allNodes.filter((_, index) => index % 3 === allNodes.indexOf(node) % 3);

const pathOf = (name: string): string => join(import.meta.dirname, 'nodes', name);
const numberOf = (node: string): string => node.replace('node', '');

export const execute = async (program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args)).stdout.trim();

export const script = (name: string, ...args: string[]): Promise<string> => execute(pathOf(name), ...args);

const underWay = new Map<string, Promise<string>>();

/** By node: the faults that last, and how many there have been. */
const faults = new Map<string, { lasting: Set<string>; count: number }>();
const undoing: Record<string, string> = { on: 'off', new: 'off', join: 'cut', mend: 'split' };

export const isUndisturbed = (node: string): boolean => !faults.get(node)?.lasting.size;
export const disturbancesOf = (node: string): number => faults.get(node)?.count ?? 0;

function noteFault(verb: string, nodes: string[]): void {
  for (const node of nodes) {
    const { lasting, count } = faults.get(node) ?? { lasting: new Set<string>(), count: 0 };
    if (verb in undoing) lasting.delete(`${undoing[verb]} ${nodes}`);
    else faults.set(node, { lasting: lasting.add(`${verb} ${nodes}`), count: count + 1 });
  }
}

/** Histories in lockstep ask for the same at once. It is done once. */
export function onNode(verb: string, ...nodes: string[]): Promise<string> {
  const key = `${verb} ${nodes}`;
  noteFault(verb, nodes);
  const done =
    underWay.get(key) ?? script('node.sh', verb, ...nodes.map(numberOf)).finally(() => underWay.delete(key));
  underWay.set(key, done);
  return done;
}

/** Runs the command that follows it in the namespaces of a node. */
export const launcherOn = (node: string): string[] => [pathOf('node.sh'), 'run', numberOf(node)];

/** Runs the command that follows it in the network namespace of a pod. `undefined` if the pod does not run yet. */
export async function launcherInPod(node: string, hostname: string, ip = ''): Promise<string[] | undefined> {
  // After a boot, the status has the old IP for a while. The host name tells the pod for sure, unless another namespace has it too.
  const isIt = `[ "$(nsenter -t $pid -u hostname)" = "$0" ] && nsenter -t $pid -n ip -o address | grep -qF " $1"`;
  const find = `for pid in $(pgrep -x pause); do ! { ${isIt}; } || exec echo $pid; done`;
  const [program = '', ...args] = launcherOn(node);
  const pid = await execute(program, ...args, 'sh', '-c', find, hostname, ip && `${ip}/`);
  return pid ? [program, ...args, 'nsenter', '-t', pid, '-n'] : undefined;
}

export const variableOf = (name: string): Promise<string> =>
  execute('bash', '-c', `. "$0" && echo "$${name}"`, pathOf('env.sh'));
