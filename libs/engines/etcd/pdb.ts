import { isBeforeChange } from '../../members/facts/facts.ts';
import type { Step } from '../../reconciler/contract.ts';
import type { AddMember, RemoveMember } from './steps/membership.ts';
import type { World } from './world.ts';

/**
 * How many pods must stay ready: all but one, or all where fewer than three members vote, so that the loss of one
 * more could take quorum away. Learners count as pods and never as voters, and so does a pod that etcd does not
 * list any more until it is gone: it may still be ready, and must not make up for a voter. `undefined` without quorum,
 * since nobody knows then who the members are.
 *
 * What this pass changes counts already, as far as it makes the number higher: a newcomer may vote before its pod is
 * ready, and one that is removed or restarted stays ready for a moment. What makes it lower waits for the next pass.
 */
export function leastReady({ membership, pods }: World, steps: Step[] = []): number | undefined {
  if (!membership) return undefined;
  const added = steps.filter(({ step }) => step === 'addMember').map(({ args }) => (args as AddMember).name);
  const removed = steps.filter(
    ({ step, args }) => step === 'removeMember' && !(args as RemoveMember).isLearner,
  );
  const names = new Set([
    ...membership.members.map(({ name }) => name),
    ...pods.map(({ name }) => name),
    ...added,
  ]);
  const voters = membership.voters.length - removed.length;
  // A voter is restarted now, or was just told to, and its pod is still ready as the one that it was.
  const isRestarting =
    steps.some(({ step, disruptive }) => disruptive && ['setImage', 'deletePod'].includes(step)) ||
    pods.some(isBeforeChange);
  return names.size - (voters >= 3 && !isRestarting ? 1 : 0);
}
