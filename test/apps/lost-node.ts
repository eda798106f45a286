import assert from 'node:assert/strict';
import type { Kubectl } from '../e2e/bench/kubectl.ts';
import { nodeOf } from '../explore/checks/objects.ts';
import { launcherIn } from '../explore/run/application-pods.ts';
import { allNodes, onNode } from '../kubernetes/nodes.ts';
import { until } from '../support/wait.ts';
import { type Work, workAgain } from './app.ts';

/** The power loss of the primary's node, for a program whose cluster is in its own namespace. */

const membersIn = (kubectl: Kubectl, namespace: string, label = 'quorate.io/member') =>
  kubectl.list('pods', '--namespace', namespace, '--selector', label);

/** Runs a command in a pod on a node without a member. The node agent resets only the connections of pods. */
export async function launcherApart(kubectl: Kubectl, namespace: string): Promise<string[]> {
  const taken = (await membersIn(kubectl, namespace)).map(nodeOf);
  const node = allNodes.find((each) => !taken.includes(each)) ?? assert.fail('every node has a member');
  return until('its pod runs', async () =>
    launcherIn(node, await kubectl.list('pods', '--namespace', 'default')),
  );
}

/** The program stores this record while the node is off. Returns all that it has. */
export async function workThroughNodeLoss(
  kubectl: Kubectl,
  namespace: string,
  work: Work,
  record: string,
): Promise<string[]> {
  const [primary = assert.fail('there is no primary')] = await membersIn(
    kubectl,
    namespace,
    'quorate.io/role=primary',
  );
  const node = nodeOf(primary);
  await onNode('off', node);
  const lostMs = performance.now();
  try {
    const records = await workAgain(work, record, 60);
    console.log(
      `${namespace}: works ${((performance.now() - lostMs) / 1000).toFixed(0)} s after the loss of ${node}`,
    );
    return records;
  } finally {
    await onNode('on', node);
  }
}
