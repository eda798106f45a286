import { code, page, table } from './markdown.ts';
import { mismatches, type Reference, readDescriptions } from './sources.ts';

/** docs/reference/events.md, for the steps of these engines. */
export function eventsReference(engines: readonly { steps: object }[]): Reference {
  const { transitions, steps } =
    readDescriptions<Record<'transitions' | 'steps', Record<string, string>>>('events.yaml');
  const capitalized = (step: string) => step.charAt(0).toUpperCase() + step.slice(1);
  return {
    text: page(
      'deploy/docs/events.yaml',
      'Events',
      'Quorate writes Kubernetes Events on each resource, with the source `quorate`. `kubectl describe` lists them. Messages are cut at 1,024 characters. `quorate events` has the longer history.',
      '## Condition changes',
      table(
        ['Reason', 'Type and meaning'],
        Object.entries(transitions).map(([reason, meaning]) => [code(reason), meaning]),
      ),
      '## Steps',
      'A step that changed something gives a Normal Event. A failed step gives a Warning with the suffix `Failed`, such as `CreatePodFailed`. Plans, records and metrics spell the step with a lower-case initial.',
      table(
        ['Reason', 'What the step does'],
        Object.entries(steps).map(([step, meaning]) => [code(capitalized(step)), meaning]),
      ),
    ),
    problems: mismatches(
      'events.yaml',
      Object.keys(steps),
      engines.flatMap((engine) => Object.keys(engine.steps)),
    ),
  };
}
