import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../kube/object.ts';
import { jobVariable } from '../backup/job.ts';
import { exporterUid } from '../monitoring/pod.ts';
import { metricsName } from '../monitoring/source.ts';
import {
  chownContainerName,
  defaultUidAnnotation,
  nonRootUid,
  restrictedContainer,
  restrictedPod,
} from '../objects/security.ts';
import { companionVariable } from './companion.ts';

/**
 * Adapts Quorate's own defaults in a pod that admission has refused. What the spec sets is never changed. The refusal
 * is the only reliable source: a policy can be a default of the API server, which no object shows. Pure.
 */

type Context = Record<string, unknown>;

interface Container {
  name: string;
  env?: { name: string }[];
  securityContext?: Context;
  resources?: { limits?: object };
}

interface Spec {
  securityContext?: Context;
  initContainers?: Container[];
  containers: Container[];
}

const mapContainers = (spec: Spec, map: (container: Container) => Container): Spec => ({
  ...spec,
  ...(spec.initContainers && { initContainers: spec.initContainers.map(map) }),
  containers: spec.containers.map(map),
});

const without = (context: Context = {}, isDropped: (field: string, value: unknown) => boolean): Context =>
  Object.fromEntries(Object.entries(context).filter(([field, value]) => !isDropped(field, value)));

const isRoot = (field: string, value: unknown): boolean => field === 'runAsUser' && value === 0;

/** It runs Quorate's backup program, or copies a program for it. */
const isJob = ({ name, env = [] }: Container): boolean =>
  name === 'bring' || env.some((variable) => variable.name === jobVariable);

const isCompanion = ({ env = [] }: Container): boolean => env.some(({ name }) => name === companionVariable);

function restricted(spec: Spec, uid: number): Spec {
  const initContainers = spec.initContainers?.filter(({ name }) => name !== chownContainerName);
  const securityContext = { ...restrictedPod(uid), ...without(spec.securityContext, isRoot) };
  return mapContainers(
    { ...spec, securityContext, ...(initContainers && { initContainers }) },
    (container) => {
      const own = isJob(container) ? without(container.securityContext, isRoot) : container.securityContext;
      return { ...container, securityContext: { ...restrictedContainer, ...own } };
    },
  );
}

function withoutSidecarUid(container: Container): Container {
  if (container.name !== metricsName && !isCompanion(container)) return container;
  const uid = isCompanion(container) ? nonRootUid : exporterUid;
  return {
    ...container,
    securityContext: without(container.securityContext, (_field, value) => value === uid),
  };
}

/** OpenShift assigns the ids that a pod leaves out. */
function withoutIds(spec: Spec, uid: number): Spec {
  const { securityContext, ...rest } = mapContainers(restricted(spec, uid), withoutSidecarUid);
  return { ...rest, securityContext: without(securityContext, (_field, value) => value === uid) };
}

/** A LimitRange always has defaults that it accepts. */
const withoutResources = (container: Container): Container => {
  const { resources: _own, ...rest } = container;
  return isJob(container) ? rest : container;
};

const withCpuLimit = (container: Container): Container => {
  const { resources } = container;
  return (isJob(container) || isCompanion(container) || container.name === metricsName) && resources
    ? { ...container, resources: { ...resources, limits: { cpu: '1', ...resources.limits } } }
    : container;
};

interface Adaptation {
  /** Matches the API server's message. */
  refusal: RegExp;
  to: string;
  adapt(spec: Spec, uid: number | undefined): Spec;
}

const adaptations: Adaptation[] = [
  {
    refusal: /violates PodSecurity "restricted/,
    to: 'Pod Security "restricted"',
    adapt: (spec, uid) => (uid === undefined ? spec : restricted(spec, uid)),
  },
  {
    refusal: /unable to validate against any security context constraint/,
    to: "the namespace's uid range",
    adapt: (spec, uid) => (uid === undefined ? spec : withoutIds(spec, uid)),
  },
  {
    refusal: /must specify .*limits\.cpu/,
    to: 'the ResourceQuota',
    adapt: (spec) => mapContainers(spec, withCpuLimit),
  },
  {
    refusal:
      /(maximum|minimum) \S+ usage per|limit to request ratio per|must be less than or equal to \S+ limit/,
    to: 'the LimitRange',
    adapt: (spec) => mapContainers(spec, withoutResources),
  },
];

/** The pod to try next, and what it is adapted `to`. `undefined` if only the user can resolve the refusal. */
export function adaptPod(pod: KubeObject, refusal: string): { pod: KubeObject; to: string } | undefined {
  const adaptation = adaptations.find((each) => each.refusal.test(refusal));
  if (!adaptation) return undefined;
  const uid = Number(pod.metadata.annotations?.[defaultUidAnnotation]) || undefined;
  const spec = adaptation.adapt(pod['spec'] as Spec, uid);
  return isDeepStrictEqual(spec, pod['spec']) ? undefined : { pod: { ...pod, spec }, to: adaptation.to };
}
