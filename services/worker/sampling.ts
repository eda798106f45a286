import { Gauge, type Registry } from 'prom-client';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import type { ClusterKey } from '../../libs/kube/key.ts';
import type { ReadableKube } from '../../libs/kube/kube.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { withDeadline } from '../../libs/reconciler/deadline.ts';
import { withReadLimit } from '../../libs/reconciler/read-limit.ts';
import type { GaugeValue } from '../../libs/reconciler/sampling.ts';
import { wait } from '../../libs/service/backoff.ts';
import { createLimiter } from '../../libs/service/limiter.ts';
import type { Log } from '../../libs/service/log.ts';

/**
 * Reads and exports the metrics of `Engine.sampling`. One worker takes each round, outside the task queue, so no reconcile waits for
 * it. Only that worker exports the round's values.
 */

type SampledEngine = Pick<Engine, 'name' | 'resource' | 'sampling'>;

export interface ClusterSample {
  key: ClusterKey;
  values: GaugeValue[];
}

export interface Samples {
  /** By Kubernetes cluster. `untilMs`: when the next round must have replaced it, in Unix milliseconds. */
  rounds: Map<string, { clusters: ClusterSample[]; untilMs: number }>;
  /** Without a scraper, no database is asked. */
  isScraped(): boolean;
}

const clustersAtOnce = 2;
const clusterTimeoutMs = 20_000;
const longestScrapeIntervalMs = 600_000;
/** How often to check whether a round is due. */
const askEveryMs = 15_000;

const clusterLabels = ['kube', 'cluster_namespace', 'engine', 'cluster'];

export function sampledMetrics(registry: Registry, engines: SampledEngine[], now = Date.now): Samples {
  const rounds: Samples['rounds'] = new Map();
  let scrapedAtMs = Number.NEGATIVE_INFINITY;
  for (const { name, help, labels } of engines.flatMap(({ sampling }) => sampling?.gauges ?? []))
    new Gauge({
      name,
      help: `${help}. By ${[...clusterLabels, ...labels].join(', ')}. The worker that has read it reports it`,
      labelNames: [...clusterLabels, ...labels],
      registers: [registry],
      collect() {
        scrapedAtMs = now();
        this.reset();
        for (const [kube, { clusters, untilMs }] of rounds)
          for (const { key, values } of untilMs > now() ? clusters : []) {
            const whose = { kube, cluster_namespace: key.namespace, engine: key.engine, cluster: key.name };
            for (const each of values)
              if (each.gauge === name) this.set({ ...each.labels, ...whose }, each.value);
          }
      },
    });
  return { rounds, isScraped: () => now() - scrapedAtMs < longestScrapeIntervalMs };
}

/** A cluster that fails or takes too long has no values. */
export async function takeRound(
  kube: ReadableKube,
  engines: SampledEngine[],
  log: Log,
  signal: AbortSignal,
): Promise<ClusterSample[]> {
  const limited = createLimiter(clustersAtOnce);
  async function sample({ name, sampling }: SampledEngine, resource: KubeObject): Promise<ClusterSample> {
    const key = { engine: name, namespace: resource.metadata.namespace ?? '', name: resource.metadata.name };
    const timeout = AbortSignal.any([signal, AbortSignal.timeout(clusterTimeoutMs)]);
    const read = async (): Promise<GaugeValue[]> =>
      sampling?.read({ key, kube, resource, signal: timeout }) ?? [];
    try {
      // The later deadline is for an engine that ignores the signal.
      const reading = withReadLimit({ abandoned: timeout }, read);
      return { key, values: await withDeadline("the engine's sampling", 2 * clusterTimeoutMs, reading) };
    } catch (error) {
      log.debug({ ...key, reason: messageOf(error) }, 'a cluster was not sampled');
      return { key, values: [] };
    }
  }
  const samples: ClusterSample[] = [];
  for (const engine of engines.filter(({ sampling }) => sampling)) {
    const { items } = await kube.list(resourceTypeOf(engine.resource), { signal });
    samples.push(
      ...(await Promise.all(items.map((resource) => limited(() => sample(engine, resource), signal)))),
    );
  }
  return samples;
}

export async function sampleDatabases(options: {
  kube: ReadableKube & { id: string };
  engines: SampledEngine[];
  tasks: Pick<Tasks, 'takeTurn'>;
  everyMs: number;
  samples: Samples;
  log: Log;
  signal: AbortSignal;
}): Promise<void> {
  const { kube, engines, tasks, everyMs, samples, log, signal } = options;
  const pauseMs = Math.min(everyMs, askEveryMs);
  async function store(): Promise<void> {
    const startedMs = Date.now();
    const clusters = await takeRound(kube, engines, log, signal);
    // The next round may take longer, and a gap would restart the alerts.
    const nextWithinMs = everyMs + pauseMs + (Date.now() - startedMs) + 2 * clusterTimeoutMs;
    samples.rounds.set(kube.id, { clusters, untilMs: Date.now() + nextWithinMs });
  }
  for (await wait(pauseMs, signal); !signal.aborted; await wait(pauseMs, signal)) {
    if (!samples.isScraped()) continue;
    // An outage of Redis or of the API server is logged elsewhere.
    await tasks
      .takeTurn('sampling', everyMs, store)
      .catch((error: unknown) => log.debug({ reason: messageOf(error) }, 'no database was sampled'));
  }
  samples.rounds.delete(kube.id);
}
