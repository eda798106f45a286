import { describeError, isError } from '../../libs/errors/catalogue.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { parseKey } from '../../libs/kube/key.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { type KubeObject, resourceTypes } from '../../libs/kube/object.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { nextFailovers } from '../../libs/reconciler/failovers.ts';
import { nextStatus, shareOf, statusPatch, type WrittenStatus } from '../../libs/reconciler/next-status.ts';
import { eventsOf } from './events.ts';

/** The limit on retries after a conflict. */
const attempts = 10;

export interface Writing {
  kube: Kube;
  engines: Engine[];
  /** The decisions about the same cluster that were recorded after this one, as of the call or later. */
  later: () => AsyncIterable<Decision>;
  now: () => Date;
}

/**
 * Writes a decision's status, then its Events. It checks the resource's uid, and skips no-op writes.
 *
 * Observers need no leader or lock, and the status never regresses, even if records arrive twice or out of order. The
 * resource is read (a), then the later decisions (b), and their combined status is written with the resourceVersion
 * from (a) as a precondition (c). If a later decision was written before (a), then (b) finds it. If after, (c) fails
 * and is retried. No decision is missed, because records are redelivered until acknowledged.
 *
 * Stream order is reconcile order, because a reconcile holds its lock until its record is stored. A late record is
 * followed by another reconcile (services/worker/outbox.ts). A record with `nothingNew` counts as a later decision, but
 * is not written itself. If an earlier one is written just before it, that write triggers another reconcile.
 *
 * Throws as `Kube` does, and is safe to retry at any time. It succeeds without writing if a later decision supersedes
 * it, so records do not pile up while a status is rejected.
 */
export async function writeDecision(writing: Writing, decision: Decision): Promise<void> {
  try {
    await write(writing, decision);
  } catch (error) {
    const isRefused = !describeError(error).retryable;
    if (isRefused && (await latestDecisions(decision, writing.later)).length === 0) return;
    throw error;
  }
}

async function write({ kube, engines, later, now }: Writing, decision: Decision): Promise<void> {
  const key = parseKey(decision.key);
  const engine = engines.find(({ name }) => name === key?.engine);
  if (!key || !engine || !decision.resource) return;
  const type = resourceTypeOf(engine.resource);
  for (let attempt = 1; ; attempt++) {
    const resource = await kube.get(type, key.namespace, key.name);
    if (!resource || resource.metadata.uid !== decision.resource.uid) return;
    const before = (resource['status'] ?? {}) as WrittenStatus;
    const nowIso = `${now().toISOString().slice(0, 19)}Z`;
    // Most decisions leave the status unchanged, and need no check for later ones.
    const isNews = nextStatus(before, [decision], nowIso) !== undefined;
    // Later decisions may no longer show that a primary was lost, or that its restart was planned.
    const isLasting = nextFailovers(before.failovers, decision) !== before.failovers;
    const after = !isNews
      ? undefined
      : nextStatus(before, await latestDecisions(decision, later, isLasting), nowIso);
    try {
      if (after) {
        const { uid, resourceVersion } = resource.metadata;
        await kube.patchStatus(type, key.namespace, key.name, {
          metadata: { uid, resourceVersion },
          status: statusPatch(before, after),
        });
      }
      await writeEvents(kube, eventsOf(decision, resource, before, after));
      return;
    } catch (error) {
      if (!isError(error, 'KUBE_CONFLICT') || attempt >= attempts) throw error;
    }
  }
}

/**
 * The decision and its successors, or none if one supersedes it. A lost task or another uid supersedes nothing,
 * and nothing supersedes a decision that `isLasting`.
 */
async function latestDecisions(
  decision: Decision,
  later: Writing['later'],
  isLasting = false,
): Promise<Decision[]> {
  if (shareOf(decision) === 'nothing') return [];
  const standing = [decision];
  for await (const next of later()) {
    if (next.resource?.uid !== decision.resource?.uid) continue;
    if (shareOf(next) === 'everything' && !isLasting) return [];
    standing.push(next);
  }
  return standing;
}

/**
 * Errors that skip an Event: it already exists, its namespace is terminating, or it is rejected. The status has what
 * matters.
 */
const forgoing = [
  'KUBE_EXISTS',
  'KUBE_FORBIDDEN',
  'KUBE_REFUSED',
  'KUBE_INVALID',
  'KUBE_QUOTA_EXCEEDED',
  'KUBE_ADMISSION_REFUSED',
  'KUBE_WEBHOOK_FAILED',
] as const;

async function writeEvents(kube: Kube, events: KubeObject[]): Promise<void> {
  for (const event of events) {
    try {
      await kube.create(resourceTypes.event, event);
    } catch (error) {
      if (!forgoing.some((code) => isError(error, code))) throw error;
    }
  }
}
