import { labels } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import type { PodFact } from '../facts/facts.ts';
import { sharedStep } from '../steps/builder.ts';
import type { SetLabels } from '../steps/objects.ts';
import type { World } from '../world.ts';

/** Role labels, see `Template.roles`. Pure. */

/** Removes the role from all other members before one gets it, so that clients never find two. */
export const takeRole = ({ pods }: World, role: string, but: PodFact[] = []): Step[] =>
  pods
    .filter((pod) => pod.role === role && !but.some(({ name }) => name === pod.name))
    .map((pod) => setRole(pod, null, `removing it from the ${role} Service`));

export const giveRole = (role: string, pod: PodFact): Step[] =>
  pod.role === role ? [] : [setRole(pod, role, `adding it to the ${role} Service`)];

function setRole({ name, uid }: PodFact, role: string | null, why: string): Step {
  const args: SetLabels = { type: 'pod', name, uid, labels: { [labels.role]: role } };
  return sharedStep('setLabels', { subject: name, why: `pod ${name}: ${why}`, args });
}
