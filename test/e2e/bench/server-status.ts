import type { KubeObject } from '../../../libs/kube/object.ts';

interface ContainerStatus {
  name: string;
  containerID?: string;
  restartCount: number;
  state?: object;
}

/** The status of the pod's first container. The kubelet sorts the statuses by name, so a sidecar's may come first. */
export function serverStatusOf(pod: KubeObject): ContainerStatus | undefined {
  const [first] = (pod['spec'] as { containers?: { name: string }[] } | undefined)?.containers ?? [];
  const status = pod['status'] as { containerStatuses?: ContainerStatus[] } | undefined;
  return status?.containerStatuses?.find(({ name }) => name === first?.name);
}
