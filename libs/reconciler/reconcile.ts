import { currentObject, withCurrentObjects } from '../compat/objects.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypeOf } from '../kube/definition.ts';
import { type ClusterKey, formatKey } from '../kube/key.ts';
import type { Kube } from '../kube/kube.ts';
import type { KubeObject, ResourceType } from '../kube/object.ts';
import {
  accepting,
  invalidEdit,
  isAccepted,
  isDatabase,
  refusedEdit,
  withAcceptedSpec,
} from './accepted-spec.ts';
import { act, checkHeld, describeFailure } from './act.ts';
import { hasApproval, inForce, type Ruling, requiresApproval, rule } from './approval.ts';
import { type Attempt, attemptsOn, unrecorded } from './attempts.ts';
import { type Elsewhere, elsewhere, mainChannel } from './channel.ts';
import { withCommandsOf } from './command-fields.ts';
import type { Engine, Plan } from './contract.ts';
import { decide } from './decide.ts';
import { type Approval, type Decision, decisionFormat } from './decision.ts';
import { runObserve, shortened } from './engine-calls.ts';
import { healthOf } from './health.ts';
import { withInheritedMetadata } from './inherited-metadata.ts';
import { nextStatus, type WrittenStatus } from './next-status.ts';
import { patchAsRead } from './patch.ts';
import { leftAlone, notOurs, type Scope } from './scope.ts';
import { redact } from './secrets.ts';
import { exceededLimit } from './spec-limits.ts';
import type { Annotate } from './step.ts';

export interface ReconcileOptions {
  engine: Engine;
  kube: Kube;
  key: ClusterKey;
  scope: Scope;
  /** IDs of the events that triggered the reconcile. */
  wokenBy: string[];
  /** Consecutive failed reconciles before this one. */
  failures?: number;
  /** Unique ID of the reconcile in records and logs. */
  id: string;
  traceId: string;
  /** Set if the trace is sampled. */
  spanId?: string;
  worker: string;
  /** Key for the digests that replace secrets in the record, see `redact`. */
  digestKey: string;
  now: () => number;
  /** Aborted when this worker no longer holds the task. */
  signal: AbortSignal;
  /** Without it, work that has ended an earlier process is tried again like any other. */
  attempt?: Attempt;
}

/**
 * Runs one reconcile and always returns its record. It never throws: a failure becomes the record's `error`, TASK_LOST
 * if the signal was aborted. Only the record is redacted. A plan may pass on or compare a secret but never inspect it,
 * so the redacted record replays to the same plan.
 */
export const runReconcile = (options: ReconcileOptions): Promise<Decision> =>
  attemptReconcile(options, maxAcceptances);

/** A mutating webhook may drop the annotation each time. The reconcile goes on without it then. */
const maxAcceptances = 3;

async function attemptReconcile(options: ReconcileOptions, acceptancesLeft: number): Promise<Decision> {
  const { engine, key, now, signal } = options;
  const kube = withCurrentObjects(options.kube);
  /** A redacted JSON copy. */
  const recorded = <Value>(value: Value): Value => redact(plainJson(value), options.digestKey);
  const type = resourceTypeOf(engine.resource);
  const startedMs = now();
  const decision: Decision = {
    format: decisionFormat,
    id: options.id,
    kube: kube.id,
    key: formatKey(key),
    engine: { name: engine.name, version: engine.version },
    worker: options.worker,
    wokenBy: options.wokenBy,
    ...(options.failures && { failures: options.failures }),
    traceId: options.traceId,
    ...(options.spanId !== undefined && { spanId: options.spanId }),
    time: new Date(startedMs).toISOString(),
    spec: null,
    facts: null,
    nowMs: startedMs,
    steps: [],
    durationMs: { observe: 0, plan: 0, act: 0 },
  };
  try {
    const read = await options.kube.get(type, key.namespace, key.name, signal);
    if (read) decision.resource = identify(read);
    const { channel = mainChannel } = options.scope;
    // A deleted resource names no channel. Any worker of the main channel cleans up after it, as Kubernetes would.
    if (!read && channel !== mainChannel) return decision;
    const why = read && leftAlone(options.scope, engine.resource, read);
    const other: Elsewhere | undefined =
      why === undefined ? read && elsewhere(channel, read.metadata) : { why };
    if (read && other) {
      const { handOver } = other;
      decision.resource = { ...identify(read), leftAlone: other.why, ...(handOver && { handOver }) };
      const plan = notOurs(other.why, handOver);
      decision.plan = plainJson(plan);
      const handing = { ...engine, steps: { handOver: annotate(type, read) } };
      const acted = await act(handing, plan.steps, { key, kube, signal }, now, []);
      return { ...decision, steps: acted.records, ...(acted.error && { error: acted.error }) };
    }
    let stored = read && currentObject(read);
    const completion = await engine.complete?.({ key, kube, resource: stored, signal });
    if (completion) {
      checkHeld(signal);
      const written = await completion.store({ key, kube, signal });
      if (written === 'moved' && acceptancesLeft > 0)
        return await attemptReconcile(options, acceptancesLeft - 1);
      stored = written === 'moved' ? completion.resource : written;
      decision.resource = identify(stored);
    }
    const planFor = async (resource: KubeObject | undefined) => {
      const facts = await runObserve(engine, { key, kube, resource, signal });
      // They are plain JSON already.
      decision.facts = redact(facts, options.digestKey);
      decision.nowMs = now();
      decision.durationMs.observe = decision.nowMs - startedMs;
      checkHeld(signal);

      const given = resource && (resource['spec'] ?? {});
      decision.spec = recorded(given ?? null);
      const deleting = resource?.metadata.deletionTimestamp !== undefined;
      const { spec, plan } = decide(engine, { spec: given, deleting, facts, nowMs: decision.nowMs });
      decision.spec = recorded(spec ?? null);
      decision.plan = recorded(plan);
      return { resource, given, facts, plan };
    };
    const attempt = attemptsOn(stored, options.attempt ?? unrecorded);
    const planned = await attempt('the observation', () => planInForce(engine, stored, planFor));
    const { edited, refusal, resource, given, facts, plan } = planned;
    const isNew = edited && isDatabase(engine) && !requiresApproval(edited) && !isAccepted(edited);
    if (isNew && plan.status && acceptancesLeft > 0) {
      // Record the spec before acting on it, so that the cluster never reverts to an older one. The write invalidates
      // the plan's preconditions.
      checkHeld(signal);
      await annotate(type, edited)(accepting(edited), { key, kube, signal });
      return await attemptReconcile(options, acceptancesLeft - 1);
    }
    const health = plan.status && healthOf(engine, facts);
    if (health) decision.health = health;
    const plannedMs = now();
    decision.durationMs.plan = plannedMs - decision.nowMs;

    const ruling: Ruling | undefined = refusal
      ? { approval: refusal }
      : edited && rule(engine, edited, facts, plan);
    if (ruling) decision.approval = ruling.approval;
    const acting =
      edited && ruling?.steps ? { ...engine, steps: { acceptSpec: annotate(type, edited) } } : engine;
    const known = [given, edited?.['spec'], facts];
    const context = { key, kube: withInheritedMetadata(kube, key, resource), resource, signal };
    const acted = await act(acting, ruling?.steps ?? plan.steps, context, now, known, attempt);
    decision.steps = acted.records;
    if (acted.error) decision.error = acted.error;
    decision.durationMs.act = now() - plannedMs;
    if (read && isNothingNew(decision, read)) decision.nothingNew = true;
  } catch (error) {
    const failure = describeFailure(error, signal);
    decision.error = { ...failure, message: shortened(failure.message) };
  }
  return decision;
}

