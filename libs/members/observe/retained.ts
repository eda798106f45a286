import { controllerOf, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { Facts } from '../facts/facts.ts';
import { memberName, memberNumber } from '../names.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import type { Rules } from '../rules.ts';

/**
 * A retained PVC of an earlier cluster may have lost its labels, and then no list shows it. A later member just takes the
 * next name, but the first members' names are fixed. So those are looked up before the bootstrap.
 */
export async function findRetained(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
  listed: string[],
): Promise<Pick<Facts, 'retained'>> {
  const spec = rules.resource.spec.safeParse(resource?.['spec'] ?? {});
  const { members = 0, claim } = spec.success && !rules.isGapless ? rules.template(spec.data) : {};
  const retained: string[] = [];
  let number = Math.max(
    rules.firstNumber - 1,
    ...listed.flatMap((name) => memberNumber(key.name, name) ?? []),
  );
  for (let free = 0; claim && free < members;) {
    const name = memberName(key.name, ++number);
    // If it cannot be read, creating it reports the collision.
    const found = await kube.get(resourceTypes.claim, key.namespace, name, signal).catch(() => undefined);
    const isRetained = found?.metadata.annotations?.[madeForAnnotation] !== undefined && !controllerOf(found);
    if (isRetained) retained.push(name);
    free = isRetained ? 0 : free + 1;
  }
  return retained.length > 0 ? { retained } : {};
}
