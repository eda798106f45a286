import type { MemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';

/** Gives services what clients outside the simulated Kubernetes come to. `next` gives a number that nothing else has. */
export function exposeServices(kube: MemoryKube, next: () => number): void {
  for (const service of kube.kept(resourceTypes.service)) {
    const { type = '', ports = [] } = service['spec'] as { type?: string; ports?: { nodePort?: number }[] };
    if (!['LoadBalancer', 'NodePort'].includes(type)) continue;
    for (const port of ports) port.nodePort ??= 30_000 + next();
  }
}
