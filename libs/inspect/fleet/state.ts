import { formatKey } from '../../kube/key.ts';
import { type KubeObject, labels } from '../../kube/object.ts';
import type { Change } from '../../kube/watch.ts';
import { engineName as restoreEngine } from '../../members/backup/restore-resource.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Planner } from '../../reconciler/decide.ts';
import type { Decision } from '../../reconciler/decision.ts';
import { type ClusterView, viewCluster } from './cluster.ts';
import { type PartialRestoreView, partialRestoresOf } from './restores.ts';

/** The current state of all clusters, from API objects and decision records. */
export interface ClusterState {
  resource(engine: Engine, change: Change): void;
  pod(change: Change): void;
  decision(decision: Decision): void;
  clusters(): KnownCluster[];
  /** Sorted by key. */
  views(): ClusterView[];
}

export interface KnownCluster {
  engine: string;
  resource: KubeObject;
  pods: KubeObject[];
  /** The record of its last reconcile. */
  decision: Decision | undefined;
  restores?: PartialRestoreView[];
}

/** How many records without a resource are kept. A record may arrive before its resource. */
const maxStrays = 100;

export function createClusterState(engines: readonly Engine[]): ClusterState {
  const resources = new Map(engines.map((engine) => [engine.name, new Map<string, KubeObject>()]));
  const databases = new Set(engines.flatMap(({ name, roles }) => (roles ? [name] : [])));
  const pods = new Map<string, KubeObject>();
  const last = new Map<string, { decision: Decision; roles: Record<string, string> }>();
  const listed = new Set<string>();
  let sweepAtSize = 0;
  // Each scheduled backup has a new name, and NATS has records of clusters that are long gone.
  const sweep = () => {
    const present = new Set(
      [...resources].flatMap(([engine, objects]) => [...objects.values()].map((each) => keyOf(engine, each))),
    );
    const strays = [...last].filter(
      ([key, { decision }]) => listed.has(decision.engine.name) && !present.has(key),
    );
    for (const [key] of strays.slice(0, -maxStrays)) last.delete(key);
    sweepAtSize = last.size + maxStrays;
  };
  const clusters = (): KnownCluster[] => {
    const podsOf = Map.groupBy(pods.values(), ({ metadata: { namespace = 'default', labels: has = {} } }) =>
      formatKey({ engine: has[labels.engine] ?? '', namespace, name: has[labels.cluster] ?? '' }),
    );
    const restoresOf = partialRestoresOf(resources.get(restoreEngine)?.values() ?? []);
    return [...resources].flatMap(([engine, objects]) =>
      [...objects.values()].map((resource) => {
        const key = keyOf(engine, resource);
        const { decision } = last.get(key) ?? {};
        // Ignore a record of a deleted resource with the same name.
        const own = decision?.resource?.uid === resource.metadata.uid ? decision : undefined;
        const { namespace = 'default', name } = resource.metadata;
        const restores = databases.has(engine) ? restoresOf.get(`${namespace}/${name}`) : undefined;
        return {
          engine,
          resource,
          pods: podsOf.get(key) ?? [],
          decision: own,
          ...(restores && { restores }),
        };
      }),
    );
  };
  return {
    resource(engine, change) {
      const objects = resources.get(engine.name);
      if (objects !== undefined) follow(objects, change);
      if (change.type === 'listed') listed.add(engine.name);
    },
    pod(change) {
      follow(pods, change);
    },
    decision(decision) {
      const engine = engines.find(({ name }) => name === decision.engine.name);
      const known = last.get(decision.key);
      if (engine === undefined || (known && known.decision.time > decision.time)) return;
      last.delete(decision.key);
      last.set(decision.key, { decision, roles: rolesOf(engine, decision) });
      if (last.size >= sweepAtSize) sweep();
    },
    clusters,
    views() {
      const views = clusters().map(({ engine, resource, pods, decision, restores }) => ({
        ...viewCluster(engine, resource, pods, decision && last.get(decision.key)),
        ...(restores && { restores }),
      }));
      return views.sort((a, b) => (a.key < b.key ? -1 : 1));
    },
  };
}

const keyOf = (engine: string, { metadata: { namespace = 'default', name } }: KubeObject): string =>
  formatKey({ engine, namespace, name });

function follow(objects: Map<string, KubeObject>, change: Change): void {
  const nameOf = ({ metadata }: KubeObject) => `${metadata.namespace ?? ''}/${metadata.name}`;
  if (change.type === 'listing') return;
  if (change.type === 'listed') {
    objects.clear();
    for (const object of change.items) objects.set(nameOf(object), object);
  } else if (change.type === 'deleted') objects.delete(nameOf(change.object));
  else objects.set(nameOf(change.object), change.object);
}

/** `undefined` if the record has no facts, or is of another engine version. */
export const factsOf = ({ version }: Planner, { engine, facts }: Decision): unknown =>
  (engine.version === version && facts) || undefined;

export function rolesOf(engine: Planner, decision: Decision): Record<string, string> {
  const facts = factsOf(engine, decision);
  return (facts !== undefined && engine.roles?.(facts)) || {};
}
