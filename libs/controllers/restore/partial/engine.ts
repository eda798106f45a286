import { type RestoreSpec, restoreType } from '../../../members/backup/restore-resource.ts';
import { createRequest } from '../../../members/steps/actions/requests.ts';
import type { Engine } from '../../../reconciler/contract.ts';
import { patchAsRead } from '../../../reconciler/patch.ts';
import type { ActionTable } from '../../../reconciler/step.ts';
import { type PartialActions, partialStep } from '../builder.ts';
import type { RestoreFacts } from '../plan.ts';
import { planner } from '../planner.ts';
import type { PartialFacts } from './facts.ts';
import { isPartial, observePartial } from './observe.ts';

/** Adds `spec.database` and `spec.listDrops` to the kind Restore. Other operators' kinds of restore do not have them. */
export function withPartialRestores(
  whole: Engine<RestoreSpec, RestoreFacts>,
  databases: readonly Engine[],
): Engine<RestoreSpec, RestoreFacts | PartialFacts> {
  const withDatabases = databases.filter(({ copying }) => copying?.partial !== undefined);
  const actions = {
    createRestore: createRequest([restoreType]),
    patchRestore: ({ namespace, name, patch }, context) =>
      patchAsRead(restoreType, patch, context, { namespace, name }),
  } satisfies PartialActions & ActionTable;
  const { owned, creates = [], steps, declaredSteps, look } = whole;
  return {
    ...{ ...planner, owned, creates },
    observe: (context) =>
      isPartial(context.resource)
        ? observePartial(withDatabases, context.resource, context)
        : whole.observe(context),
    look: {
      answers: (facts) => ('partial' in facts ? (isAtRest(facts) ? {} : undefined) : look?.answers(facts)),
      ask: async () => null,
    },
    steps: { ...steps, ...actions },
    declaredSteps: { ...declaredSteps, ...partialStep.declarations },
  };
}

/** Nothing is left but to wait for an edit. A delegate and its tenant's Restore get no events of each other. */
function isAtRest({ resource: { state }, partial }: PartialFacts): boolean {
  if (!partial.ok || !partial.value || !state.isDone) return false;
  if (!('pods' in partial.value)) return partial.value.delegate?.run?.outcome?.kept === undefined;
  const { task, outcome } = state.partial ?? {};
  return !task && outcome?.kept === undefined && !partial.value.requester;
}
