import { operatorNamespace } from '../../e2e/run/install.ts';
import { nodeOf } from '../../explore/checks/objects.ts';
import { nodeClient } from '../../explore/run/default-client.ts';
import type { Run } from '../../explore/run/run.ts';
import type { Step } from '../../explore/step.ts';
import { Contest } from './measure.ts';
import { median, secondsOf } from './table.ts';

/** `FAULTS=own-node`: the primary's node loses power, in turn with and without Quorate on it. */

export const toOwnNode: Step = { do: 'switchover', member: 'beside-quorate' };

const handedBack: Step = {
  do: 'expect',
  command: `kubectl get lease quorate-leader -n ${operatorNamespace}`,
  matches: 'quorate-operator|workers',
  seconds: 240,
};

/** The cells of its row: the pause of the cluster and of a default client under the node agent, first without Quorate's node. */
export async function measureOwnNode(
  run: Run,
  take: (step: Step) => Promise<void>,
  repeats: number,
): Promise<string[]> {
  const { cluster, application } = run;
  run.defaults.stop();
  const client = {
    name: 'default',
    command: nodeClient(cluster.engine.name, 200),
    binding: application.binding,
    hasAgent: true,
  };
  using contest = new Contest(run, [client]);
  const pauses = { elsewhere: [] as number[][], own: [] as number[][] };
  while (pauses.own.length < repeats)
    for (const place of ['own', 'elsewhere'] as const) {
      const leader = cluster.member();
      const isBeside = leader !== undefined && nodeOf(leader) === (await cluster.locateQuorate());
      if (isBeside !== (place === 'own')) {
        await take(isBeside ? { do: 'switchover', member: 'follower' } : toOwnNode);
        await take({ do: 'settle' });
      }
      // Recent faults would lengthen the wait for the next fence, and spend the budget.
      for (const key of ['disks', 'disruptions']) await cluster.annotate(`quorate.io/${key}`, null);
      const { clusterMs, samples } = await contest.measure({ do: 'power-off', member: 'leader' }, take);
      const pausesMs = [clusterMs, samples.get(client.name)?.writeMs ?? Number.NaN];
      run.timeline.add('result', `${place}: ${pausesMs.map(secondsOf).join(', ')}`);
      pauses[place].push(pausesMs);
      await take(handedBack);
      await take({
        do: 'expect',
        command: `kubectl rollout status deployment/quorate-standby -n ${operatorNamespace}`,
        seconds: 240,
      });
    }
  return [pauses.elsewhere, pauses.own].flatMap((all) =>
    [0, 1].map((index) => secondsOf(median(all.map((each) => each[index] ?? Number.NaN)))),
  );
}
