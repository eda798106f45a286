import type { Engine } from '../../engine/contract.ts';
import { formatKey } from '../../kube/key.ts';
import type { ReadableKube } from '../../kube/kube.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../backup/resource.ts';
import { timeOf } from '../facts/objects.ts';
import { answer } from '../observe.ts';
import { amountOf } from '../quantity.ts';
import { amountsOf, sum, type UsageSample } from './sample.ts';

/** A pod, a claim or a backup that is there at present. */
export interface Holding {
  /** Of its cluster. */
  key: string;
  /** Since when it is there, in milliseconds since 1970. */
  sinceMs: number;
  amounts: number[];
  /** `<namespace>/<name>`, of a pod. */
  pod?: string;
}

/** What metrics-server says that pods use. */
export const podMetricsType: ResourceType = {
  ...{ group: 'metrics.k8s.io', version: 'v1beta1', kind: 'PodMetrics', plural: 'pods', namespaced: true },
};

type Quantities = Record<string, string | number> | undefined;

const ours = { [labels.managedBy]: labels.managedByValue };

const total = (all: Quantities[], name: string): number =>
  all.reduce((before, each) => before + (amountOf(String(each?.[name])) ?? 0), 0);

const addressOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`;

/** What Kubernetes itself tells: what is asked for, and nothing of what is used. Throws as `Kube.list` does. */
export async function readHoldings(
  kube: ReadableKube,
  engines: readonly Pick<Engine, 'name' | 'resource'>[],
  signal: AbortSignal,
): Promise<Holding[]> {
  const [pods, claims, backups] = await Promise.all([
    kube.list(resourceTypes.pod, { labels: ours, signal }),
    kube.list(resourceTypes.claim, { labels: ours, signal }),
    kube.list(backupType, { signal }),
  ]);
  const whose = ({ metadata: { namespace = '', labels: given = {}, creationTimestamp } }: KubeObject) => ({
    key: formatKey({ engine: given[labels.engine] || '-', namespace, name: given[labels.cluster] || '-' }),
    sinceMs: timeOf(creationTimestamp),
  });
  const ofPods = pods.items.flatMap((pod) => {
    const { phase = '' } = (pod['status'] ?? {}) as { phase?: string };
    if (['Succeeded', 'Failed'].includes(phase)) return [];
    const { containers } = pod['spec'] as { containers: { resources?: { requests?: Quantities } }[] };
    const asked = containers.map(({ resources }) => resources?.requests);
    const amounts = amountsOf({ cpuAsked: total(asked, 'cpu'), memoryAsked: total(asked, 'memory') });
    return [{ ...whose(pod), amounts, pod: addressOf(pod) }];
  });
  const ofClaims = claims.items.map((claim) => {
    const { resources } = claim['spec'] as { resources?: { requests?: Quantities } };
    return { ...whose(claim), amounts: amountsOf({ storage: total([resources?.requests], 'storage') }) };
  });
  const ofBackups = backups.items.flatMap((backup) => {
    const { sizeBytes, completedAt } = (backup['status'] ?? {}) as {
      sizeBytes?: number;
      completedAt?: string;
    };
    const { kind, name } = (backup['spec'] as BackupSpec).cluster;
    const engine = engines.find(({ resource }) => resource.kind === kind)?.name;
    if (sizeBytes === undefined || completedAt === undefined || engine === undefined) return [];
    const key = formatKey({ engine, namespace: backup.metadata.namespace ?? '', name });
    return [{ key, sinceMs: timeOf(completedAt), amounts: amountsOf({ backups: sizeBytes }) }];
  });
  return [...ofPods, ...ofClaims, ...ofBackups];
}

/** The same by cluster, with what the pods use where anybody tells that. */
export async function takeSample(
  kube: ReadableKube,
  engines: readonly Pick<Engine, 'name' | 'resource'>[],
  { everyMs, signal }: { everyMs: number; signal: AbortSignal },
): Promise<UsageSample> {
  const atMs = Date.now();
  const holdings = await readHoldings(kube, engines, signal);
  const metrics = await answer(() => kube.list(podMetricsType, { labels: ours, signal }));
  const used = new Map((metrics.ok ? metrics.value.items : []).map((each) => [addressOf(each), each]));
  const clusters: UsageSample['clusters'] = {};
  for (const { key, amounts, pod = '' } of holdings) {
    const containers = (used.get(pod)?.['containers'] ?? []) as { usage?: Quantities }[];
    const usage = containers.map((container) => container.usage);
    const measured = amountsOf({ cpuUsed: total(usage, 'cpu'), memoryUsed: total(usage, 'memory') });
    clusters[key] = sum(clusters[key], sum(amounts, measured)).map((amount) => Number(amount.toFixed(6)));
  }
  return { atMs, everyMs, ...(!metrics.ok && { unmeasured: metrics.error }), clusters };
}
