import { setTimeout as sleep } from 'node:timers/promises';
import { isNotFound, QuorateError } from '../../errors/catalogue.ts';
import type { WatchableKube } from '../../kube/client.ts';
import { labels, resourceTypes } from '../../kube/object.ts';
import { watchObjects } from '../../kube/watch.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { wait } from '../../service/backoff.ts';
import type { Log } from '../../service/log.ts';
import type { ClusterState } from './state.ts';

const managedPods = { [labels.managedBy]: labels.managedByValue };

/** The resources are shown without their pods if those cannot be listed within this time. */
const podsTimeoutMs = 5000;

/** Keeps `state` current by watches, and calls `changed` after each update, until the signal is aborted. */
export async function followClusters(
  options: {
    kube: WatchableKube;
    engines: readonly Engine[];
    namespace?: string;
    log: Log;
    signal: AbortSignal;
  },
  state: ClusterState,
  changed: () => void,
): Promise<void> {
  const { engines, ...watched } = options;
  // Before the pods are listed, every member of a running cluster would be shown as having no pod.
  const podsListed = Promise.withResolvers<void>();
  const mayShow = Promise.race([podsListed.promise, sleep(podsTimeoutMs, undefined, { ref: false })]);
  const resources = engines.map(async (engine) => {
    const type = typeOf(engine);
    for await (const change of watchObjects({ ...watched, type })) {
      await mayShow;
      state.resource(engine, change);
      changed();
    }
  });
  const pods = async () => {
    for await (const change of watchObjects({
      ...watched,
      type: resourceTypes.pod,
      labels: managedPods,
    })) {
      state.pod(change);
      if (change.type === 'listed') podsListed.resolve();
      changed();
    }
  };
  await Promise.all([...resources, pods().finally(podsListed.resolve)]);
}

/** Reads the state once. A kind without a CRD has no clusters. Throws as `Kube.list` does. */
export async function readClusters(
  kube: WatchableKube,
  engines: readonly Engine[],
  state: ClusterState,
  namespace?: string,
): Promise<void> {
  const within = namespace === undefined ? {} : { namespace };
  const resources = engines.map(async (engine) => {
    try {
      state.resource(engine, { type: 'listed', items: (await kube.list(typeOf(engine), within)).items });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  });
  const pods = kube.list(resourceTypes.pod, { ...within, labels: managedPods });
  await Promise.all([...resources, pods]);
  state.pod({ type: 'listed', items: (await pods).items });
}

const servedTimeoutMs = 60_000;

/** Waits until the watcher has installed the CRDs of all engines. */
export async function untilServed(
  kube: WatchableKube,
  engines: readonly Engine[],
  signal: AbortSignal,
): Promise<void> {
  for (const engine of engines) {
    // Per CRD: a watcher that makes progress has not failed.
    const deadlineMs = performance.now() + servedTimeoutMs;
    while (!(await isServed(kube, engine, signal))) {
      signal.throwIfAborted();
      if (performance.now() > deadlineMs) {
        throw new QuorateError(
          'KUBE_REFUSED',
          `it does not serve ${engine.resource.plural}.${engine.resource.group}; the watcher's log says why`,
        );
      }
      await wait(100, signal);
    }
  }
}

async function isServed(kube: WatchableKube, engine: Engine, signal: AbortSignal): Promise<boolean> {
  try {
    await kube.list(typeOf(engine), { signal });
    return true;
  } catch (error) {
    if (isNotFound(error) || (error instanceof QuorateError && error.retryable)) return false;
    throw error;
  }
}

const typeOf = ({ resource }: Engine) => ({
  group: resource.group,
  version: resource.version,
  kind: resource.kind,
  plural: resource.plural,
  namespaced: true,
});
