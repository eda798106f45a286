import { isError, messageOf } from '../errors/catalogue.ts';
import { backoffMs, wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { createOutage, type Outage } from '../service/outage.ts';
import type { WatchableKube } from './client.ts';
import { failureOf, unreachable } from './failure.ts';
import { readLines } from './lines.ts';
import { apiVersionOf, type KubeObject, type ResourceType } from './object.ts';
import { type Labels, pathOf } from './path.ts';

/**
 * `listing` precedes every list, so anything that the caller reads then is older than the list. `listed` has all
 * objects, from which the caller detects deletions.
 */
export type Change =
  | { type: 'listing' }
  | { type: 'listed'; items: KubeObject[] }
  | { type: 'added' | 'modified' | 'deleted'; object: KubeObject };

export interface WatchOptions {
  kube: WatchableKube;
  type: ResourceType;
  /** Defaults to all namespaces. */
  namespace?: string;
  /** Only objects with all these labels. */
  labels?: Labels;
  /** A field selector, by the path of each field. */
  fields?: Record<string, string>;
  /** Applied to each object as soon as it is read. */
  abridge?: ((object: KubeObject) => KubeObject) | undefined;
  log: Log;
  signal: AbortSignal;
  /**
   * A watch that is silent for this long is broken, because the server is asked to end it after five sixths of this. A
   * disconnect after a third of this counts as a normal end.
   */
  silenceMs?: number;
  /** Lets all watches of one API server log a single outage. */
  outage?: Outage;
  random?: () => number;
}

const retry = { baseMs: 200, capMs: 10_000 };

/** A watch that has lasted this long ends the outage. */
const settledMs = 1000;

/**
 * Lists and watches a kind until the signal is aborted. It lists again, with backoff, after an error, a 410 or silence.
 * A watch that ends normally resumes from the last resourceVersion. Changes of an object are in order, with
 * backpressure.
 */
export async function* watchObjects(options: WatchOptions): AsyncGenerator<Change, void> {
  const { kube, type, namespace, labels, log, signal, silenceMs = 60_000, random = Math.random } = options;
  const { abridge = (object) => object } = options;
  const keep = (kept: KubeObject[], page: KubeObject[]): KubeObject[] => kept.concat(page.map(abridge));
  const selector = {
    ...(namespace === undefined ? {} : { namespace }),
    ...(labels === undefined ? {} : { labels }),
    ...(options.fields && { fields: options.fields }),
  };
  const refusal = createOutage(log, `Kubernetes API (${type.plural})`, pathOf(type, namespace));
  const { outage = refusal } = options;
  let failures = 0;
  let version: string | undefined;
  while (!signal.aborted) {
    const end = new AbortController();
    let settled: NodeJS.Timeout | undefined;
    let delayMs = 0;
    try {
      if (version === undefined) {
        yield { type: 'listing' };
        const listed = await kube.list(type, { ...selector, keep, signal });
        yield { type: 'listed', items: listed.items };
        version = listed.resourceVersion;
      }
      const stream = await kube.openWatch(type, {
        ...selector,
        resourceVersion: version,
        // No jitter: watches that restart together share their wake-ups.
        timeoutSeconds: Math.max(1, Math.floor((silenceMs * 5) / 6000)),
        signal: AbortSignal.any([signal, end.signal]),
      });
      const openedMs = performance.now();
      if (failures > 0 || outage.active)
        settled = setTimeout(() => {
          failures = 0;
          outage.end();
          refusal.end();
        }, settledMs);
      for await (const event of eventsOf(stream, type, silenceMs, end)) {
        if (event.type !== 'bookmark') yield { type: event.type, object: abridge(event.object) };
        version = event.object.metadata.resourceVersion;
      }
      if (performance.now() - openedMs < settledMs) {
        throw unreachable(watchOf(type), new Error('ended at once'));
      }
    } catch (error) {
      if (signal.aborted) return;
      version = undefined;
      if (isError(error, 'KUBE_UNREACHABLE')) outage.begin(messageOf(error));
      // A 410 is normal, except right after a list.
      else if (!isError(error, 'KUBE_GONE') || failures > 0) refusal.begin(messageOf(error));
      delayMs = backoffMs(failures++, retry, random);
    } finally {
      clearTimeout(settled);
      // Also if the caller stops iterating.
      end.abort();
    }
    // Wait only here, so that a broken watch does not count as settled during the backoff.
    if (delayMs > 0) await wait(delayMs, signal);
  }
}

interface WatchEvent {
  type: 'added' | 'modified' | 'deleted' | 'bookmark';
  object: KubeObject;
}

const eventTypes: Record<string, WatchEvent['type']> = {
  ADDED: 'added',
  MODIFIED: 'modified',
  DELETED: 'deleted',
  BOOKMARK: 'bookmark',
};

/** Only time spent waiting for the server counts as silence. */
async function* eventsOf(
  stream: AsyncIterable<Uint8Array>,
  type: ResourceType,
  silenceMs: number,
  end: AbortController,
): AsyncGenerator<WatchEvent, void> {
  const lines = readLines(stream);
  for (;;) {
    const silence = setTimeout(() => end.abort(), silenceMs);
    const sinceMs = performance.now();
    let next: IteratorResult<string, void>;
    try {
      next = await lines.next();
    } catch (error) {
      // Proxies close idle connections like this. If the server is down, the next watch finds out.
      if (!end.signal.aborted && performance.now() - sinceMs >= silenceMs / 3) return;
      const cause = end.signal.aborted ? new Error(`silent for ${silenceMs} ms`) : error;
      throw unreachable(watchOf(type), cause);
    } finally {
      clearTimeout(silence);
    }
    if (next.done) return;
    yield readEvent(next.value, type);
  }
}

/** Throws for an ERROR event. */
function readEvent(line: string, type: ResourceType): WatchEvent {
  let event: { type?: unknown; object?: Partial<KubeObject> & { code?: unknown } };
  try {
    event = JSON.parse(line);
  } catch {
    // The parser's message quotes the line, which may be anything, a Secret's data too.
    throw unreachable(watchOf(type), new Error('a line is not JSON'));
  }
  if (event.type === 'ERROR') {
    const status = Number(event.object?.code ?? 500);
    throw failureOf({ status, body: event.object, request: watchOf(type) });
  }
  const known = typeof event.type === 'string' ? eventTypes[event.type] : undefined;
  if (known === undefined || typeof event.object?.metadata?.resourceVersion !== 'string') {
    throw unreachable(watchOf(type), new Error('a line is not a watch event'));
  }
  // An older API server may serve the kind in an older version of the same shape.
  return { type: known, object: { ...(event.object as KubeObject), apiVersion: apiVersionOf(type) } };
}

const watchOf = (type: ResourceType): string => `WATCH ${pathOf(type)}`;
