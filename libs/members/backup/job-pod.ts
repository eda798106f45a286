import { type KubeCondition, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { readWarnings } from '../facts/events.ts';
import { timeOf } from '../facts/time.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import { readAs } from '../state/annotation.ts';
import type { BackupPodFact } from './facts.ts';
import { dataRead, failed, found, taken, verified } from './job.ts';
import { partialReport } from './partial/job.ts';
import { ownContainer } from './pod.ts';

/** Reads the state of a backup, restore or drill pod. */

interface PodStatus {
  phase?: string;
  podIP?: string;
  conditions?: KubeCondition[];
  containerStatuses?: {
    name: string;
    state?: {
      waiting?: { reason?: string; message?: string };
      terminated?: { exitCode?: number; message?: string; finishedAt?: string };
    };
  }[];
}

interface PodSpec {
  nodeName?: string;
  readinessGates?: unknown[];
  restartPolicy?: string;
  volumes?: {
    name: string;
    ephemeral?: object;
    secret?: { secretName: string; optional?: boolean };
    persistentVolumeClaim?: { claimName: string };
  }[];
}

export const statusOf = (pod: KubeObject): PodStatus => (pod['status'] ?? {}) as PodStatus;

const specOf = (pod: KubeObject): PodSpec => (pod['spec'] ?? {}) as PodSpec;

const conditionOf = (pod: KubeObject, wanted: string): KubeCondition | undefined =>
  statusOf(pod).conditions?.find(({ type }) => type === wanted);

export const isReady = (pod: KubeObject): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True' || pod.metadata.labels?.[labels.serving] !== undefined;

export const mountsPvc = (pod: KubeObject, name: string): boolean =>
  (specOf(pod).volumes ?? []).some((each) => each.persistentVolumeClaim?.claimName === name);

/** A member's PVC has the name of its pod. */
export const hasOwnPvc = (pod: KubeObject): boolean => mountsPvc(pod, pod.metadata.name);

/** The node controller clears only Ready. A kubelet would clear ContainersReady with it. */
export function lostNodeOf(pod: KubeObject): Pick<BackupPodFact, 'isOnLostNode'> {
  const isLost =
    conditionOf(pod, 'Ready')?.status === 'False' && conditionOf(pod, 'ContainersReady')?.status === 'True';
  return isLost && !specOf(pod).readinessGates?.length ? { isOnLostNode: true } : {};
}

export async function readJobPod(pod: KubeObject, context: ObserveContext): Promise<BackupPodFact> {
  const fact = podFact(pod);
  if (fact.phase !== 'Pending') return fact;
  const unbound = await unboundPvcOf(pod, fact, context);
  if (unbound !== undefined || fact.trouble !== null) return { ...fact, trouble: unbound ?? fact.trouble };
  // Its status only says ContainerCreating, whatever it waits for.
  const { kube, key, signal } = context;
  for (const { secret } of specOf(pod).volumes ?? [])
    if (
      secret &&
      !secret.optional &&
      !(await kube.get(resourceTypes.secret, key.namespace, secret.secretName, signal))
    )
      return { ...fact, trouble: `there is no Secret ${secret.secretName} in namespace ${key.namespace}` };
  const { warnings } = await readWarnings(context, [{ uid: fact.uid, sinceMs: fact.createdAtMs }]);
  return { ...fact, trouble: warnings?.[fact.uid] ?? null };
}

/** Why one of its ephemeral volumes is not provisioned. Only Events tell: those of the PVC, or of the pod while there is no PVC. */
async function unboundPvcOf(
  pod: KubeObject,
  fact: BackupPodFact,
  context: ObserveContext,
): Promise<string | undefined> {
  const { kube, key, signal } = context;
  for (const volume of (specOf(pod).volumes ?? []).filter(({ ephemeral }) => ephemeral)) {
    const name = `${fact.name}-${volume.name}`;
    const claim = await kube.get(resourceTypes.claim, key.namespace, name, signal);
    if (claim && statusOf(claim).phase === 'Bound') continue;
    const uid = claim?.metadata.uid ?? fact.uid;
    const { warnings } = await readWarnings(context, [{ uid, sinceMs: fact.createdAtMs }]);
    if (warnings?.[uid]) return `PVC ${name} is not bound: ${warnings[uid]}`;
  }
  return undefined;
}

function podFact(pod: KubeObject): BackupPodFact {
  const { name, uid = '', deletionTimestamp, creationTimestamp } = pod.metadata;
  const { phase: ofPod = 'Pending', podIP, containerStatuses = [] } = statusOf(pod);
  const { waiting, terminated } = containerStatuses.find((each) => each.name === ownContainer)?.state ?? {};
  const madeFor = pod.metadata.annotations?.[madeForAnnotation];
  const isOver = terminated && specOf(pod).restartPolicy === 'Never';
  const phase = isOver ? (terminated.exitCode === 0 ? 'Succeeded' : 'Failed') : ofPod;
  const words = terminated?.message?.trim().split('\n').at(-1) ?? '';
  const scheduled = conditionOf(pod, 'PodScheduled');
  const isBeginning = waiting?.reason === 'ContainerCreating' || waiting?.reason === 'PodInitializing';
  const unscheduled = scheduled?.status === 'False' ? scheduled.message : undefined;
  const held = waiting && !isBeginning ? `${waiting.reason}: ${waiting.message ?? ''}` : undefined;
  const read = phase === 'Succeeded' ? readAs(dataRead, words) : null;
  const { isWhole = false, at, needs } = (phase === 'Succeeded' && readAs(verified, words)) || {};
  const newest = phase === 'Succeeded' ? readAs(found, words) : null;
  return {
    name,
    uid,
    deleting: deletionTimestamp !== undefined,
    phase,
    createdAtMs: timeOf(creationTimestamp),
    ip: podIP || null,
    endedAtMs: terminated?.finishedAt === undefined ? null : Date.parse(terminated.finishedAt),
    taken: phase === 'Succeeded' ? readAs(taken, words) : null,
    isVerified: isWhole,
    ...(at && { at }),
    ...(needs && { needs }),
    ...read,
    ...(newest && { found: newest }),
    ...(phase === 'Succeeded' && readAs(partialReport, words)),
    failed: phase === 'Failed' ? readAs(failed, words) : null,
    trouble: unscheduled ?? held ?? null,
    ...(phase === 'Pending' && !scheduled && !specOf(pod).nodeName && { isUnscheduled: true }),
    ...(phase === 'Running' && conditionOf(pod, 'Ready')?.status === 'False' && { isUnready: true }),
    ...(madeFor !== undefined && { madeFor }),
  };
}
