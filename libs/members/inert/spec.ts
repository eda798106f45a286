import { isFields, mergePatch } from '../../kube/merge-patch.ts';
import type { Rules, Template } from '../rules.ts';
import type { PodSpec } from '../spec/pod.ts';
import { type InertPart, inertAnnotation } from './parts.ts';

/** Takes out of a spec what an inert copy must not run. The resource keeps all of it, so it can be turned on. Pure. */

export interface Inert {
  parts: InertPart[];
  /** What that turns off in this cluster, for the status. */
  off: string[];
}

export function asInert<Spec>(
  rules: Rules<Spec>,
  given: Spec,
  parts: InertPart[] | undefined,
): { spec: Spec; template: Template } {
  if (!parts) return { spec: given, template: rules.template(given) };
  const { server, settings } = (parts.includes('server') && rules.inert) || {};
  const expiry = parts.includes('expiry') ? rules.inert?.expiry : undefined;
  const { config } = given as { config?: unknown };
  const dropped = settings ? pathsMatching(settings, config) : [];
  const patches = [...dropped.map(removalOf), ...(expiry ? [expiry.config] : [])];
  const spec = patches.reduce<Spec>((each, patch) => mergePatch(each, { config: patch }) as Spec, given);
  const asked = rules.template(spec);
  const groups = Object.entries(asked.groups?.own ?? {});
  const pods = [asked.pod, ...groups.flatMap(([, { pod }]) => pod ?? [])];
  const off = [
    ...(server ? [server] : []),
    ...dropped.map((path) => `spec.config.${path.join('.')}`),
    ...(expiry ? [expiry.name] : []),
    ...(parts.includes('sidecars') ? pods.flatMap(sidecarsOf).map((name) => `the sidecar ${name}`) : []),
    ...(parts.includes('egress')
      ? [...pods.flatMap(sharedVolumesOf).map((name) => `writes to the volume ${name}`), 'egress']
      : []),
  ];
  const own = groups.map(([name, group]) => [
    name,
    { ...group, ...(group.pod && { pod: inertPod(group.pod, parts) }) },
  ]);
  const template = {
    ...asked,
    inert: { parts, off: [...new Set(off)] },
    pod: inertPod(asked.pod, parts),
    ...(asked.groups && { groups: { ...asked.groups, own: Object.fromEntries(own) } }),
    ...(server && { settings: { ...asked.settings, [inertAnnotation]: true } }),
  };
  return { spec, template };
}

export const inertVariables = ({ settings }: Template): object[] =>
  settings?.[inertAnnotation] ? [{ name: 'INERT', value: 'yes' }] : [];

const pathsMatching = (pattern: RegExp, settings: unknown, above: string[] = []): string[][] =>
  Object.entries(isFields(settings) ? settings : {}).flatMap(([name, value]) => {
    const path = [...above, name];
    return pattern.test(path.join('.')) ? [path] : pathsMatching(pattern, value, path);
  });

const removalOf = (path: string[]): unknown =>
  path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), null);

const isNativeSidecar = (container: Record<string, unknown>): boolean =>
  container['restartPolicy'] === 'Always';

const sidecarsOf = ({ sidecars = [], initContainers = [] }: PodSpec): string[] =>
  [...sidecars, ...initContainers.filter(isNativeSidecar)].map(({ name }) => name);

/** The kinds of volume that begin with their pod. The source mounts the same files from any other. */
const ownVolumes = ['emptyDir', 'ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI', 'image'];

const sharedVolumesOf = ({ volumes = [] }: PodSpec): string[] =>
  volumes
    .filter(({ name: _, ...source }) => Object.keys(source).some((kind) => !ownVolumes.includes(kind)))
    .map(({ name }) => name);

function inertPod(pod: PodSpec, parts: InertPart[]): PodSpec {
  const shared = parts.includes('egress') ? sharedVolumesOf(pod) : [];
  const readOnly = <Mounting extends Record<string, unknown>>(each: Mounting): Mounting => {
    const mounts: unknown = each['volumeMounts'];
    if (!Array.isArray(mounts)) return each;
    const volumeMounts = mounts.map((mount) =>
      shared.includes(mount?.name) ? { ...mount, readOnly: true } : mount,
    );
    return { ...each, volumeMounts };
  };
  const stopped = parts.includes('sidecars') ? sidecarsOf(pod) : [];
  const running = (containers: PodSpec['sidecars']): PodSpec['sidecars'] =>
    containers?.filter(({ name }) => !stopped.includes(name)).map(readOnly);
  return { ...readOnly(pod), sidecars: running(pod.sidecars), initContainers: running(pod.initContainers) };
}
