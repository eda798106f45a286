import { resourceTypes } from '../../kube/object.ts';
import type { Facts } from '../../members/facts/facts.ts';
import { aheadOf, type FamiliarLikeness } from '../../members/simulator/forecast.ts';
import { sharedSteps } from '../../members/steps/table.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { observeApp } from './client/exec.ts';
import { example } from './example.ts';
import type { AppSaid } from './facts.ts';
import { planner } from './planner.ts';
import type { AppSpec } from './resource.ts';
import { appRules } from './rules.ts';

/** Any program: it starts, is ready, stays what it is and may leave. */
const anything: FamiliarLikeness<AppSaid> = {
  start: () => undefined,
  isReady: () => true,
  tick: () => undefined,
  exec: ({ disk }) => ({ exitCode: 0, output: String(disk['role'] ?? '') }),
  diskOf: (name, answers) =>
    answers[name] && { role: answers[name].role?.ok ? answers[name].role.value.words : '' },
};

/** Any ordered set of pods. To learn how it is operated, read runbook.ts. */
export const engine: Engine<AppSpec, Facts<AppSaid>> = {
  ...{ ...planner, copying, example },
  owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
  observe: observeApp,
  commandFields: ['role', 'leave'],
  // What members are asked, only a pass can ask.
  look: {
    answers: ({ resource, members }) =>
      !resource || Object.values(members).some(({ role }) => role) ? undefined : {},
    ask: async () => null,
  },
  steps: sharedSteps(appRules),
  simulate: (observed) => aheadOf(observed, () => ({ engine, likeness: anything })),
};
