import { canReplace } from '../nodes/state.ts';
import type { Placement } from '../nodes/survival.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import { chosen, drain, nodeDisturbances } from './faults.ts';
import type { HistoryRunner } from './history-runner.ts';
import type { Scenario } from './random-histories.ts';

/** Four nodes in three zones. */
export function addNodes({ machines }: SimulatedNode, hasLocalVolumes: boolean): void {
  machines.hasLocalVolumes = hasLocalVolumes;
  for (const index of [0, 1, 2, 3]) machines.add(`node${index + 1}`, `zone${(index % 3) + 1}`);
}

const roundsToDrain = 100;

/**
 * The status says what the loss of each node would do. If it says that the cluster survives, the cluster must return to full strength
 * although the node never comes back, and a drain must end.
 */
export async function survivesAsForecast<Spec, Told extends Scenario<Spec>>(
  told: HistoryRunner<Spec, Told>,
  hasLocalVolumes: boolean,
  what: string,
  pick: number,
): Promise<void> {
  const { node, engine } = told.story;
  addNodes(node, hasLocalVolumes);
  await told.end();
  const { status } = await told.pass();
  const place = chosen((status?.['placement'] as Placement | undefined)?.nodes ?? [], pick);
  if (!place || place.loss === 'Stopped') return;
  told.trace.push(`* ${what} ${place.name}, with ${hasLocalVolumes ? 'local' : 'network'} volumes`);
  if (what === 'nodeDrained') {
    if (place.drain === 'Waits') return;
    for (let round = 0; !drain(node, place.name); round++) {
      if (round === roundsToDrain) told.fail('the drain does not end');
      await told.live(1);
      told.assertNone(told.story.violations());
    }
    node.machines.restoreAll();
  } else if (canReplace(engine)) nodeDisturbances[what]?.(node, place.name);
  node.tick();
  await told.end();
  const { blocked } = await told.pass();
  if (blocked) told.fail(`it is blocked: ${blocked.evidence}`);
}
