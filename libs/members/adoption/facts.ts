import { z } from 'zod';
import type { KubeObject } from '../../kube/object.ts';
import { beforeAnnotation, leadsToAnnotation, restartedAnnotation } from '../spec/adoption.ts';

/** The objects that `spec.source.adopt` names, as the plan and `quorate adopt` read them. Pure. */

/** An object without the consent label is not read any further. */
export type Named<Fact> = Fact | 'missing' | 'unlabelled';

export interface AdoptionFact {
  services: Record<string, Named<ForeignService>>;
  /** By `statefulset/NAME` or `deployment/NAME`. */
  workloads: Record<string, Named<Workload>>;
  /** Quorate's own, by the name of their headless Service. `isUsed`: that Service has no pods of its own. */
  slices: Record<string, { uid: string; madeFor: string | null; isUsed: boolean }>;
  /** The cluster IP of the cluster's own Service for writes. */
  primaryIp: string | null;
  /** Of the headless Services that lead to the cluster. `hasPods`: the slices that Kubernetes writes still list one. */
  endpoints?: Record<string, { uid: string; ownerUid: string | null; addresses: string[]; hasPods: boolean }>;
  /** The values of `spec.source.host`, as asked and as recorded. `null`: it leads to the source. Until that is cleaned up. */
  hosts?: Record<string, WrongHost | null>;
  /** See inspect.ts. Until the point of no return. */
  problems?: string[];
  otherPods?: OtherPod[];
}

export interface WrongHost {
  problem: string;
  /** It names a Service that does not exist, so it leads to no server at all. */
  isMissing?: true;
}

/** A host that was not looked up is not trusted: the spec in force may differ from the one that was observed. */
export function wrongHostIn(
  { hosts }: Pick<AdoptionFact, 'hosts'>,
  host: string | undefined,
): WrongHost | undefined {
  if (!hosts || host === undefined || hosts[host] === null) return undefined;
  return Object.hasOwn(hosts, host)
    ? (hosts[host] ?? undefined)
    : {
        problem: `spec.source.host ${host} is in force, but the resource names another: get that edit accepted`,
      };
}

/** A pod of the workloads that is not copied. */
export interface OtherPod {
  name: string;
  workload: string;
  ip: string | null;
}

interface Seen {
  uid: string;
  resourceVersion: string;
}

export interface ServicePort {
  name?: string;
  port: number;
  targetPort?: number | string;
}

const serviceBefore = z.object({
  selector: z.record(z.string(), z.string()),
  publishNotReadyAddresses: z.boolean(),
  /** The target of each port that leads to the database, by its number. */
  targetPorts: z.record(z.string(), z.union([z.number(), z.string()])),
  /** Those of them that lead to the source's companion, each with its port in the pod. */
  companionPorts: z.record(z.string(), z.number()).optional(),
  /** The pods that have a DNS name under it. */
  hosts: z.array(z.string()),
});

export type ServiceBefore = z.infer<typeof serviceBefore>;

export interface ForeignService extends Seen {
  isHeadless: boolean;
  selector: Record<string, string>;
  publishNotReadyAddresses: boolean;
  /** With all their fields, because a patch replaces the list. */
  ports: ServicePort[];
  before: ServiceBefore | null;
  leadsTo?: string;
}

export interface Workload extends Seen {
  replicas: number;
  replicasBefore: number | null;
  /** The headless Service of a StatefulSet. */
  serviceName: string | null;
  namedPorts: Record<string, number>;
  /** Kubernetes would delete its PVCs at a scale-in, or with it. */
  deletesPvcs: boolean;
  pvcMounts: string[];
  restartedRun: string | null;
}

export const isSeen = <Fact extends object>(named: Named<Fact> | undefined): named is Fact =>
  typeof named === 'object';

function beforeIn<Before>({ metadata }: KubeObject, schema: z.ZodType<Before>): Before | null {
  try {
    return schema.parse(JSON.parse(metadata.annotations?.[beforeAnnotation] ?? ''));
  } catch {
    return null;
  }
}

const seenOf = ({ metadata: { uid = '', resourceVersion = '' } }: KubeObject): Seen => ({
  uid,
  resourceVersion,
});

export function foreignServiceOf(service: KubeObject): ForeignService {
  const spec = (service['spec'] ?? {}) as Partial<ForeignService> & { clusterIP?: string };
  const { selector = {}, ports = [], publishNotReadyAddresses = false } = spec;
  const leadsTo = service.metadata.annotations?.[leadsToAnnotation];
  return {
    ...{ ...seenOf(service), selector, ports, publishNotReadyAddresses },
    isHeadless: spec.clusterIP === 'None',
    before: beforeIn(service, serviceBefore),
    ...(leadsTo !== undefined && { leadsTo }),
  };
}

export interface PodContainer {
  name: string;
  ports?: { name?: string; containerPort: number }[];
  volumeMounts?: { name: string; mountPath: string; subPath?: string }[];
}

export interface WorkloadSpec {
  replicas?: number;
  serviceName?: string;
  selector?: { matchLabels?: Record<string, string> };
  persistentVolumeClaimRetentionPolicy?: { whenDeleted?: string; whenScaled?: string };
  volumeClaimTemplates?: { metadata: { name: string } }[];
  template?: {
    metadata?: { labels?: Record<string, string> };
    spec?: { containers?: PodContainer[]; volumes?: { name: string; persistentVolumeClaim?: object }[] };
  };
}

export const workloadSpecOf = (workload: KubeObject): WorkloadSpec =>
  (workload['spec'] ?? {}) as WorkloadSpec;

export function workloadOf(workload: KubeObject): Workload {
  const spec = workloadSpecOf(workload);
  const { containers = [], volumes = [] } = spec.template?.spec ?? {};
  const pvcs = [
    ...(spec.volumeClaimTemplates ?? []).map(({ metadata }) => metadata.name),
    ...volumes.flatMap(({ name, persistentVolumeClaim }) => (persistentVolumeClaim ? name : [])),
  ];
  const ports = containers.flatMap((each) => each.ports ?? []);
  return {
    ...seenOf(workload),
    replicas: spec.replicas ?? 1,
    replicasBefore: beforeIn(workload, z.object({ replicas: z.number() }))?.replicas ?? null,
    serviceName: spec.serviceName || null,
    namedPorts: Object.fromEntries(
      ports.flatMap(({ name, containerPort }) => (name ? [[name, containerPort]] : [])),
    ),
    deletesPvcs: Object.values(spec.persistentVolumeClaimRetentionPolicy ?? {}).includes('Delete'),
    pvcMounts: containers
      .flatMap((each) => each.volumeMounts ?? [])
      .flatMap(({ name, mountPath }) => (pvcs.includes(name) ? mountPath.replace(/(?<=.)\/+$/, '') : [])),
    restartedRun: workload.metadata.annotations?.[restartedAnnotation] ?? null,
  };
}
