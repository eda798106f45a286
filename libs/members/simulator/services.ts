import type { MemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';

/** Assigns external addresses to simulated Services. `next` returns a unique number. */
export function exposeServices(kube: MemoryKube, next: () => number): void {
  for (const service of kube.kept(resourceTypes.service)) {
    const { type = '', ports = [] } = service['spec'] as { type?: string; ports?: { nodePort?: number }[] };
    if (!['LoadBalancer', 'NodePort'].includes(type)) continue;
    for (const port of ports) port.nodePort ??= 30_000 + next();
  }
}
