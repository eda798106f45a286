import type { Reason } from '../../reconciler/contract.ts';
import { isUnscheduled, type PodFact } from '../facts/facts.ts';
import type { Cause } from '../feature.ts';
import { allPvcsOf } from '../storage/extra-volumes/view.ts';
import type { World } from '../world.ts';

/**
 * Causes for the condition Degraded where nothing has failed, but something takes too long: a pod that is not ready, or a volume
 * that does not grow. Each `sinceMs` is the time from which the wait counts as too long, so it may be in the future. degraded.ts
 * reports the cause only after that. Pure.
 */

const minuteMs = 60_000;

export function waitingCause({ facts }: World, pod: PodFact): Cause[] {
  const { name: object, uid, unreadySinceMs, startingSinceMs, hasRun, hindrance, restores } = pod;
  const { error } = (facts.members[object] ?? {}) as { error?: string };
  const warning = facts.warnings?.[uid];
  const cause = (reason: Reason, what: string, sinceMs: number, command: string): Cause[] => {
    const problem = [what, pod.sidecarTrouble ?? error ?? warning].filter(Boolean).join(': ');
    return [{ reason, object, problem, action: `see what it waits for: kubectl ${command} POD`, sinceMs }];
  };
  if (pod.sidecar)
    return cause(
      'MemberNotReady',
      'its database is ready, but its pod is not',
      pod.sidecar.sinceMs + minuteMs,
      'describe pod',
    );
  if (unreadySinceMs !== undefined)
    return cause(
      'MemberNotReady',
      'it is running, but has been unready for at least a minute',
      unreadySinceMs + minuteMs,
      'logs',
    );
  if (isUnscheduled(pod) && pod.createdAtMs !== undefined)
    return cause('PodNotStarting', 'no scheduler has taken it', pod.createdAtMs + minuteMs, 'describe pod');
  // pod-causes.ts reports a container that has a problem and does not run.
  if (startingSinceMs === undefined || (hindrance && hindrance.runsSinceMs === null)) return [];
  // Cloning a member, pulling an image and downloading a backup take time.
  if (hasRun)
    return cause(
      'MemberNotReady',
      'it is running, but has not become ready in ten minutes',
      startingSinceMs + 10 * minuteMs,
      'logs',
    );
  // The download of a backup has no time limit.
  if (restores && !warning) return [];
  const sinceMs = startingSinceMs + (warning ? 1 : 10) * minuteMs;
  return cause('PodNotStarting', 'its container has not started', sinceMs, 'describe pod');
}

export const growthCauses = (world: World): Cause[] =>
  allPvcsOf(world).flatMap(({ name, member = name, uid, size, growing, deleting }): Cause[] => {
    if (!growing || deleting) return [];
    const words = world.facts.warnings?.[uid] ?? (growing.words || 'no resizer has started the expansion');
    const action = growing.words.includes('FileSystemResizePending')
      ? `this driver expands a file system only when its pod starts: kubectl delete pod ${member}`
      : `see what the storage driver needs: kubectl describe pvc ${name}`;
    const problem = `it has ${growing.capacity} of ${size}: ${words}`;
    return [
      {
        reason: 'VolumeNotGrown',
        object: `PVC ${name}`,
        problem,
        action,
        sinceMs: growing.sinceMs + 2 * minuteMs,
      },
    ];
  });

/** For members that have left a working quorum without a restart, and cannot say why. */
export const droppedOutCauses = (pods: PodFact[]): Cause[] =>
  pods.flatMap(({ name: object, unreadySinceMs }): Cause[] => {
    if (unreadySinceMs === undefined) return [];
    const problem =
      'it runs, but does not rejoin the quorum of the others. Its volume may hang, or its network be cut';
    const action =
      'check the storage behind its volume with kubectl describe pod POD, and read kubectl logs POD';
    return [{ reason: 'MemberHung', object, problem, action, sinceMs: unreadySinceMs + minuteMs / 2 }];
  });
