import { isDeepStrictEqual } from 'node:util';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { Kube, ReadableKube } from '../../kube/kube.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Simulation } from '../../reconciler/contract.ts';
import { tryEdit } from './edit.ts';
import { isOfKind, type Manifest } from './manifest.ts';

/** A forecast with edited Users, Databases or Topics. */

/** What such an object would say at the end. */
export interface RelatedForecast {
  kind: string;
  namespace: string;
  name: string;
  reason: string;
  message: string;
}

/** The manifest's related objects as they would be after `kubectl apply`. Throws the API server's rejection. */
export async function tryRelated(
  { kube, dryKube, signal }: { kube: ReadableKube; dryKube: Kube; signal: AbortSignal },
  { engine, related = [] }: Manifest,
): Promise<KubeObject[]> {
  const edited: KubeObject[] = [];
  for (const { resource } of engine.related ?? [])
    for (const object of related.filter((each) => isOfKind(each, resource))) {
      const { namespace = '', name } = object.metadata;
      const present = await kube.get(resourceTypeOf(resource), namespace, name, signal);
      const tried = await tryEdit(
        dryKube,
        { engine: { resource }, key: { namespace, name }, object },
        present,
      );
      // Without a dry run, the API server has not set these. A name goes to the oldest, which a new object is not.
      const isChanged = !isDeepStrictEqual(present?.['spec'], tried.resource['spec']);
      const generation = (present?.metadata.generation ?? 0) + Number(isChanged);
      const { uid = `new-${edited.length}`, creationTimestamp = '9999-01-01T00:00:00Z' } =
        present?.metadata ?? {};
      edited.push({
        ...tried.resource,
        metadata: { ...tried.resource.metadata, uid, creationTimestamp, generation },
      });
    }
  return edited;
}

/** Lists these objects in place of the stored ones. */
export function listing(kube: ReadableKube, edited: KubeObject[]): ReadableKube {
  const uids = new Set(edited.map(({ metadata }) => metadata.uid));
  return {
    ...kube,
    async list(type, options) {
      const listed = await kube.list(type, options);
      const isAsked = ({ kind, metadata: { namespace } }: KubeObject) =>
        kind === type.kind && namespace === (options?.namespace ?? namespace);
      const others = listed.items.filter(({ metadata }) => !uids.has(metadata.uid));
      return { ...listed, items: [...others, ...edited.filter(isAsked)] };
    },
  };
}

const unanswered = {
  reason: 'Pending',
  message:
    'the cluster has not answered: it does not list this namespace in spec.tenants, or has other work first',
};

export function relatedForecast(object: KubeObject, simulation: Simulation | undefined): RelatedForecast {
  const { namespace = '', name } = object.metadata;
  const { reason, message } = simulation?.verdictOn?.(object) ?? unanswered;
  return { kind: object.kind, namespace, name, reason, message };
}
