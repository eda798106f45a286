import type { KindRules } from './rules.ts';

/** The namespaces that are always there and cannot be deleted. */
export const permanentNamespaces = ['default', 'kube-system'];

/** The namespace controller removes this finalizer once the namespace is empty. */
const finalizers = ['kubernetes'];

export const namespaceRules: KindRules = {
  prepare: (object, old) => ({ spec: old?.['spec'] ?? { finalizers }, ...object }),
  onCreate: (object) => ({
    ...object,
    metadata: {
      ...object.metadata,
      labels: { ...object.metadata.labels, 'kubernetes.io/metadata.name': object.metadata.name },
    },
    spec: { finalizers },
    status: { phase: 'Active' },
  }),
};
