import { isError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { Engine, Observed, Simulation } from '../../reconciler/contract.ts';
import type { Facts } from '../facts/facts.ts';
import { type Disk, type Likeness, simulatedNode } from './node.ts';

/** A database in small that can begin as its members said that they are. */
export interface FamiliarLikeness<Said> extends Likeness {
  /** What the member of this name has on its disk, by all answers; `undefined` where it did not answer. */
  diskOf(name: string, answers: Record<string, Said>): Disk | undefined;
}

/**
 * A simulated Kubernetes that begins as it was observed, with the engine's real observation and real steps on it. `make`
 * gives the engine that speaks to the likeness, and the likeness itself.
 */
export function aheadOf<Spec, Said, All extends Facts<Said>>(
  { resource, facts, objects, nowMs }: Observed<Spec, All>,
  make: (now: () => number) => { engine: Engine<Spec, All>; likeness: FamiliarLikeness<Said> },
): Simulation<All> | undefined {
  if (![facts.pods, facts.claims, facts.services, facts.budgets].every(({ ok }) => ok)) return undefined;
  const made = make(() => node.nowMs());
  const { engine, likeness } = made;
  const node = simulatedNode(engine.name, likeness, nowMs);
  const { kube } = node;
  const type = resourceTypeOf(engine.resource);
  if (resource) kube.put(type, structuredClone(resource));
  // Claims first: a pod's disk is that of its claim.
  const ordered = objects.toSorted((a, b) => Number(a.kind === 'Pod') - Number(b.kind === 'Pod'));
  for (const object of ordered) node.adopt(object, likeness.diskOf(object.metadata.name, facts.members));
  const key = { engine: engine.name, namespace: facts.namespace, name: facts.name };
  const { signal } = new AbortController();
  return {
    nowMs: node.nowMs,
    tick: node.tick,
    facts: async () =>
      engine.observe({ key, kube, signal, resource: await kube.get(type, key.namespace, key.name) }),
    async act({ step, args }) {
      const action = engine.steps[step];
      if (!action) throw new Error(`engine ${engine.name} has no step ${step}`);
      try {
        return (await action(args, { key, kube, signal })).outcome;
      } catch (error) {
        if (isError(error, 'NAME_TAKEN')) return 'failed';
        throw error;
      }
    },
  };
}
