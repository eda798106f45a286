import { isDeepStrictEqual } from 'node:util';
import { isError } from '../../errors/catalogue.ts';
import type { ReadableKube } from '../../kube/kube.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { didYouMean } from '../../members/observe/settings.ts';
import type { MissingObject } from '../../reconciler/contract.ts';
import { type BucketKind, keysOf } from '../../store/destination.ts';
import type { Companion } from './manifest.ts';
import { fieldsIn, type SpecField } from './spec-fields.ts';

/** Checks that the objects which an edit names exist, as far as RBAC allows. */

interface Reference {
  path: string;
  type: ResourceType;
  name: string;
  /** The keys that a Secret or a ConfigMap must have. */
  keys: string[];
}

const clusterWide = (group: string, kind: string, plural: string): ResourceType => ({
  group,
  version: 'v1',
  kind,
  plural,
  namespaced: false,
});

const { secret, configMap, claim } = resourceTypes;
const storageClass = clusterWide('storage.k8s.io', 'StorageClass', 'storageclasses');
const priorityClass = clusterWide('scheduling.k8s.io', 'PriorityClass', 'priorityclasses');
const runtimeClass = clusterWide('node.k8s.io', 'RuntimeClass', 'runtimeclasses');
const snapshotClass = clusterWide('snapshot.storage.k8s.io', 'VolumeSnapshotClass', 'volumesnapshotclasses');
const clusterIssuer = clusterWide('cert-manager.io', 'ClusterIssuer', 'clusterissuers');
const issuer: ResourceType = { ...clusterWide('cert-manager.io', 'Issuer', 'issuers'), namespaced: true };
const serviceAccount: ResourceType = {
  ...clusterWide('', 'ServiceAccount', 'serviceaccounts'),
  namespaced: true,
};

type Keys = (parent: SpecField['parent']) => string[];

const passwordKey: Keys = ({ secretKey = 'password' }) => [String(secretKey)];
const selectedKey: Keys = ({ key }) => [String(key)];
const bucketKeys =
  (kind: BucketKind): Keys =>
  ({ secretKeys }) =>
    keysOf(kind, Object(secretKeys)).map(({ key }) => key);

/** By the path of the field that has the name. The first match counts. */
const referring: [path: RegExp, type: ResourceType, keys?: Keys][] = [
  [/^spec\.(password\.secret|users\.\d+\.secret|rootPasswordSecret\.name)$/, secret, passwordKey],
  [/^spec\.(tls\.secret|sslSecret\.name)$/, secret, () => ['ca.crt', 'tls.crt', 'tls.key']],
  [/\.s3\.secret$/, secret, bucketKeys('s3')],
  [/\.azure\.secret$/, secret, bucketKeys('azure')],
  [/\.gcs\.secret$/, secret, bucketKeys('gcs')],
  [/\.encryption\.secret$/, secret, () => ['key']],
  [/\.(secretKeyRef\.name|initSqlFrom\.\d+\.secret)$/, secret, selectedKey],
  [/^spec\.(source\.secret|TLS\..*Secret)$/, secret],
  [/\.(secret\.(secretName|name)|secretRef\.name|imagePullSecrets?\.\d+\.name)$/, secret],
  [/\.(configMapKeyRef\.name|initSqlFrom\.\d+\.configMap)$/, configMap, selectedKey],
  [/\.(configMap|configMapRef)\.name$/, configMap],
  [/\.(to\.claim\.name|persistentVolumeClaim\.claimName)$/, claim],
  [/\.storage\.(log\.|volumes\.\d+\.)?class$/, storageClass],
  [/\.(volumeClaimTemplate\.spec|persistentVolumeClaimSpec)\.storageClassName$/, storageClass],
  [/\.pod\.priorityClassName$/, priorityClass],
  [/\.pod\.runtimeClassName$/, runtimeClass],
  [/\.pod\.serviceAccountName$/, serviceAccount],
  [/^spec\.backup\.snapshotClassName$/, snapshotClass],
];

/** An issuer of another group has a plural that only its CRD knows. */
function issuerTypeOf({ path, parent: { kind, group } }: SpecField): ResourceType | undefined {
  if (path !== 'spec.tls.issuerRef.name' || group !== issuer.group) return undefined;
  return [issuer, clusterIssuer].find((type) => type.kind === kind);
}

function referencesIn(spec: unknown): Reference[] {
  return fieldsIn(spec).flatMap((field) => {
    const { path, value: name, parent } = field;
    if (typeof name !== 'string' || name === '' || parent['optional'] === true) return [];
    const [, type = issuerTypeOf(field), keysIn] = referring.find(([pattern]) => pattern.test(path)) ?? [];
    return type ? [{ path, type, name, keys: keysIn?.(parent) ?? [] }] : [];
  });
}

export interface CheckedReferences {
  warnings: string[];
  /** Those that could not be read. */
  unknown: string[];
  missing: MissingObject[];
}

/** Only the references that `before` lacks are checked, and none to a companion. Both specs have their defaults. */
export async function checkReferences(
  { kube, signal }: { kube: ReadableKube; signal: AbortSignal },
  namespace: string,
  before: unknown,
  after: unknown,
  companions: readonly Companion[] = [],
): Promise<CheckedReferences> {
  const former = referencesIn(before);
  const isNew = ({ type, name, keys }: Reference): boolean =>
    !former.some((each) => each.type === type && each.name === name && isDeepStrictEqual(each.keys, keys));
  const checked: CheckedReferences = { warnings: [], unknown: [], missing: [] };
  for (const reference of referencesIn(after).filter(isNew)) {
    const { path, type, name } = reference;
    if (companions.some(({ kind, metadata }) => kind === type.kind && metadata.name === name)) continue;
    try {
      const object = await kube.get(type, type.namespaced ? namespace : undefined, name, signal);
      if (object) checked.warnings.push(...lackingKeys(reference, object));
      else {
        checked.missing.push({ kind: type.kind, name });
        checked.warnings.push(
          `${path}: there is no ${type.kind} ${name}${await similarTo(kube, reference, signal)}`,
        );
      }
    } catch (error) {
      signal.throwIfAborted();
      const why = isError(error, 'KUBE_FORBIDDEN')
        ? 'RBAC forbids reading it'
        : 'the API server does not serve it';
      checked.unknown.push(`whether the ${type.kind} ${name} of ${path} exists, because ${why}`);
    }
  }
  return checked;
}

function lackingKeys({ path, type, name, keys }: Reference, object: KubeObject): string[] {
  const present = Object.keys({ ...Object(object['data']), ...Object(object['binaryData']) });
  const others = present.filter((key) => !keys.includes(key));
  return keys
    .filter((key) => !present.includes(key))
    .map((key) => `${path}: the ${type.kind} ${name} has no key ${key}${didYouMean(key, others)}`);
}

/** Only classes and ClusterIssuers are listed. A namespace may have thousands of Secrets. */
async function similarTo(
  kube: ReadableKube,
  { type, name }: Reference,
  signal: AbortSignal,
): Promise<string> {
  if (type.namespaced) return '';
  const listed = await kube.list(type, { signal }).catch(() => undefined);
  return didYouMean(
    name,
    (listed?.items ?? []).map(({ metadata }) => metadata.name),
  );
}
