import { labels } from '../../kube/object.ts';
import { beforeAnnotation, leadsToAnnotation } from '../spec/adoption.ts';
import type { ForeignService, ServiceBefore, Workload } from './facts.ts';
import { parseWorkload } from './workloads.ts';

/** The changes of an adopted Service, as merge patches. Pure. */

/** In a selector, so that it matches no pod: `paused`, or `moved` for a headless Service. No pod has this label. */
const stageLabel = 'quorate.io/adoption';

export const selectingNothing = (cluster: string, stage: 'paused' | 'moved'): Record<string, string> => ({
  [labels.cluster]: cluster,
  [stageLabel]: stage,
});

export const isPaused = ({ selector }: ForeignService): boolean => selector[stageLabel] === 'paused';

/** The cluster that has paused or moved it. */
export const clusterOf = ({ selector, leadsTo }: ForeignService): string | undefined =>
  Object.keys(selector).length === 0 ? leadsTo : selector[labels.cluster];

export const sliceName = (service: string): string => `${service}-quorate`;

/** What to record of a Service before its first change. `port`: the source's. `companion`: a port that the members have too. */
export function beforeOf(
  name: string,
  { selector, publishNotReadyAddresses, ports }: ForeignService,
  workloads: [reference: string, Workload][],
  port: number,
  companion?: number,
): ServiceBefore {
  const leadsTo = (wanted: number, target: number | string): boolean =>
    target === wanted || workloads.some(([, { namedPorts }]) => namedPorts[target] === wanted);
  const targets = ports.map((each) => [each.port, each.targetPort ?? each.port] as const);
  const companionPorts: Record<string, number> = Object.fromEntries(
    targets.flatMap(([own, target]) => (companion && leadsTo(companion, target) ? [[own, companion]] : [])),
  );
  return {
    selector,
    publishNotReadyAddresses,
    targetPorts: Object.fromEntries(
      targets.filter(([own, target]) => leadsTo(port, target) || own in companionPorts),
    ),
    ...(Object.keys(companionPorts).length > 0 && { companionPorts }),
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

export type ServiceTarget = Omit<ServiceBefore, 'hosts'> & { leadsTo?: string };

/** `undefined` if the Service already is so. With `null`, it no longer records what it was. */
export function servicePatch(
  present: ForeignService,
  { selector, publishNotReadyAddresses, targetPorts, leadsTo }: ServiceTarget,
  before: ServiceBefore | null,
): object | undefined {
  const { uid, resourceVersion } = present;
  const ports = present.ports.map((each) => ({
    ...each,
    targetPort: targetPorts[each.port] ?? each.targetPort ?? each.port,
  }));
  const keys = [...new Set([...Object.keys(present.selector), ...Object.keys(selector)])].sort();
  const isSo =
    present.leadsTo === leadsTo &&
    keys.every((key) => present.selector[key] === selector[key]) &&
    present.publishNotReadyAddresses === publishNotReadyAddresses &&
    present.ports.every(({ port, targetPort = port }, index) => targetPort === ports[index]?.targetPort);
  if (isSo) return undefined;
  const annotations = {
    [beforeAnnotation]: before && JSON.stringify(before),
    ...(present.leadsTo !== leadsTo && { [leadsToAnnotation]: leadsTo ?? null }),
  };
  return {
    metadata: { uid, resourceVersion, annotations },
    spec: {
      selector: leadsTo ? null : Object.fromEntries(keys.map((key) => [key, selector[key] ?? null])),
      publishNotReadyAddresses: publishNotReadyAddresses || null,
      ports,
    },
  };
}

/** Why its clients cannot be moved, with the remedy. */
export function serviceProblem(
  name: string,
  service: ForeignService,
  before: ServiceBefore,
  ports: { source: number; member: number },
): string | undefined {
  if (clusterOf(service) !== undefined && !isPaused(service))
    return `service/${name} already leads to a cluster: remove spec.source, or run "quorate adopt --undo"`;
  if (Object.keys(before.selector).length === 0)
    return `service/${name} has no selector: remove it from spec.source.adopt.services`;
  if (Object.keys(before.targetPorts).length === 0)
    return `service/${name} has no port that leads to spec.source.port`;
  // Its clients connect to the pod's own port.
  return service.isHeadless && ports.source !== ports.member
    ? `service/${name} is headless, so its clients need the members' port ${ports.member}: change their port first`
    : undefined;
}
