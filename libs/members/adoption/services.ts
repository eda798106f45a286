import { labels } from '../../kube/object.ts';
import type { ForeignService, ServiceBefore, Workload } from './facts.ts';
import { beforeAnnotation } from './spec.ts';
import { parseWorkload } from './workloads.ts';

/** The changes of an adopted Service, as merge patches. Pure. */

/** In a selector, so that it matches no pod: `paused`, or `moved` for a headless Service. No pod has this label. */
const stageLabel = 'quorate.io/adoption';

export const selectingNothing = (cluster: string, stage: 'paused' | 'moved'): Record<string, string> => ({
  [labels.cluster]: cluster,
  [stageLabel]: stage,
});

export const isPaused = ({ selector }: ForeignService): boolean => selector[stageLabel] === 'paused';

export const sliceName = (service: string): string => `${service}-quorate`;

/** What to record of a Service before its first change. `port`: the source's. */
export function beforeOf(
  name: string,
  { selector, publishNotReadyAddresses, ports }: ForeignService,
  workloads: [reference: string, Workload][],
  port: number,
): ServiceBefore {
  const isDatabase = (target: number | string): boolean =>
    target === port || workloads.some(([, { namedPorts }]) => namedPorts[target] === port);
  const targets = ports.map((each) => [each.port, each.targetPort ?? each.port] as const);
  return {
    selector,
    publishNotReadyAddresses,
    targetPorts: Object.fromEntries(targets.filter(([, target]) => isDatabase(target))),
    hosts: workloads.flatMap(([reference, { serviceName, replicas, replicasBefore }]) =>
      Array.from(
        { length: serviceName === name ? Math.min(replicasBefore ?? replicas, maxHosts) : 0 },
        (_, ordinal) => `${parseWorkload(reference).name}-${ordinal}`,
      ),
    ),
  };
}

/** Of each workload. An EndpointSlice holds 1000 endpoints. */
const maxHosts = 100;

export type ServiceTarget = Omit<ServiceBefore, 'hosts'>;

/** `undefined` if the Service already is so. With `null`, it no longer records what it was. */
export function servicePatch(
  present: ForeignService,
  { selector, publishNotReadyAddresses, targetPorts }: ServiceTarget,
  before: ServiceBefore | null,
): object | undefined {
  const { uid, resourceVersion } = present;
  const ports = present.ports.map((each) => ({
    ...each,
    targetPort: targetPorts[each.port] ?? each.targetPort ?? each.port,
  }));
  const keys = [...new Set([...Object.keys(present.selector), ...Object.keys(selector)])].sort();
  const isSo =
    keys.every((key) => present.selector[key] === selector[key]) &&
    present.publishNotReadyAddresses === publishNotReadyAddresses &&
    present.ports.every(({ port, targetPort = port }, index) => targetPort === ports[index]?.targetPort);
  if (isSo) return undefined;
  return {
    metadata: { uid, resourceVersion, annotations: { [beforeAnnotation]: before && JSON.stringify(before) } },
    spec: {
      selector: Object.fromEntries(keys.map((key) => [key, selector[key] ?? null])),
      publishNotReadyAddresses: publishNotReadyAddresses || null,
      ports,
    },
  };
}
