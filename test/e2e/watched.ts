import { followDecisions } from '../../libs/inspect/fleet/decisions.ts';
import { connectKube } from '../../libs/kube/client.ts';
import { parseKey } from '../../libs/kube/key.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../libs/kube/object.ts';
import { watchObjects } from '../../libs/kube/watch.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { createTestLog } from '../support/log.ts';
import { serverStatusOf } from './bench/server-status.ts';
import { clusterTypes } from './kinds.ts';
import type { Stage } from './stage.ts';

/**
 * The objects and decisions of a stage, kept current by watches. Parallel tests can wait without polling the API, and
 * short-lived states are not missed. Clusters are keyed by name, whatever their engine.
 */
export interface Watched {
  resource(cluster: string): KubeObject | undefined;
  /** Sorted by name. */
  pods(cluster: string): KubeObject[];
  claims(cluster: string): KubeObject[];
  services(cluster: string): KubeObject[];
  /** Every pod and PVC that the cluster ever had, by uid, as last seen. */
  past(cluster: string): KubeObject[];
  /**
   * For each member that was ever ready, the uids of its PVCs, or of its pods if it has no PVC. Two uids mean that the
   * name was reused.
   */
  carriers(cluster: string): Map<string, Set<string>>;
  /**
   * Whether the pod's current process was ever ready. Kubernetes 1.37 and later resets readiness for a second after an
   * in-place image change.
   */
  hasServed(pod: KubeObject): boolean;
  /** The decision records, in order. */
  decisions(cluster: string): Decision[];
  stop(): Promise<void>;
}

export function watch({ kubeconfigPath, namespace, operator: { natsUrl } }: Stage): Watched {
  const log = createTestLog();
  const stop = new AbortController();
  const { signal } = stop;
  const kube = connectKube({ id: 'local', kubeconfigPath });
  const present = new Map<string, KubeObject>();
  const past = new Map<string, KubeObject>();
  const carriers = new Map<string, Map<string, Set<string>>>();
  const decisions = new Map<string, Decision[]>();
  const served = new Set<string | undefined>();

  const see = (object: KubeObject) => {
    const { uid = '', name } = object.metadata;
    present.set(uid, object);
    if (object.kind === 'Pod' || object.kind === 'PersistentVolumeClaim') past.set(uid, object);
    if (!isReady(object)) return;
    served.add(containerOf(object));
    const claim = pvcOf(object);
    const carrier = claim === undefined ? object : find(resourceTypes.claim, clusterOf(object), claim);
    const ofCluster = entry(carriers, clusterOf(object), () => new Map<string, Set<string>>());
    if (carrier) entry(ofCluster, name, () => new Set<string>()).add(carrier.metadata.uid ?? '');
  };
  const all = (type: ResourceType, cluster: string) =>
    [...present.values()]
      .filter((object) => object.kind === type.kind && clusterOf(object) === cluster)
      .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  const find = (type: ResourceType, cluster: string, name: string) =>
    all(type, cluster).find((object) => object.metadata.name === name);

  const follow = async (type: ResourceType) => {
    for await (const change of watchObjects({ kube, type, namespace, log, signal })) {
      if (change.type === 'listed') {
        const listed = new Set(change.items.map((item) => item.metadata.uid));
        for (const [uid, object] of present) {
          if (object.kind === type.kind && !listed.has(uid)) present.delete(uid);
        }
        for (const item of change.items) see(item);
      } else if (change.type === 'deleted') present.delete(change.object.metadata.uid ?? '');
      else if (change.type !== 'listing') see(change.object);
    }
  };
  const record = (decision: Decision) => {
    const key = parseKey(decision.key);
    if (key?.namespace === namespace) entry(decisions, key.name, () => []).push(decision);
  };
  const running = [
    ...[...clusterTypes, resourceTypes.pod, resourceTypes.claim, resourceTypes.service].map(follow),
    followDecisions({ natsUrl, kube: 'local', log, since: new Date(0), signal }, record),
  ];
  return {
    resource: (cluster) => clusterTypes.flatMap((type) => find(type, cluster, cluster) ?? [])[0],
    pods: (cluster) => all(resourceTypes.pod, cluster),
    claims: (cluster) => all(resourceTypes.claim, cluster),
    services: (cluster) => all(resourceTypes.service, cluster),
    past: (cluster) => [...past.values()].filter((object) => clusterOf(object) === cluster),
    carriers: (cluster) => carriers.get(cluster) ?? new Map(),
    hasServed: (pod) => served.has(containerOf(pod)),
    decisions: (cluster) => decisions.get(cluster) ?? [],
    async stop() {
      stop.abort();
      await Promise.all(running);
      await kube.close();
    },
  };
}

function clusterOf({ kind, metadata }: KubeObject): string {
  if (clusterTypes.some((type) => type.kind === kind)) return metadata.name;
  // PgBouncer, the pod that archives WAL or binlogs, and the pods that bring data in are not members.
  return ['log', 'pooler', 'source', 'find'].includes(metadata.labels?.[labels.engine] ?? '')
    ? ''
    : (metadata.labels?.[labels.cluster] ?? '');
}

interface PodShape {
  spec?: { volumes?: { persistentVolumeClaim?: { claimName: string } }[] };
  status?: {
    conditions?: { type: string; status: string }[];
  };
}

/** The id of the database container, which changes with each restart. */
export const containerOf = (pod: KubeObject): string | undefined => serverStatusOf(pod)?.containerID;

/** False for anything but a pod. */
export const isReady = (object: KubeObject): boolean =>
  object.kind === 'Pod' &&
  (object as PodShape).status?.conditions?.some(
    ({ type, status }) => type === 'Ready' && status === 'True',
  ) === true;

const pvcOf = (pod: KubeObject): string | undefined =>
  (pod as PodShape).spec?.volumes?.find((volume) => volume.persistentVolumeClaim)?.persistentVolumeClaim
    ?.claimName;

function entry<Key, Value>(map: Map<Key, Value>, key: Key, make: () => Value): Value {
  const value = map.get(key) ?? make();
  map.set(key, value);
  return value;
}
