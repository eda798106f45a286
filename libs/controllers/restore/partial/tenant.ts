import { apiVersionOf, type KubeObject } from '../../../kube/object.ts';
import { type RestoreSpec, restoreType } from '../../../members/backup/restore-resource.ts';
import { hasPrefix } from '../../../members/spec/tenants.ts';
import { sharedStep } from '../../../members/steps/builder.ts';
import type { Plan, Reason, Step } from '../../../reconciler/contract.ts';
import { partialStep } from '../builder.ts';
import { blocked } from '../status.ts';
import type { Allowance, Delegation, PartialFacts } from './facts.ts';
import { delegateName } from './names.ts';
import { type PartialState, type Request, requesterAnnotation, requestIn } from './state.ts';
import { ended, pollMs, purposes, report } from './status.ts';

/**
 * A tenant can write everything on its own Restore, also the stored state. So that Restore does no work. Quorate creates a *delegate* in
 * the cluster's namespace, which the tenant can neither read nor write, and shows what the tenant may know of it. The delegate checks
 * the tenant's rights again in each reconcile, and deletes itself once the tenant's Restore is gone. Pure.
 */

/** Why a tenant may not ask for this. */
export function whyNotAllowed(
  { cluster, of, from, database, listDrops }: Request,
  allowance: Allowance | null,
): string | undefined {
  if (!of) return 'spec.of must name the kind and the name of the cluster';
  if (!allowance)
    return `${of.kind} ${cluster} does not exist, or allows this namespace no restores: see maxRestores in its spec.tenants`;
  if (from || of.name !== cluster) return "a tenant restores only from the cluster's own backups";
  const names = [
    database?.name,
    database?.table === undefined ? database?.as : undefined,
    listDrops?.database,
  ];
  const foreign = names.find((name) => name !== undefined && !hasPrefix(allowance.prefix, name));
  return foreign && `${foreign} is not one of this namespace's names, which start with ${allowance.prefix}_`;
}

export function planDelegation(spec: RestoreSpec, facts: PartialFacts, delegation: Delegation): Plan {
  const { resource } = facts;
  const { delegate } = delegation;
  const { delegated } = resource.state;
  if (!delegate && !delegated) return delegating(spec, facts, delegation);
  if (!delegate) {
    const {
      isComplete = false,
      reason = 'Cancelled',
      message = "the cluster's owner has cancelled the restore",
    } = delegated?.ended ?? {};
    return report(isComplete ? 'Complete' : 'Failed', reason, message);
  }
  const shown = shownOf(spec, delegation, delegate);
  const { state } = shown.status as { state?: string };
  const isComplete = state === 'Complete';
  const end =
    isComplete || state === 'Failed'
      ? { isComplete, reason: shown.reason, message: shown.message }
      : undefined;
  const notes: PartialState = { ...(end && { isDone: true }), delegated: { ...(end && { ended: end }) } };
  const { uid, resourceVersion } = resource;
  const steps: Step[] =
    delegated && delegated.ended?.message === end?.message
      ? []
      : [
          sharedStep('recordNotes', {
            why: `${shown.message}: recorded`,
            args: { uid, resourceVersion, notes },
          }),
        ];
  const { undo = false, keepReplaced } = spec.database ?? {};
  if (!spec.database || (undo === delegate.undo && keepReplaced === delegate.keepReplaced))
    return { ...shown, steps };
  const patch = { metadata: { uid: delegate.uid }, spec: { database: { undo, keepReplaced } } };
  const args = { namespace: spec.cluster.namespace ?? '', name: delegateName(resource), patch };
  const why = 'passing on the edit of spec.database';
  return {
    ...(undo && !delegate.undo ? report('Running', 'Undoing', why) : shown),
    steps: [partialStep('patchRestore', { why, args })],
  };
}

function delegating(
  spec: RestoreSpec,
  { namespace, resource }: PartialFacts,
  { allowance, running }: Delegation,
): Plan {
  const { cluster, ...rest } = spec;
  const evidence =
    whyNotAllowed(requestIn(spec), allowance) ??
    (cluster.spec && "only the cluster's owner can set spec.cluster.spec");
  if (evidence)
    return blocked(
      'NotAllowed',
      "a tenant restores only its own databases, and only if the cluster's owner allows it",
      evidence,
      "correct the spec, or ask the cluster's owner",
    );
  if (running >= (allowance?.maxRestores ?? 0))
    return {
      ...report(
        'Waiting',
        'Queued',
        `this namespace already runs ${running} of the ${allowance?.maxRestores} restores that it may run at once`,
      ),
      requeueAfterMs: 10_000,
    };
  const object: KubeObject = {
    ...{
      apiVersion: apiVersionOf(restoreType),
      kind: restoreType.kind,
      spec: { ...rest, cluster: { name: cluster.name } },
    },
    metadata: {
      ...{ name: delegateName(resource), namespace: cluster.namespace ?? '' },
      annotations: { [requesterAnnotation]: `${namespace}/${resource.name}/${resource.uid}` },
    },
  };
  const why = `Restore ${cluster.namespace}/${object.metadata.name} does the work`;
  return {
    ...report('Running', 'Checking', why),
    steps: [partialStep('createRestore', { subject: object.metadata.name, why, args: { object } })],
  };
}

/** These messages are the tenant's own. The others may name the backup storage, the scratch cluster or other pods. */
const ownReasons: Reason[] = ['Checking', 'CopyingPart', 'Discarding', 'Queued', 'Searching', 'Undoing'];

function shownOf(
  spec: RestoreSpec,
  { pitrSince }: Delegation,
  delegate: NonNullable<Delegation['delegate']>,
): Plan {
  const { run, progress, generation, undo } = delegate;
  const more = `The cluster's owner finds more in the Restores of namespace ${spec.cluster.namespace}`;
  const awaitsUndo =
    undo &&
    run?.outcome?.kept !== undefined &&
    !run.outcome.isUndone &&
    run.undoFailure?.generation !== generation;
  if (run && (run.task === undefined || run.task === 'expire') && !awaitsUndo) {
    const window = pitrSince === undefined ? '' : `. PITR is possible since ${pitrSince}`;
    if (run.failure?.reason === 'RecoveryFailed' && !run.outcome)
      return report(
        'Failed',
        'RecoveryFailed',
        `the backup could not be recovered${run.request.at ? ` to ${run.request.at}${window}` : ''}. ${more}`,
      );
    if (run.failure?.reason === 'SearchFailed')
      return report('Failed', 'SearchFailed', `the archive could not be searched. ${more}`);
    return { ...ended(run, delegate, generation), ...(run.task && { requeueAfterMs: pollMs }) };
  }
  if (!progress)
    return awaitsUndo
      ? report('Running', 'Undoing', purposes.undo)
      : report('Running', 'Checking', purposes.check);
  if (ownReasons.includes(progress.reason)) return report('Running', progress.reason, progress.message);
  return report(
    'Running',
    progress.reason,
    progress.reason === 'Restoring' ? purposes.recover : `waiting for the cluster. ${more}`,
  );
}
