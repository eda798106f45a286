import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import { version } from '../../libs/service/version.ts';
import { anyNamespace, clusterServiceVersion, isPartOfCsv } from './olm-csv.ts';

/** The bundle for Operator Lifecycle Manager, in the format registry+v1. It is the rendered chart, rearranged. */

const chart = join(import.meta.dirname, '../helm/quorate');
const examples = join(import.meta.dirname, '../examples');

/** A bundle cannot have a PVC. */
const values = { size: 'small', nats: { persistence: { enabled: false } } };

/** What OLM installs beside the ClusterServiceVersion, as far as the chart has it. */
const installable = [
  'CustomResourceDefinition',
  'ClusterRole',
  'ConfigMap',
  'Secret',
  'Service',
  'NetworkPolicy',
  'PodDisruptionBudget',
];

/** The operator creates a missing Lease itself. */
const dispensable = ['Lease'];

const labels = {
  'operators.operatorframework.io.bundle.mediatype.v1': 'registry+v1',
  'operators.operatorframework.io.bundle.manifests.v1': 'manifests/',
  'operators.operatorframework.io.bundle.metadata.v1': 'metadata/',
  'operators.operatorframework.io.bundle.package.v1': 'quorate',
  'operators.operatorframework.io.bundle.channels.v1': 'alpha',
  'operators.operatorframework.io.bundle.channel.default.v1': 'alpha',
};

const objectsIn = (text: string): KubeObject[] =>
  parseAllDocuments(text).flatMap((document) => (document.toJS() as KubeObject | null) ?? []);

function rendered(helm: string, repository: string): KubeObject[] {
  const input = stringify({ ...values, image: { repository } });
  const args = ['template', 'quorate', chart, '--namespace', anyNamespace, '--values', '-'];
  return objectsIn(execFileSync(helm, args, { input, encoding: 'utf8', maxBuffer: 2 ** 26 }));
}

/** OLM sets the namespace. It is also a part of the chart's cluster-wide names. */
function withoutNamespace({
  metadata: { namespace: _namespace, ...metadata },
  ...object
}: KubeObject): KubeObject {
  const { apiVersion, kind, ...rest } = object;
  return {
    apiVersion,
    kind,
    metadata: { ...metadata, name: metadata.name.replace(`${anyNamespace}-`, '') },
    ...rest,
  };
}

/** By path. It throws if the chart has something that OLM could not install. */
export function bundleFiles(objects: KubeObject[], samples: KubeObject[]): Record<string, string> {
  const beside = objects.filter((each) => !isPartOfCsv(each, objects) && !dispensable.includes(each.kind));
  const refused = beside.find(({ kind }) => !installable.includes(kind));
  if (refused) throw new Error(`an OLM bundle cannot have the ${refused.kind} ${refused.metadata.name}`);
  const manifests: [string, object][] = [
    ['quorate.clusterserviceversion', clusterServiceVersion(objects, samples, version)],
    ...beside
      .map(withoutNamespace)
      .map((each): [string, object] => [`${each.metadata.name}.${each.kind.toLowerCase()}`, each]),
  ];
  const files = manifests.map(([name, object]) => {
    const text = stringify(object, { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
    if (text.includes(anyNamespace)) throw new Error(`${name} depends on the namespace, which OLM chooses`);
    return [`manifests/${name}.yaml`, text];
  });
  const dockerfile = [
    'FROM scratch',
    ...Object.entries(labels).map(([name, value]) => `LABEL ${name}=${value}`),
    'COPY manifests /manifests/',
    'COPY metadata /metadata/',
  ];
  return {
    ...Object.fromEntries(files),
    'metadata/annotations.yaml': stringify({ annotations: labels }),
    Dockerfile: `${dockerfile.join('\n')}\n`,
  };
}

/** `repository`: of Quorate's image, without the tag. */
export function writeBundle(folder: string, helm: string, repository: string): void {
  const samples = globSync(join(examples, '*.yaml'))
    .sort()
    .flatMap((path) => objectsIn(readFileSync(path, 'utf8')));
  for (const [path, text] of Object.entries(bundleFiles(rendered(helm, repository), samples))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
