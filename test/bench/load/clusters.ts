import { setTimeout as sleep } from 'node:timers/promises';
import { isError } from '../../../libs/errors/catalogue.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { Kube } from '../../../libs/kube/kube.ts';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { engineName } from '../../pipeline/engine/plan.ts';
import { toy, toyType } from '../../pipeline/engine/resource.ts';
import type { Stand } from '../../pipeline/stand.ts';
import { until } from '../../support/wait.ts';
import { inParallel } from './parallel.ts';

/** Clusters per namespace. A list by label scans the whole namespace, so thousands in one would be unrealistic. */
const perNamespace = 100;
const inFlight = 32;
const createLimitMs = 1_800_000;

export interface Cluster {
  namespace: string;
  name: string;
  /** The key of its task. */
  key: string;
}

export function clusterOf(index: number): Cluster {
  const namespace = `bench-${Math.floor(index / perNamespace)}`;
  const name = `cluster-${index}`;
  return { namespace, name, key: formatKey({ engine: engineName, namespace, name }) };
}

/** Creates the clusters from number `first` on, and waits until each reports that it has converged. */
export async function createClusters(
  stand: Pick<Stand, 'kube' | 'membersUrl'>,
  { first, end }: { first: number; end: number },
  progress: (line: string) => void,
): Promise<void> {
  const { kube, membersUrl } = stand;
  const clusters = Array.from({ length: end - first }, (_, index) => clusterOf(first + index));
  for (const namespace of new Set(clusters.map((cluster) => cluster.namespace))) {
    await createNamespace(kube, namespace);
  }
  let created = 0;
  await inParallel(clusters, inFlight, async ({ namespace, name }) => {
    const spec = { value: 'first', memberUrl: `${membersUrl}/${name}` };
    await kube.create(toyType, toy(namespace, name, spec));
    created += 1;
    if (created % 100 === 0) progress(`created ${created} of ${clusters.length} clusters`);
  });
  const last = async () => {
    const { items } = await kube.list(toyType);
    const available = items.filter(isAvailable).length;
    progress(`${available} of ${end} clusters are available`);
    // Listing thousands of clusters takes CPU from the services.
    if (available < end) await sleep(1000);
    return available >= end;
  };
  await until('every cluster is available', last, createLimitMs);
}

async function createNamespace(kube: Kube, name: string): Promise<void> {
  try {
    await kube.create(resourceTypes.namespace, { apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  } catch (error) {
    // It already holds earlier clusters.
    if (!isError(error, 'KUBE_EXISTS')) throw error;
  }
}

function isAvailable(resource: KubeObject): boolean {
  const { conditions = [] } = (resource['status'] ?? {}) as {
    conditions?: { type: string; status: string }[];
  };
  return conditions.some(({ type, status }) => type === 'Available' && status === 'True');
}
