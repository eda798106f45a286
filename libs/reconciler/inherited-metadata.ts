import { z } from 'zod';
import type { ClusterKey } from '../kube/key.ts';
import type { Kube } from '../kube/kube.ts';
import { type KubeObject, labels } from '../kube/object.ts';
import { protectionsAnnotation } from './protection.ts';

/** The labels and annotations that every object of a resource gets when it is created. */

const name = '[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?';
const isKey = (key: string): boolean => new RegExp(`^([a-z0-9][-a-z0-9.]{0,252}/)?${name}$`).test(key);
const isReserved = (key: string): boolean => key.startsWith('quorate.io/') || key === labels.managedBy;

/** An invalid entry would make the API server refuse every object of the cluster, even the pod of a failed member. */
const entries = (value: z.ZodString) =>
  z.record(z.string(), value).superRefine((all, context) => {
    for (const key of Object.keys(all)) {
      const message = isReserved(key)
        ? 'is reserved: remove it'
        : isKey(key)
          ? undefined
          : 'is not a valid key';
      if (message) context.addIssue({ code: 'custom', path: [key], message });
    }
  });

const labelValue = z
  .string()
  .refine((value) => new RegExp(`^(${name})?$`).test(value), 'is not a valid label value');

export const inheritedMetadata = z.object({
  labels: entries(labelValue).optional().describe('Labels for all objects.'),
  annotations: entries(z.string()).optional().describe('Annotations for all objects.'),
});

export type InheritedMetadata = z.infer<typeof inheritedMetadata>;

/** The labels that Kubernetes recommends. */
function recommendedLabels(
  { engine, name: cluster }: ClusterKey,
  { metadata }: KubeObject,
): Record<string, string> {
  const own = metadata.labels?.[labels.engine];
  if (own === undefined) return {};
  return {
    'app.kubernetes.io/name': engine,
    'app.kubernetes.io/component': metadata.labels?.[labels.member] === undefined ? own : 'member',
    // Argo CD tracks objects by this label, and prunes those without an owner. PVCs have none.
    ...(metadata.ownerReferences?.length && { 'app.kubernetes.io/instance': cluster }),
  };
}

/** The object's own labels and annotations take precedence. Pure. */
export function withMetadata<Object extends KubeObject>(
  object: Object,
  added: InheritedMetadata = {},
): Object {
  const { metadata } = object;
  return {
    ...object,
    metadata: {
      ...metadata,
      ...(added.labels && { labels: { ...added.labels, ...metadata.labels } }),
      ...(added.annotations && { annotations: { ...added.annotations, ...metadata.annotations } }),
    },
  };
}

/** The same Kubernetes, which adds them to every object that a step creates. So no step can forget them. */
export function withInheritedMetadata(kube: Kube, key: ClusterKey, resource: KubeObject | undefined): Kube {
  const { inheritedMetadata: asked } = (resource?.['spec'] ?? {}) as { inheritedMetadata?: unknown };
  const inherited = inheritedMetadata.safeParse(asked).data;
  const protections = resource?.metadata.annotations?.[protectionsAnnotation];
  const complete = (given: KubeObject): KubeObject => {
    const isMembers = given.metadata.labels?.[labels.member] !== undefined;
    const copy = protections && isMembers ? { annotations: { [protectionsAnnotation]: protections } } : {};
    const object = withMetadata(given, copy);
    const recommended = recommendedLabels(key, object);
    const labelled = withMetadata(object, inherited);
    return Object.keys(recommended).length > 0 ? withMetadata(labelled, { labels: recommended }) : labelled;
  };
  return {
    ...kube,
    create: (type, object, signal) => kube.create(type, complete(object), signal),
    dryRunCreate: (type, object, signal) => kube.dryRunCreate(type, complete(object), signal),
    apply: (type, object, signal) => kube.apply(type, complete(object), signal),
  };
}
