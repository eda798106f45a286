import { allNodes, onNode } from '../../kubernetes/nodes.ts';
import { nodeOf } from '../checks/objects.ts';
import type { Operation } from './operation.ts';

/** An application's node is cut off in a transaction. The server must free its row lock. */
export const deadClient: Operation = {
  reach: 'nodes',
  async run(run) {
    const { cluster, application, round, timeline } = run;
    const node = allNodes.find((each) => !cluster.members.some((pod) => nodeOf(pod) === each));
    if (!node) return timeline.add('result', 'every node has a member');
    const key = `load-locked-${Date.now()}`;
    round.remedies.push(await application.lockOn(node, key), () => onNode('join', node));
    // Quorate or a pooler may run there.
    round.addFaults(1);
    await run.sleep(1000);
    await onNode('cut', node);
    const cutMs = Date.now();
    if (await run.until(() => application.insert({ [key]: 'x' }).then(() => true), 80_000))
      timeline.add('result', `the lock is free after ${Math.round((Date.now() - cutMs) / 1000)} s`);
    else run.report([{ rule: 'writes-stopped', evidence: `a dead client on ${node} still holds its lock` }]);
  },
};
