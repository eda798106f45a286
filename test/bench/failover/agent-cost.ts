import { helmOf, releaseName } from '../../e2e/bench/helm.ts';
import { operatorNamespace } from '../../e2e/run/install.ts';
import type { Run } from '../../explore/run/run.ts';
import { execute } from '../../kubernetes/nodes.ts';
import { ownMiB } from '../memory.ts';
import { median } from './table.ts';

/** What `nodeAgent.enabled` costs a healthy cluster. It must be enabled, and stays so. */

const seconds = 10;
/** Each pair is adjacent in time, and has the other order than the last, because a database slows as it grows. */
const order = [true, false, false, true, true, false, false, true];

export async function measureAgentCost(run: Run): Promise<string> {
  const helm = helmOf(run.cluster.place.bench);
  const agents = (await execute('pgrep', '-f', '^node .*/app/services/node-agent/main.ts')).split('\n');
  const memoryMiB = median(agents.map((pid) => ownMiB(Number(pid))));
  const rates = { with: [] as number[], without: [] as number[] };
  await run.application.saturate(seconds);
  for (const [index, isEnabled] of order.entries()) {
    if (index > 0 && isEnabled !== order[index - 1]) {
      await helm(
        ...['upgrade', releaseName, 'deploy/helm/quorate', '--namespace', operatorNamespace, '--wait'],
        ...['--reuse-values', '--set', `nodeAgent.enabled=${isEnabled}`],
      );
      // The new operator reconciles everything once.
      await run.sleep(5000);
    }
    rates[isEnabled ? 'with' : 'without'].push(await run.application.saturate(seconds));
  }
  const sum = (values: number[]): number => values.reduce((all, each) => all + each);
  return [
    `The node agent has ${memoryMiB.toFixed(0)} MiB of private memory.`,
    `Writes per second with it: ${rates.with.join(', ')}. Without it: ${rates.without.join(', ')}.`,
    `The ratio is ${(sum(rates.with) / sum(rates.without)).toFixed(2)}.`,
  ].join(' ');
}
