import type { Bus } from '../../libs/bus/bus.ts';
import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { crdOf } from '../../libs/kube/crd.ts';
import { type ResourceDefinition, resourceTypeOf } from '../../libs/kube/definition.ts';
import { installCrds } from '../../libs/kube/install.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../libs/kube/object.ts';
import { pathOf } from '../../libs/kube/path.ts';
import type { Related } from '../../libs/reconciler/contract.ts';
import { definitionsOf } from '../../libs/reconciler/definitions.ts';
import { backoffMs, nextTickMs, wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';
import { createOutage, shareOutage } from '../../libs/service/outage.ts';
import type { Tracing } from '../../libs/service/tracing.ts';
import { createDelivery } from './delivery.ts';
import type { EventContext, WatchedKind } from './event.ts';
import { createFollower, type Follower } from './follower.ts';
import { followNodes } from './nodes.ts';

/** What the watcher needs to know of an engine. */
export interface WatchedEngine {
  name: string;
  resource: ResourceDefinition;
  owned: ResourceType[];
  related?: Related[];
}

export interface WatcherOptions {
  kube: WatchableKube;
  bus: Bus;
  engines: WatchedEngine[];
  /** Keys the digests of Secrets; two watchers with the same key give the same digests. */
  digestKey: string;
  tracing: Tracing;
  log: Log;
  signal: AbortSignal;
  /** See `watchObjects`. */
  silenceMs?: number;
  /** The longest time between two comparisons with the stream, in milliseconds. */
  compareMs?: number;
  /** Called when a watched change is stored, but not for changes found by a list. */
  published?: (changed: KubeObject) => void;
  /** Called with each custom resource's current state, or without it after a deletion. */
  seen?: (subject: string, resource?: KubeObject) => void;
}

/**
 * A comparison takes a second at 10,000 clusters, so most are skipped while the stream reports no removals. Some still
 * run, because messages lost in a server crash are not reported.
 */
const maxSkipped = 9;

/**
 * Publishes every change of the custom resources and their objects until the signal is aborted. It is stateless: each
 * list is compared with the stream, so missed changes are published too. Any number may run.
 */
export async function runWatcher(options: WatcherOptions): Promise<void> {
  const { kube, bus, engines, digestKey, tracing, log, silenceMs, published, compareMs = 30_000 } = options;
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  await install(kube, engines, log, signal);

  const context: EventContext = {
    kube: kube.id,
    engines: new Map(engines.map(({ name, resource }) => [`${resource.group}/${resource.kind}`, name])),
    digestKey,
  };
  const delivery = createDelivery(bus, kube.id);
  const kinds = watchedKinds(engines);
  const outageOfOne = shareOutage(createOutage(log, 'Kubernetes API', kube.id));
  const places = kube.namespaces?.map((namespace) => ({ namespace })) ?? [{}];
  const followers = kinds.flatMap((kind) =>
    places.map((place) =>
      createFollower({
        kube,
        kind,
        ...place,
        context,
        delivery,
        tracing,
        log,
        outage: outageOfOne(),
        ...(silenceMs === undefined ? {} : { silenceMs }),
        ...(published === undefined ? {} : { published }),
        ...(options.seen && kind.engine !== undefined && { seen: options.seen }),
      }),
    ),
  );

  let round = new AbortController();
  const listAgain = () => {
    round.abort();
    round = new AbortController();
  };
  const unsubscribe = bus.onRestored(listAgain);

  async function followForEver(follower: Follower): Promise<void> {
    while (!signal.aborted) await follower.follow(AbortSignal.any([signal, round.signal]));
  }

  async function compareForEver(): Promise<void> {
    let removedBefore: number | undefined;
    for (let skipped = 0; !signal.aborted;) {
      await wait(nextTickMs(compareMs), signal);
      if (signal.aborted || !bus.connected()) continue;
      const removed = await delivery.removedCount(signal);
      if (removed === removedBefore && skipped++ < maxSkipped) continue;
      removedBefore = removed;
      skipped = 0;
      const before = followers.map((follower) => new Map(follower.published));
      const last = await delivery.lastEvents(signal);
      const missing = followers.map((follower, index) => follower.miss(before[index] ?? new Map(), last));
      const missingCount = missing.reduce((sum, count) => sum + count, 0);
      if (missingCount === 0) continue;
      log.info({ missingCount }, 'events that were published are not in the stream; publishing them again');
      listAgain();
    }
  }

  log.info({ kinds: kinds.map(({ type }) => type.plural), namespaces: kube.namespaces }, 'watching');
  // One failure stops all. All finish before the caller closes their resources.
  const running = [...followers.map(followForEver), compareForEver()];
  if (kinds.some(({ type }) => type.kind === resourceTypes.pod.kind))
    running.push(followNodes({ kube, context, delivery, log, outage: outageOfOne(), signal }));
  await Promise.all(running.map((task) => task.catch((error) => stop.abort(error))));
  unsubscribe();
  if (!options.signal.aborted) throw stop.signal.reason;
}

/** The kinds to watch, each once: the custom resources of every engine, and all that any engine owns. */
export function watchedKinds(engines: WatchedEngine[]): WatchedKind[] {
  const resources = definitionsOf(engines).map((resource): WatchedKind => {
    const type = resourceTypeOf(resource);
    const own = engines.find((engine) => engine.resource === resource);
    if (own) return { type, engine: own.name };
    const related = engines.flatMap((engine) =>
      (engine.related ?? [])
        .filter((each) => pathOf(resourceTypeOf(each.resource)) === pathOf(type))
        .map(({ resource: _, ...each }) => ({ engine: engine.name, ...each })),
    );
    return { type, related };
  });
  const owned = new Map(engines.flatMap((engine) => engine.owned).map((type) => [pathOf(type), type]));
  return [...resources, ...[...owned.values()].map((type) => ({ type }))];
}

/** Installs the engines' CustomResourceDefinitions, as soon as the API can be reached. */
async function install(
  kube: WatchableKube,
  engines: WatchedEngine[],
  log: Log,
  signal: AbortSignal,
): Promise<void> {
  const outage = createOutage(log, 'Kubernetes API', kube.id);
  for (let attempt = 0; !signal.aborted; attempt++) {
    try {
      await installCrds(kube, definitionsOf(engines).map(crdOf), { log, signal });
      outage.end();
      return;
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof QuorateError && error.retryable)) throw error;
      outage.begin(messageOf(error));
      await wait(backoffMs(attempt, { baseMs: 200, capMs: 10_000 }), signal);
    }
  }
}
