import type { KubeObject } from '../../libs/kube/object.ts';
import { withCleanLastWords } from '../../libs/reconciler/quoted-secrets.ts';
import { redact as redactSecrets } from '../../libs/reconciler/secrets.ts';
import { isTooDeep } from '../../libs/reconciler/spec-limits.ts';

/**
 * The object as it may leave Kubernetes: without its secrets and `managedFields`. One that is nested too deep to be
 * looked through is told by an outline.
 */
export function redact(object: KubeObject, digestKey: string): KubeObject {
  if (isTooDeep(object)) return outlineOf(object);
  const { managedFields: _managedFields, ...metadata } = object.metadata;
  return redactSecrets(withCleanLastWords({ ...object, metadata }), digestKey);
}

/** What of an object tells which one it is and that it changed: an event that wakes a pass, where no more can be told. */
export function outlineOf({ apiVersion, kind, metadata }: KubeObject): KubeObject {
  const { name, namespace, uid, resourceVersion, generation, creationTimestamp, deletionTimestamp } =
    metadata;
  const times = {
    ...(creationTimestamp && { creationTimestamp }),
    ...(deletionTimestamp && { deletionTimestamp }),
  };
  const known = { ...(namespace && { namespace }), ...(uid && { uid }), ...(generation && { generation }) };
  return {
    apiVersion,
    kind,
    metadata: { name, ...known, ...(resourceVersion && { resourceVersion }), ...times },
  };
}
