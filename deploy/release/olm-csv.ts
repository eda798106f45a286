import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { policyTypeOf } from '../../libs/kube/admission-policy.ts';
import type { KubeObject } from '../../libs/kube/object.ts';

/** The ClusterServiceVersion: the chart's workloads, their RBAC rules, and the list of its CRDs. */

/** The chart is rendered for this namespace, so that every use of it can be found. */
export const anyNamespace = 'chosen-by-olm';

interface Variable {
  name: string;
  value?: string;
}

interface Container {
  name: string;
  image: string;
  env?: Variable[];
}

interface PodSpec {
  serviceAccountName: string;
  containers: Container[];
  initContainers?: Container[];
}

interface Workload {
  replicas?: number;
  selector: object;
  strategy?: object;
  template: { metadata: object; spec: PodSpec };
}

interface Crd {
  group: string;
  names: { kind: string };
  versions: { name: string; schema: { openAPIV3Schema: { description?: string } } }[];
}

const isWorkload = ({ kind }: KubeObject): boolean => kind === 'Deployment' || kind === 'StatefulSet';

const isBinding = ({ kind }: KubeObject): boolean => kind === 'RoleBinding' || kind === 'ClusterRoleBinding';

function binds(binding: KubeObject, { kind, metadata }: KubeObject): boolean {
  const role = binding['roleRef'] as { kind: string; name: string };
  return role.kind === kind && role.name === metadata.name;
}

const isPolicy = ({ kind }: KubeObject): boolean => kind.startsWith('ValidatingAdmissionPolicy');

/** OLM cannot install admission policies, so the operator gets them as a setting, with the right to apply only these. */
function policiesOf(objects: KubeObject[]): { setting: Variable; rules: object[] } {
  const value = JSON.stringify(objects.filter(isPolicy)).replaceAll(`${anyNamespace}-`, '');
  const policies: KubeObject[] = JSON.parse(value);
  const rules = [...Map.groupBy(policies, (each) => policyTypeOf(each).plural)].map(([plural, ofKind]) => ({
    apiGroups: ['admissionregistration.k8s.io'],
    resources: [plural],
    resourceNames: ofKind.map(({ metadata }) => metadata.name),
    verbs: ['create', 'patch'],
  }));
  return { setting: { name: 'QUORATE_ADMISSION_POLICIES', value }, rules };
}

/** OLM creates the ServiceAccounts, roles and bindings from the permissions. */
export const isPartOfCsv = (object: KubeObject, all: KubeObject[]): boolean =>
  isWorkload(object) ||
  isPolicy(object) ||
  isBinding(object) ||
  object.kind === 'ServiceAccount' ||
  all.filter(isBinding).some((binding) => binds(binding, object));

/** A bundle has no values, and the images of NATS and Redis need a fixed uid elsewhere. OpenShift admits one only with this. */
const fixedUid = {
  apiGroups: ['security.openshift.io'],
  resources: ['securitycontextconstraints'],
  resourceNames: ['nonroot-v2'],
  verbs: ['use'],
};

function permissions(objects: KubeObject[], bindingKind: string, more: object[] = []): object[] {
  const accounts = objects.filter(({ kind }) => kind === 'ServiceAccount');
  return accounts.map(({ metadata: { name: serviceAccountName } }) => {
    const rules = objects
      .filter(({ kind }) => kind === bindingKind)
      .filter(({ subjects }) =>
        (subjects as { name: string }[]).some(({ name }) => name === serviceAccountName),
      )
      .flatMap((binding) => objects.filter((role) => binds(binding, role)))
      .flatMap(({ rules: ofRole }) => ofRole as object[]);
    return { serviceAccountName, rules: [...rules, ...more] };
  });
}

function inOwnNamespace(container: Container): object {
  const { env = [] } = container;
  if (!env.some(({ value }) => value?.includes(anyNamespace))) return container;
  const own = { name: 'POD_NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };
  const others = env.map((each) =>
    each.value === undefined
      ? each
      : { ...each, value: each.value.replaceAll(anyNamespace, '$(POD_NAMESPACE)') },
  );
  return { ...container, env: [own, ...others] };
}

/** OLM runs only Deployments. With `Recreate`, an upgrade ends the old pod first, as a StatefulSet does. */
function deployment({ kind, metadata, spec }: KubeObject, setting: Variable): object {
  const { replicas, selector, strategy, template } = spec as Workload;
  const containers = template.spec.containers
    .map((each) => (each.name === 'operator' ? { ...each, env: [...(each.env ?? []), setting] } : each))
    .map(inOwnNamespace);
  return {
    name: metadata.name,
    label: metadata.labels,
    spec: {
      replicas,
      selector,
      strategy: kind === 'StatefulSet' ? { type: 'Recreate' } : strategy,
      template: {
        ...template,
        spec: { ...template.spec, containers },
      },
    },
  };
}

function owned({ metadata: { name }, spec }: KubeObject): object[] {
  const { names, versions } = spec as Crd;
  return versions.map(({ name: version, schema }) => ({
    name,
    version,
    kind: names.kind,
    displayName: names.kind,
    description: schema.openAPIV3Schema.description,
  }));
}

export function clusterServiceVersion(objects: KubeObject[], samples: KubeObject[], version: string): object {
  const chart = parse(readFileSync(join(import.meta.dirname, '../helm/quorate/Chart.yaml'), 'utf8'));
  const crds = objects.filter(({ kind }) => kind === 'CustomResourceDefinition');
  const policies = policiesOf(objects);
  const workloads = objects.filter(isWorkload);
  const containers = workloads.flatMap(({ spec }) => {
    const { containers: main, initContainers = [] } = (spec as Workload).template.spec;
    return [...main, ...initContainers];
  });
  const images = [...new Map(containers.map(({ name, image }) => [image, { name, image }])).values()];
  const examples = crds.flatMap(({ spec }) => {
    const { group, names } = spec as Crd;
    return (
      samples.find(({ apiVersion, kind }) => kind === names.kind && apiVersion.startsWith(`${group}/`)) ?? []
    );
  });
  return {
    apiVersion: 'operators.coreos.com/v1alpha1',
    kind: 'ClusterServiceVersion',
    metadata: {
      name: `quorate.v${version}`,
      annotations: {
        'alm-examples': JSON.stringify(examples, undefined, 2),
        capabilities: 'Full Lifecycle',
        categories: 'Database',
        containerImage: images[0]?.image,
        description: chart.description,
        // Every release upgrades from every earlier one.
        'olm.skipRange': `<${version}`,
      },
    },
    spec: {
      displayName: 'Quorate',
      description: chart.description,
      version,
      maturity: 'alpha',
      minKubeVersion: /[0-9.]+/.exec(chart.kubeVersion)?.[0],
      provider: { name: 'Quorate' },
      // The chart's ClusterRoles cover all namespaces.
      installModes: ['OwnNamespace', 'SingleNamespace', 'MultiNamespace', 'AllNamespaces'].map((type) => ({
        type,
        supported: type === 'AllNamespaces',
      })),
      customresourcedefinitions: { owned: crds.flatMap(owned) },
      relatedImages: images,
      install: {
        strategy: 'deployment',
        spec: {
          clusterPermissions: permissions(objects, 'ClusterRoleBinding', policies.rules),
          permissions: permissions(objects, 'RoleBinding', [fixedUid]),
          deployments: workloads.map((each) => deployment(each, policies.setting)),
        },
      },
    },
  };
}
