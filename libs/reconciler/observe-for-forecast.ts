import { currentObject, withCurrentObjects } from '../compat/objects.ts';
import type { ReadableKube } from '../kube/kube.ts';
import type { KubeObject } from '../kube/object.ts';
import type { Engine, ObserveContext, Observed } from './contract.ts';
import { runObserve } from './engine-calls.ts';

/** The facts for a forecast, and every object read for them. `isThere`: the cluster has members to query. */
export async function observeForForecast(
  engine: Engine,
  context: ObserveContext,
  isThere: boolean,
): Promise<Pick<Observed, 'facts' | 'objects'>> {
  const memory = remembering(withCurrentObjects(context.kube));
  const resource = context.resource && currentObject(context.resource);
  const look = () => runObserve(engine, { ...context, resource, kube: memory.kube, isForForecast: true });
  let facts = await look();
  // A process's first queries are its slowest, so a member counts as unreachable only after two attempts.
  if (isThere && engine.margin?.(facts)?.away.length !== 0) facts = await look();
  return { facts, objects: memory.objects() };
}

/** Wraps the client to collect every object read. */
function remembering(kube: ReadableKube): { kube: ReadableKube; objects(): KubeObject[] } {
  const read = new Map<string, KubeObject>();
  const remember = (object: KubeObject) => void read.set(object.metadata.uid ?? '', object);
  return {
    objects: () => [...read.values()],
    kube: {
      id: kube.id,
      exec: kube.exec,
      async get(...asked) {
        const object = await kube.get(...asked);
        if (object) remember(object);
        return object;
      },
      async list(type, options) {
        const listed = await kube.list(type, options);
        for (const item of listed.items) remember({ ...item, kind: type.kind });
        return listed;
      },
    },
  };
}
