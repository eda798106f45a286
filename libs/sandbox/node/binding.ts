import type { KubeObject } from '../../kube/object.ts';
import { findImage, type ImageTable } from './images.ts';
import { unschedulable } from './scheduling.ts';
import { podSpecOf, podStatusOf, Waiting } from './spec.ts';
import { mergeConditions } from './status.ts';
import type { PvcFolder } from './volumes.ts';

export const nodeName = 'sandbox';

/** Records which programs a pod really runs, since the sandbox uses the machine's and not the image's. */
export const runsAnnotation = 'sandbox.quorate.io/runs';

/**
 * The pod as the scheduler and the kubelet would leave it: bound, with its address; or unschedulable, with the reason.
 */
export function bindPod(
  pod: KubeObject,
  node: {
    object: KubeObject | undefined;
    claimFolder: PvcFolder;
    images: ImageTable;
    hostAddress: string;
    podAddress: () => string;
    now: string;
  },
): KubeObject {
  const spec = podSpecOf(pod);
  const previous = podStatusOf(pod);
  const conditions = previous.conditions ?? [];
  try {
    const obstacle = unschedulable(pod, node.object);
    if (obstacle !== undefined) throw new Waiting('Unschedulable', obstacle);
    for (const { persistentVolumeClaim } of spec.volumes ?? []) {
      if (persistentVolumeClaim)
        node.claimFolder(pod.metadata.namespace ?? '', persistentVolumeClaim.claimName);
    }
  } catch (error) {
    if (!(error instanceof Waiting)) throw error;
    const why = { status: 'False', reason: error.reason, message: error.message } as const;
    const scheduled = mergeConditions(conditions, [{ type: 'PodScheduled', ...why }], node.now);
    return { ...pod, status: { ...previous, phase: 'Pending', conditions: scheduled } };
  }
  const address = node.podAddress();
  return {
    ...withPrograms(pod, node.images),
    spec: { ...spec, nodeName },
    status: {
      ...previous,
      phase: 'Pending',
      hostIP: node.hostAddress,
      hostIPs: [{ ip: node.hostAddress }],
      podIP: address,
      podIPs: [{ ip: address }],
      startTime: node.now,
      conditions: mergeConditions(conditions, [{ type: 'PodScheduled', status: 'True' }], node.now),
    },
  };
}

/** The pod with `runsAnnotation`; the same object if that is up to date. */
export function withPrograms(pod: KubeObject, images: ImageTable): KubeObject {
  const runs = programsOf(pod, images);
  const { annotations } = pod.metadata;
  if (runs === '' || annotations?.[runsAnnotation] === runs) return pod;
  return { ...pod, metadata: { ...pod.metadata, annotations: { ...annotations, [runsAnnotation]: runs } } };
}

/** Kubernetes only marks the pods of a lost node as not ready. */
export function withoutReady(pod: KubeObject, now: string): KubeObject {
  const status = podStatusOf(pod);
  const conditions = mergeConditions(status.conditions ?? [], [{ type: 'Ready', status: 'False' }], now);
  return { ...pod, status: { ...status, conditions } };
}

/** The pod as it is when its node comes back, before it is given its new address. */
export function withoutAddress(pod: KubeObject): KubeObject {
  const { podIP: _podIP, podIPs: _podIPs, ...status } = podStatusOf(pod);
  return { ...pod, status };
}

/** The distinct programs behind a pod's images. */
function programsOf(pod: KubeObject, images: ImageTable): string {
  const all = podSpecOf(pod).containers.flatMap(({ image = '', command = [] }) => {
    try {
      return findImage(images, image, command.length > 0).runs ?? [];
    } catch {
      // The container itself reports a missing image.
      return [];
    }
  });
  return [...new Set(all)].join(', ');
}
