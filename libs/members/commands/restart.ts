import type { PodFact } from '../facts/facts.ts';
import type { Cause } from '../feature.ts';
import type { World } from '../world.ts';

/** A rolling restart on request. The engine's rolling update does it, as for a changed pod setting. Pure. */

export function isRestartDue({ resource, nowMs }: World, { createdAtMs }: PodFact): boolean {
  const atMs = resource.commands?.restartAtMs;
  return atMs !== undefined && atMs <= nowMs && createdAtMs !== undefined && createdAtMs < atMs;
}

/** The pod is older than the present stage of a rotation, see rotation/plan.ts. */
export const isRestartDueForRotation = ({ notes }: World, { createdAtMs }: PodFact): boolean =>
  createdAtMs !== undefined && createdAtMs < (notes?.rotation?.sinceMs ?? 0);

/** The time of a restart that is yet to start. */
export function nextRestartMs({ resource, nowMs }: World): number | undefined {
  const atMs = resource.commands?.restartAtMs;
  return atMs !== undefined && atMs > nowMs ? atMs : undefined;
}

export const invalidTimes = ({ resource }: World): Cause[] =>
  (resource.commands?.invalid ?? []).map((object) => ({
    reason: 'AnnotationInvalid',
    object,
    problem: 'the value of this annotation is not a time, so it is ignored',
    action: 'write it as in 2026-01-31T12:00:00Z, or remove the annotation',
    sinceMs: 0,
  }));
