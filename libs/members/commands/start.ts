import type { ClusterStatus, Reason } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { startingPhase } from '../../reconciler/maintenance.ts';
import { isServing } from '../health/model.ts';
import { servesIn } from '../health/serving.ts';
import { recordState } from '../objects/record-state.ts';
import type { Choice, World } from '../world.ts';

/**
 * Reports the start of a cluster after `spec.stopped` is unset. Pure.
 *
 * Every runbook recreates the pods of members that have a PVC, so the start needs no steps of its own. But the runbook would report
 * it as an outage. So this file keeps the runbook's steps, and replaces its reason with `Starting`.
 *
 * The stored state `notes.stop` tracks the progress: stop.ts sets it, this file adds `startedAtMs`, and removes it at the end.
 */

const timeoutMs = 10 * 60_000;

const wasStopped = ({ notes, shared, template }: World): boolean =>
  notes?.stop !== undefined && !shared?.stopped && !template.paused;

/** The start has succeeded, has timed out, or a pod has a problem. From then on, the runbook's own report is shown. */
function isOver(world: World): boolean {
  const { pods, notes, nowMs } = world;
  const isLate = Math.abs(nowMs - (notes?.stop?.startedAtMs ?? nowMs)) > timeoutMs;
  // A new pod is unschedulable for a moment, while the scheduler finds its volume.
  const isFailing = pods.some(({ hindrance }) => hindrance && nowMs - hindrance.sinceMs > 5000);
  return isLate || isFailing || (isServing(world) && pods.every((pod) => servesIn(world, pod)));
}

/** `choice`: what the runbook would do. */
export function starting(world: World, choice: Choice): Choice | undefined {
  const { notes, pods, nowMs } = world;
  if (!notes || !wasStopped(world)) return undefined;
  const [reason, { blocked, ...decided }] = choice;
  const { steps = [], requeueAfterMs = 1000 } = decided;
  // Something keeps the cluster from starting at all, such as a lost Secret. The runbook's report of that must stay visible.
  if (blocked && pods.length === 0 && steps.length === 0) return undefined;
  const { stop, ...withoutStop } = notes;
  if (isOver(world)) {
    const step = recordState(world, withoutStop, 'the start after a stop has ended');
    return [reason, { ...choice[1], message: step.why, steps: [step], requeueAfterMs: 100 }];
  }
  const withStartTime = { ...withoutStop, stop: { startedAtMs: nowMs } };
  const recordStart = stop?.startedAtMs
    ? []
    : [recordState(world, withStartTime, 'spec.stopped is unset: recording the start')];
  const message = `starting after a stop: ${counted(pods.filter((pod) => servesIn(world, pod)).length, 'member is', 'members are')} ready`;
  return [
    'Starting',
    {
      ...decided,
      class: 'request',
      message,
      steps: [...recordStart, ...steps],
      requeueAfterMs: Math.min(requeueAfterMs, 1000),
    },
  ];
}

export function startingStatus(world: World, reason: Reason, status: ClusterStatus): ClusterStatus {
  return wasStopped(world) && reason === 'Starting' ? { ...status, phase: startingPhase } : status;
}
