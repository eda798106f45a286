import type { ResourceDefinition } from '../kube/definition.ts';
import type { Engine } from './contract.ts';

/** Every kind of custom resource that these engines know, each once: those of clusters first. */
export function definitionsOf(
  engines: readonly Pick<Engine, 'resource' | 'related'>[],
): ResourceDefinition[] {
  const related = engines.flatMap((engine) => engine.related ?? []);
  const all: ResourceDefinition[] = [...engines, ...related].map(({ resource }) => resource);
  return [...new Map(all.map((each) => [`${each.plural}.${each.group}`, each])).values()];
}
