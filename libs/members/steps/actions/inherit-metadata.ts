import { isError, isNotFound } from '../../../errors/catalogue.ts';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../../kube/object.ts';
import { type ActContext, labelsOf, type StepAction } from '../../../reconciler/contract.ts';
import { sortedJson } from '../../../reconciler/digest.ts';
import type { InheritedMetadata } from '../../../reconciler/inherited-metadata.ts';
import { bindingSecretName } from '../../auth/binding.ts';
import { passwordCopyName, passwordSecretName, versionOf } from '../../auth/password.ts';
import { archiverPodName } from '../../backup/archiving.ts';
import { ingressPolicyName } from '../../names.ts';
import { inheritedAnnotation, isMadeFor } from '../../objects/owned.ts';
import type { Rules } from '../../rules.ts';
import { caSecretName, ownCertificate } from '../../tls/files.ts';

/** Brings a change of `spec.inheritedMetadata` to the objects that exist. New ones get it when they are created. */

export interface InheritMetadata {
  uid: string;
  wanted: InheritedMetadata;
  before: InheritedMetadata;
}

async function objectsOf(
  uid: string,
  { key, kube, signal }: ActContext,
): Promise<[ResourceType, KubeObject][]> {
  const { namespace, name } = key;
  const { pod, claim, service, budget, secret, networkPolicy } = resourceTypes;
  const found: [ResourceType, KubeObject][] = [];
  for (const type of [pod, claim, service, budget])
    for (const object of (await kube.list(type, { namespace, labels: labelsOf(key), signal })).items)
      found.push([type, object]);
  // Quorate may not list Secrets.
  const secrets = [passwordSecretName, passwordCopyName, bindingSecretName, caSecretName].map((nameOf) =>
    nameOf(name),
  );
  const named: [ResourceType, string][] = [
    ...[...secrets, ownCertificate(name).secret].map((each): [ResourceType, string] => [secret, each]),
    [pod, archiverPodName(name)],
    [networkPolicy, ingressPolicyName(name)],
    [networkPolicy, name],
  ];
  for (const [type, each] of named) {
    const object = await kube.get(type, namespace, each, signal);
    // Any write to such a Secret would look like a new password, and restart the members.
    const isVersioned =
      each === passwordSecretName(name) && versionOf(object) === object?.metadata.resourceVersion;
    if (object && !isVersioned) found.push([type, object]);
  }
  return found.filter(([, object]) => isMadeFor(object, key, uid));
}

/** A merge patch. A value that is not the inherited one has another source, such as `spec.pod`, and stays. */
function changes(
  present: Record<string, string> = {},
  before: Record<string, string> = {},
  wanted: Record<string, string> = {},
): Record<string, string | null> {
  const keys = Object.keys({ ...before, ...wanted });
  const changed = keys.filter(
    (key) => [undefined, before[key]].includes(present[key]) && present[key] !== wanted[key],
  );
  return Object.fromEntries(changed.map((key) => [key, wanted[key] ?? null]));
}

export const inheritMetadata =
  ({ resource }: Rules): StepAction<InheritMetadata> =>
  async ({ uid, wanted, before }, context: ActContext) => {
    const { key, kube, signal } = context;
    for (const [type, { metadata }] of await objectsOf(uid, context)) {
      const labels = changes(metadata.labels, before.labels, wanted.labels);
      const annotations = changes(metadata.annotations, before.annotations, wanted.annotations);
      if (Object.keys({ ...labels, ...annotations }).length === 0) continue;
      const patch = { metadata: { uid: metadata.uid, labels, annotations } };
      await kube.patch(type, key.namespace, metadata.name, patch, signal).catch((error) => {
        // Its replacement is created with them.
        if (!isError(error, 'KUBE_CONFLICT') && !isNotFound(error)) throw error;
      });
    }
    const patch = { metadata: { uid, annotations: { [inheritedAnnotation]: sortedJson(wanted) } } };
    await kube.patch(resourceTypeOf(resource), key.namespace, key.name, patch, signal);
    return { outcome: 'done' };
  };
