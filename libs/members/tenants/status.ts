import { isError, isNotFound, messageOf } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { ActContext, StepAction, StepOutcome } from '../../reconciler/contract.ts';
import type { Deletion, Origin, Report } from '../facts/tenants.ts';
import type { Rules } from '../rules.ts';
import { bindingSecretOf } from './access.ts';
import { asksForDeletion, deleteDataFinalizer, ownsAnnotation } from './admission.ts';
import { tenantsAnnotation } from './observe.ts';
import { type TenantCondition, typeOf } from './resources.ts';
import { TakeoverRefusal } from './takeover.ts';

/** Writes on Users, Databases and Topics. The cluster's reconcile does that, so that 5,000 of them are one task in the queue. */

const concurrency = 8;

/** The resource has changed or is gone, which triggers another reconcile. */
function unlessOutdated(error: unknown): void {
  if (!isNotFound(error) && !isError(error, 'KUBE_CONFLICT')) throw error;
}

async function write(report: Report, nowMs: number, { kube, signal }: ActContext): Promise<void> {
  const { origin, verdict, finalizers, record, transition, isRefused, allowedRights } = report;
  const { kind, namespace, name, uid, generation: observedGeneration } = origin;
  const isReady = verdict.reason === 'Reconciled';
  const annotations =
    isReady && record ? { ...report.annotations, [ownsAnnotation]: record } : report.annotations;
  if (finalizers || annotations) {
    const ofFinalizers = finalizers && {
      resourceVersion: finalizers.resourceVersion,
      finalizers: finalizers.wanted,
    };
    await kube.patch(
      typeOf(kind),
      namespace,
      name,
      { metadata: { uid, annotations, ...ofFinalizers } },
      signal,
    );
  }
  const now = `${new Date(nowMs).toISOString().slice(0, 19)}Z`;
  const ready: TenantCondition = {
    ...{ type: 'Ready', status: isReady ? 'True' : 'False', ...verdict, observedGeneration },
    lastTransitionTime: transition?.isReady === isReady ? transition.time : now,
    lastUpdateTime: now,
  };
  const status = {
    ...{ conditions: [ready], observedGeneration, name: isRefused ? null : report.name },
    ...((origin.isRenamed || verdict.reason === 'AdoptionRefused') && { binding: null }),
    ...(kind === 'User' && { allowedRights: isRefused ? null : (allowedRights ?? null) }),
    ...(kind === 'User' && isReady && { binding: { name: bindingSecretOf(name) } }),
  };
  await kube.patchStatus(typeOf(kind), namespace, name, { metadata: { uid }, status }, signal);
}

export async function reportTenants(
  { reports, nowMs }: { reports: Report[]; nowMs: number },
  context: ActContext,
): Promise<StepOutcome> {
  const queue = reports.values();
  const failures: unknown[] = [];
  async function work(): Promise<void> {
    for (const report of queue)
      await write(report, nowMs, context)
        .catch(unlessOutdated)
        .catch((error: unknown) => failures.push(error));
  }
  await Promise.all(Array.from({ length: concurrency }, work));
  if (failures.length > 0) throw failures[0];
  return { outcome: 'done' };
}

export const recordTenants =
  (rules: Rules): StepAction<{ uid: string; namespaces: string[] }> =>
  async ({ uid, namespaces }, { key, kube, signal }) => {
    const metadata = { uid, annotations: { [tenantsAnnotation]: namespaces.join() || null } };
    await kube.patch(resourceTypeOf(rules.resource), key.namespace, key.name, { metadata }, signal);
    return { outcome: 'done' };
  };

class ReportedFailure extends Error {}

/** Runs a change for a resource, and reports its failure there. Without `origin`, the change is for the cluster's own spec. */
export async function onBehalfOf<Result>(
  { origin, name }: { origin?: Origin; name: string },
  {
    context,
    nowMs = 0,
    secrets = [],
  }: { context: ActContext; nowMs?: number | undefined; secrets?: string[] },
  change: () => Promise<Result> | Result,
): Promise<Result> {
  try {
    return await change();
  } catch (error) {
    if (!origin || context.signal.aborted) throw error;
    const text = secrets.reduce((rest, secret) => rest.replaceAll(secret, '(secret)'), messageOf(error));
    const reason = error instanceof TakeoverRefusal ? 'AdoptionRefused' : 'ChangeFailed';
    const verdict = { reason, message: text.slice(0, 500) } as const;
    await write({ origin, name, verdict }, nowMs, context).catch(() => Promise.reject(error));
    throw new ReportedFailure(`${origin.kind} ${origin.namespace}/${origin.name}: ${verdict.message}`);
  }
}

/** Ends a step at a resource's failure. The cluster is not Blocked by it, and the next reconcile leaves that resource out. */
export const unlessReported = (outcome: Promise<StepOutcome>): Promise<StepOutcome> =>
  outcome.catch((error: unknown) => {
    if (error instanceof ReportedFailure) return { outcome: 'nothing', detail: error.message };
    throw error;
  });

/** For a step in a team's namespace, where a quota or an immutable Secret can refuse it. */
export const forResource =
  <Args extends { origin: Origin }>(
    action: StepAction<Args>,
  ): StepAction<Args & { name: string; nowMs: number }> =>
  (args, context) =>
    unlessReported(onBehalfOf(args, { context, nowMs: args.nowMs }, () => action(args, context)));

/** Deletes the data if the very resource still asks for that, and then lets the resource go. */
export async function deleteData(
  deletion: Deletion,
  acting: { context: ActContext; nowMs?: number | undefined },
  drop: (name: string) => Promise<unknown> | undefined,
): Promise<void> {
  const { kube, signal } = acting.context;
  const { kind, namespace, name, uid, generation } = deletion.origin;
  const object = await kube.get(typeOf(kind), namespace, name, signal);
  const { uid: foundUid, generation: found = 0, finalizers = [], resourceVersion } = object?.metadata ?? {};
  if (!object || foundUid !== uid || found !== generation || !asksForDeletion(object)) return;
  const { record } = deletion;
  if (record && object.metadata.annotations?.[ownsAnnotation] === undefined) {
    // Its only evidence is that it is Ready, which a failure would end.
    const annotations = { [ownsAnnotation]: record };
    await kube.patch(typeOf(kind), namespace, name, { metadata: { uid, annotations } }, signal);
    return;
  }
  await onBehalfOf(deletion, acting, () => drop(deletion.name));
  const metadata = {
    uid,
    resourceVersion,
    finalizers: finalizers.filter((each) => each !== deleteDataFinalizer),
  };
  await kube.patch(typeOf(kind), namespace, name, { metadata }, signal).catch(unlessOutdated);
}
