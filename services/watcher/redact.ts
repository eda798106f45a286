import type { KubeObject } from '../../libs/kube/object.ts';
import { withRedactedMessages } from '../../libs/reconciler/quoted-secrets.ts';
import { redact as redactSecrets } from '../../libs/reconciler/secrets.ts';
import { isTooDeep } from '../../libs/reconciler/spec-limits.ts';

/** Removes secrets and `managedFields`. An object that is nested too deeply is reduced to its outline. */
export function redact(object: KubeObject, digestKey: string): KubeObject {
  if (isTooDeep(object)) return outlineOf(object);
  const { managedFields: _managedFields, ...metadata } = object.metadata;
  return redactSecrets(withRedactedMessages({ ...object, metadata }), digestKey);
}

/** Only the object's identity and version, which is enough to trigger a reconcile. */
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
