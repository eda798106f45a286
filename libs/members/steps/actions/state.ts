import { isDeepStrictEqual } from 'node:util';
import { besideNotes } from '../../../compat/objects.ts';
import { isError } from '../../../errors/catalogue.ts';
import { type ResourceDefinition, resourceTypeOf } from '../../../kube/definition.ts';
import type { KubeObject } from '../../../kube/object.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import { stateAnnotation } from '../../state/stored.ts';
import { type TakePvc, takePvc } from './pvcs.ts';

export interface RecordState<State = unknown> {
  uid: string;
  resourceVersion: string;
  notes: State;
  /** Other annotations to change in the same write. `null` removes one. */
  annotations?: Record<string, string | null>;
  /** The PVCs that also store the state, in write order. */
  claims?: TakePvc[];
}

/**
 * Ignores status writes, which can land during the next reconcile. Compares `metadata.generation` instead of the spec,
 * because a reconcile may use the accepted spec.
 */
const withoutStatus = ({ status: _status, spec: _spec, metadata, ...rest }: KubeObject) => {
  const { resourceVersion: _version, managedFields: _fields, ...kept } = metadata;
  return { ...rest, metadata: kept };
};

/**
 * Writes the state to the resource, unless that changed since it was read, and then to the PVCs. The actions that it
 * permits must wait for all these writes.
 */
export function recordState(resource: ResourceDefinition): StepAction<RecordState> {
  const type = resourceTypeOf(resource);
  return async (args, context: ActContext): Promise<StepOutcome> => {
    const { key, kube, signal } = context;
    const { namespace, name } = key;
    const { uid, resourceVersion, notes, claims = [] } = args;
    const text = JSON.stringify(notes);
    const annotations = { [stateAnnotation]: text, ...besideNotes(context.resource, text) };
    const own = { uid, annotations: { ...args.annotations, ...annotations } };
    for (let version = resourceVersion; ;) {
      try {
        await kube.patch(type, namespace, name, { metadata: { ...own, resourceVersion: version } }, signal);
        break;
      } catch (error) {
        if (!isError(error, 'KUBE_CONFLICT')) throw error;
      }
      const present = await kube.get(type, namespace, name, signal);
      const isAsSeen =
        present !== undefined &&
        context.resource?.metadata.resourceVersion === resourceVersion &&
        isDeepStrictEqual(withoutStatus(present), withoutStatus(context.resource));
      if (!isAsSeen) return { outcome: 'moved', detail: 'the resource changed since it was read' };
      version = present.metadata.resourceVersion ?? '';
    }
    // In parallel, because clients wait for this in a switchover. No write may outlast the step.
    const results = await Promise.allSettled(claims.map((claim) => takePvc(claim, context)));
    for (const [index, result] of results.entries()) {
      if (result.status === 'rejected') throw result.reason;
      const { outcome, detail } = result.value;
      if (outcome === 'moved') return { ...result.value, detail: `PVC ${claims[index]?.name}: ${detail}` };
    }
    return { outcome: 'done', object: { kind: type.kind, name, uid } };
  };
}
