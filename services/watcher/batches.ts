import { performance } from 'node:perf_hooks';
import { createRateLimit } from '../../libs/kube/rate-limit.ts';

/**
 * Most of what a single event costs is the waking of the watcher, NATS, Redis, a worker and the observer. So in a steady stream,
 * changes are passed on in batches, which share those wake-ups all the way. A change waits 50 ms at most. A burst does not wait.
 */

const batches = { perSecond: 20, burst: 40 };

/** Unless the process has slept this long, the change was already waiting, and belongs to the same batch. */
const sleepMs = 1;

const idleMs = (): number => performance.nodeTiming.idleTime;

export async function* inBatches<Change>(
  changes: AsyncIterable<Change>,
  signal: AbortSignal,
): AsyncGenerator<Change> {
  const nextBatch = createRateLimit(batches);
  let idleBeforeMs = idleMs();
  for await (const change of changes) {
    if (idleMs() - idleBeforeMs > sleepMs) await nextBatch(signal);
    yield change;
    idleBeforeMs = idleMs();
  }
}
