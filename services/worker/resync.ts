import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { formatKey } from '../../libs/kube/key.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../libs/kube/object.ts';
import type { Labels } from '../../libs/kube/path.ts';
import type { JobRun } from '../../libs/queue/periodic-job.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { nextTickMs, wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';

/** How often to check whether Redis has lost its data. It costs two small requests. */
const askEveryMs = 5000;

/**
 * Recovers lost events and tasks from a Kubernetes list. One worker does it at a time. If Redis is new or has
 * restarted, all clusters are triggered. Otherwise, once per period, each cluster without a task gets one.
 */
export async function resync(options: {
  kube: Pick<Kube, 'list'> & Partial<Pick<WatchableKube, 'namespaces'>>;
  engines: Engine[];
  tasks: Tasks;
  periodMs: number;
  /** Triggers all clusters at the start, after another Lease holder has managed them. */
  wakesAll?: boolean;
  log: Log;
  signal: AbortSignal;
}): Promise<void> {
  const { kube, engines, tasks, periodMs, log, signal } = options;
  /** Skips a rejected list, e.g. of a deleted namespace or a missing CRD. */
  async function listIn(namespace: string | undefined, type: ResourceType, labels?: Labels) {
    const selector = { ...(namespace !== undefined && { namespace }), ...(labels && { labels }) };
    try {
      return (await kube.list(type, { ...selector, signal })).items;
    } catch (error) {
      if (!(error instanceof QuorateError) || error.retryable) throw error;
      log.warn({ kind: type.plural, namespace, reason: messageOf(error) }, 'not listed in a resync');
      return [];
    }
  }
  const listing = async (type: ResourceType, labels?: Labels) =>
    (await Promise.all((kube.namespaces ?? [undefined]).map((each) => listIn(each, type, labels)))).flat();
  const wake = async (turn: JobRun) => {
    for (const { key, version } of await clustersOf(engines, listing)) {
      if (turn === 'first') await tasks.wake(key, { eventId: `resync/${version}` }, 'routine');
      else await tasks.ensure(key);
    }
  };
  let { wakesAll = false } = options;
  while (!signal.aborted) {
    try {
      if (wakesAll) await wake('first');
      wakesAll = false;
      await tasks.takeTurn('resync', periodMs, wake);
    } catch (error) {
      // The outage is logged elsewhere. The resync stays due.
      log.debug({ reason: messageOf(error) }, 'resync postponed');
    }
    await wait(nextTickMs(askEveryMs), signal);
  }
}

async function clustersOf(
  engines: Engine[],
  listing: (type: ResourceType, labels?: Labels) => Promise<KubeObject[]>,
) {
  const clusters: { key: string; version: string }[] = [];
  for (const engine of engines) {
    for (const { metadata } of await listing(resourceTypeOf(engine.resource))) {
      const { namespace = '', name, uid, resourceVersion } = metadata;
      const key = formatKey({ engine: engine.name, namespace, name });
      clusters.push({ key, version: `${uid}/${resourceVersion}` });
    }
  }
  const isOwned = engines.some(({ owned }) => owned.some(({ kind }) => kind === resourceTypes.claim.kind));
  // Deleted clusters need reconciles too, to expire their retained PVCs.
  const kept = isOwned ? await listing(resourceTypes.claim, { [labels.keepUntil]: true }) : [];
  for (const { metadata } of kept) {
    const { namespace = '', labels: given = {}, uid, resourceVersion } = metadata;
    const key = formatKey({
      engine: given[labels.engine] ?? '',
      namespace,
      name: given[labels.cluster] ?? '',
    });
    clusters.push({ key, version: `${uid}/${resourceVersion}` });
  }
  return clusters;
}
