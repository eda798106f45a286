import type { Engine } from '../../libs/reconciler/contract.ts';
import { reconcilerStep, type StepDeclaration, type StepDeclarations } from '../../libs/reconciler/step.ts';
import { code, page, table } from './markdown.ts';
import { mismatches, type Reference, readDescriptions } from './sources.ts';

/** What each step does, by its name. Engines may use one name for different acts, and then each sentence is listed with its engines. */
function sentencesOf(tables: [owner: string, StepDeclarations][]): [step: string, does: string][] {
  const declared = tables.flatMap(([owner, steps]) =>
    Object.entries<StepDeclaration>(steps).map(([step, { does }]) => ({ owner, step, does })),
  );
  return [...Map.groupBy(declared, ({ step }) => step)]
    .map(([step, all]): [string, string] => {
      const meanings = [...Map.groupBy(all, ({ does }) => does)];
      const withOwners = meanings.map(
        ([does, some]) => `**${some.map(({ owner }) => owner).join(', ')}:** ${does}`,
      );
      return [step, meanings.length > 1 ? withOwners.join(' ') : (all[0]?.does ?? '')];
    })
    .sort(([a], [b]) => a.localeCompare(b, 'en'));
}

/** docs/reference/events.md, for the steps of these engines. */
export function eventsReference(
  engines: readonly Pick<Engine, 'name' | 'steps' | 'declaredSteps'>[],
): Reference {
  const { transitions } = readDescriptions<{ transitions: Record<string, string> }>('events.yaml');
  const { handOver } = reconcilerStep.declarations;
  const steps = sentencesOf([
    ...engines.map(({ name, declaredSteps = {} }): [string, StepDeclarations] => [name, declaredSteps]),
    ['Any resource', handOver ? { handOver } : {}],
  ]);
  const capitalized = (step: string) => step.charAt(0).toUpperCase() + step.slice(1);
  return {
    text: page(
      'deploy/docs/events.yaml and the declarations of the steps',
      'Events',
      'Quorate writes Kubernetes Events on each resource, with the source `quorate`. `kubectl describe` lists them. Messages are cut at 1,024 characters. `quorate events` has the longer history.',
      '## Condition changes',
      table(
        ['Reason', 'Type and meaning'],
        Object.entries(transitions).map(([reason, meaning]) => [code(reason), meaning]),
      ),
      '## Steps',
      'A step is one action of a reconcile. A step that changed something produces a Normal Event. A failed step produces a Warning whose reason has the suffix `Failed`, such as `CreatePodFailed`. Plans, records and metrics spell the step with a lower-case initial.',
      table(
        ['Reason', 'What the step does'],
        steps.map(([step, meaning]) => [code(capitalized(step)), meaning]),
      ),
    ),
    problems: mismatches(
      'the declarations of the steps',
      steps.map(([step]) => step),
      engines.flatMap((engine) => Object.keys(engine.steps)),
    ),
  };
}
