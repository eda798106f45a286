import { sharedStep } from '../steps/builder.ts';
import type { Decided, World } from '../world.ts';
import { restartedAnnotation } from './spec.ts';
import { adoptionOf } from './stage.ts';
import { parseWorkload } from './workloads.ts';

/** The one restart of a source that `restartSource` allows. Pure. */

/** The source pod's report may be from before the restart. */
const startMs = 120_000;

/** `mount`: the mount point of the source's data. Returns why it needs a person, or what to do. */
export function sourceRestart(world: World, mount: string): string | Decided {
  const { adopt, workloads = [], sourcePod: pod } = adoptionOf(world) ?? {};
  const [reference, workload] = workloads[0] ?? [];
  const otherwise = 'restart it yourself; or delete this cluster, and adopt with the method dump';
  if (!adopt?.restartSource || !reference || !workload) return `the source needs a restart: ${otherwise}`;
  if (!workload.pvcMounts.includes(mount))
    return `the source's data in ${mount} is on no PVC, and a restart would lose it: delete this cluster, and adopt with the method dump`;
  const waits = { message: `waiting for ${reference} to restart`, requeueAfterMs: 1000 };
  if (!pod) return waits;
  const { uid, resourceVersion, restartedPod } = workload;
  const subject = pod.name;
  if (restartedPod === null) {
    const patch = { metadata: { uid, resourceVersion, annotations: { [restartedAnnotation]: pod.uid } } };
    const why = `${reference}: its pod ${subject} is restarted once`;
    const step = sharedStep('recordRestart', { subject, why, args: { ...parseWorkload(reference), patch } });
    return { message: why, steps: [step], requeueAfterMs: 100 };
  }
  if (restartedPod === pod.uid) {
    const why = `pod ${subject}: is restarted with the settings for replication`;
    const args = { type: 'pod', name: subject, uid: pod.uid } as const;
    return { ...waits, steps: [sharedStep('restartSource', { subject, why, args })] };
  }
  return world.nowMs - pod.createdAtMs < startMs
    ? waits
    : `${reference} was restarted once, and still needs a restart: ${otherwise}`;
}
