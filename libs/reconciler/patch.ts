import { isError } from '../errors/catalogue.ts';
import type { ResourceType } from '../kube/object.ts';
import type { ActContext, StepOutcome } from './contract.ts';

/** Patches a resource, by default the reconciled one, unless it has changed since it was read. */
export async function patchAsRead<Patch extends { metadata: { uid: string } }>(
  type: ResourceType,
  patch: Patch,
  { key, kube, signal }: ActContext,
  { namespace, name }: { namespace: string; name: string } = key,
): Promise<StepOutcome> {
  try {
    await kube.patch(type, namespace, name, patch, signal);
    return { outcome: 'done', object: { kind: type.kind, name, uid: patch.metadata.uid } };
  } catch (error) {
    if (!isError(error, 'KUBE_CONFLICT')) throw error;
    return { outcome: 'moved', detail: `${type.kind} ${name} has changed since it was read` };
  }
}