/** Plans for the spec that is in force. If the edited one is refused, that is the accepted one, and `refusal` says why. */
export async function planInForce<Planned extends { plan: Plan }>(
  engine: Engine,
  stored: KubeObject | undefined,
  planFor: (resource: KubeObject | undefined) => Promise<Planned>,
): Promise<Planned & { edited?: KubeObject; refusal?: Approval }> {
  if (!stored) return planFor(undefined);
  const invalid = invalidEdit(engine, stored['spec']);
  const instead = invalid && withAcceptedSpec(engine, stored);
  if (instead) return { ...(await planFor(instead)), refusal: invalid };

  const edited = fit(stored);
  const current = inForce(engine, edited);
  // The planner judges an approved edit, so that no refused spec is ever accepted. That takes a second observation.
  const judged =
    current !== edited && isDatabase(engine) && hasApproval(edited)
      ? (await planFor(withCommandsOf(engine, edited, current))).plan
      : undefined;
  if (judged?.blocked && !judged.status)
    return {
      ...(await planFor(current)),
      refusal: refusedEdit(judged.reason, judged.blocked.evidence, judged.blocked.action),
    };
  const planned = { ...(await planFor(current)), edited };
  // A plan without a status refuses the spec as a whole, e.g. for the limits of its preset.
  const { reason, status, blocked } = planned.plan;
  const accepted = blocked && !status && !isAccepted(edited) && withAcceptedSpec(engine, edited);
  if (!accepted) return planned;
  const healing = await planFor(accepted);
  return healing.plan.status
    ? { ...healing, refusal: refusedEdit(reason, blocked.evidence, blocked.action) }
    : healing;
}

/** The status is read only here, after acting. A later change to it triggers another reconcile. */
const isNothingNew = (decision: Decision, { status = {} }: KubeObject): boolean =>
  decision.steps.length === 0 &&
  decision.error === undefined &&
  nextStatus(status as WrittenStatus, [decision], `${decision.time.slice(0, 19)}Z`) === undefined;

/** Writes annotations on the resource, unless it has changed since it was read. */
const annotate =
  (type: ResourceType, { metadata: { uid = '', resourceVersion } }: KubeObject): Annotate =>
  (annotations, context) =>
    patchAsRead(type, { metadata: { uid, resourceVersion, annotations } }, context);

/** Throws SPEC_UNFIT, unless the resource is being deleted: then the unfit spec is dropped. */
function fit(resource: KubeObject): KubeObject {
  const unfit = exceededLimit(resource['spec']);
  if (unfit === undefined) return resource;
  if (resource.metadata.deletionTimestamp === undefined) throw new QuorateError('SPEC_UNFIT', unfit);
  return { ...resource, spec: {} };
}

function identify({ metadata }: KubeObject): NonNullable<Decision['resource']> {
  const { uid = '', generation = 0, resourceVersion = '', deletionTimestamp } = metadata;
  return { uid, generation, resourceVersion, ...(deletionTimestamp !== undefined && { deleting: true }) };
}

/** A JSON round trip, so that the record holds exactly what the plan saw. */
function plainJson<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value)) as Value;
}
