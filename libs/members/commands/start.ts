import type { ClusterStatus } from '../../reconciler/contract.ts';
import { startingPhase } from '../../reconciler/maintenance.ts';
import { servesIn } from '../facts/serving.ts';
import { recordState } from '../steps/plan.ts';
import type { Choice, World } from '../world.ts';

/**
 * Every runbook recreates the pods of members that have a PVC, so a start after `spec.stopped` needs no step of its own.
 * But the runbook takes it for an outage. This file reports it as a start, while it goes well. Pure.
 */

const timeoutMs = 10 * 60_000;

const wasStopped = ({ notes, shared, template }: World): boolean =>
  notes?.wasStopped === true && !shared?.stopped && !template.paused;

function isStarting(world: World, [, { steps = [] }]: Choice, { conditions }: ClusterStatus): boolean {
  const { pods, nowMs } = world;
  if (pods.length === 0) return steps.some(({ step }) => step === 'createPod');
  // A new pod is unschedulable for a moment, while the scheduler finds its volume.
  const isFailing = pods.some(({ hindrance }) => hindrance && nowMs - hindrance.sinceMs > 5000);
  const isLate = pods.some(({ createdAtMs = 0, deleting }) => !deleting && nowMs - createdAtMs > timeoutMs);
  const isAvailable = conditions.some(({ type, status }) => type === 'Available' && status === 'True');
  return !isFailing && !isLate && !(isAvailable && pods.every((pod) => servesIn(world, pod)));
}

/** `report` gives the engine's own status. */
export function withStart(world: World, choice: Choice, report: () => ClusterStatus): Choice {
  const { notes, pods } = world;
  if (!notes || !wasStopped(world)) return choice;
  const [reason, { blocked: _, ...decided }] = choice;
  if (isStarting(world, choice, report())) {
    const ready = pods.filter((pod) => servesIn(world, pod)).length;
    const message = `starting after a stop: ${ready} members are ready`;
    return [
      'Starting',
      { ...decided, message, requeueAfterMs: Math.min(decided.requeueAfterMs ?? 1000, 1000) },
    ];
  }
  if (decided.steps?.length || pods.length === 0) return choice;
  const { wasStopped: _over, ...rest } = notes;
  return [reason, { ...choice[1], steps: [recordState(world, rest, 'the start after a stop has ended')] }];
}

export function startingStatus(world: World, reason: string, status: ClusterStatus): ClusterStatus {
  return wasStopped(world) && reason === 'Starting' ? { ...status, phase: startingPhase } : status;
}
