import { randomUUID } from 'node:crypto';
import { type EventLoopUtilization, performance } from 'node:perf_hooks';
import type { Worker } from 'bullmq';
import { wait } from '../service/backoff.ts';
import type { Urgency } from './order.ts';

/**
 * How many tasks a worker runs at once. While all its slots are taken, it looks at its event loop:
 *
 * - If the loop lags, the runs compete for the CPU. Fewer get as much done, and leave the rest in the queue, where a failover can
 *   overtake them. So the worker gives up slots, and takes them back one by one. Failovers can still use them.
 * - If the loop is partly idle, the runs wait, as for the members on a lost node. So the worker starts more, and for failovers and
 *   repairs even more than its concurrency.
 */

const fewestSlots = 4;

/** A task of this urgency starts while fewer than so many times the concurrency are running. A waiting reconcile holds about 1 MiB. */
type Limit = [Urgency, number];

const limitsWhileIdle: Limit[] = [
  ['routine', 1],
  ['repair', 2],
  ['failover', 5],
];
const limitsWhileBusy: Limit[] = [['failover', 1]];

const sampleMs = 10;
const recentMs = 200;
/** More than a CPU limit alone can cause, which stops a process for up to 100 ms. */
const laggingMs = 150;
/** The pause after a look that has started no run. */
const askEveryMs = 100;

type EventLoop = 'lagging' | 'busy' | 'partly idle';

/** Each look takes `sampleMs`. It also covers the recent past, because a process can seem idle while it waits for a CPU. */
function watchEventLoop(): () => Promise<EventLoop> {
  const marks: EventLoopUtilization[] = [];
  const since = (mark: EventLoopUtilization) => performance.eventLoopUtilization(mark);
  const ageMs = (mark: EventLoopUtilization): number => since(mark).idle + since(mark).active;
  return async () => {
    const before = performance.eventLoopUtilization();
    marks.push(before);
    await wait(sampleMs);
    while (marks[1] && ageMs(marks[1]) > recentMs) marks.shift();
    const [oldest = before] = marks;
    if (ageMs(before) > laggingMs) return 'lagging';
    return ageMs(oldest) > recentMs && since(oldest).utilization < 0.6 ? 'partly idle' : 'busy';
  };
}

export interface Slots {
  /** To be called whenever a run has started. */
  onRunStarted(): void;
  onRunEnded(): void;
  /** Resolves once the runs in extra slots have ended, and BullMQ knows it. */
  ended(): Promise<void>;
}

export function manageSlots(options: {
  worker: Pick<Worker, 'getNextJob' | 'processJob' | 'concurrency'>;
  /** With those in extra slots. */
  runCount(): number;
  isWaiting(urgency: Urgency): Promise<boolean>;
  onError(error: Error): void;
  signal: AbortSignal;
}): Slots {
  const { worker, runCount, isWaiting, onError, signal } = options;
  const { concurrency } = worker;
  const extra = new Set<Promise<unknown>>();
  const isFull = (): boolean => runCount() - extra.size >= worker.concurrency;
  const sampleEventLoop = watchEventLoop();
  let mayGrow = false;
  let adjusting: Promise<void> | undefined;

  /** Whether it has started a run. */
  async function takeExtra(limits: Limit[]): Promise<boolean> {
    const [admitted] = limits.find(([, times]) => runCount() < times * concurrency) ?? [];
    if (!isFull() || !admitted || !(await isWaiting(admitted))) return false;
    const token = randomUUID();
    const job = await worker.getNextJob(token, { block: false });
    if (!job) return false;
    const run: Promise<unknown> = worker
      .processJob(job, token, () => false)
      .catch(onError)
      .finally(() => extra.delete(run));
    extra.add(run);
    return true;
  }

  async function adjust(): Promise<void> {
    while (isFull() && !signal.aborted) {
      const loop = await sampleEventLoop();
      mayGrow = loop !== 'lagging';
      if (loop === 'lagging')
        worker.concurrency = Math.min(
          concurrency,
          Math.max(fewestSlots, Math.floor(0.75 * worker.concurrency)),
        );
      const limits = loop === 'partly idle' ? limitsWhileIdle : limitsWhileBusy;
      const hasStarted = await takeExtra(limits).catch(onError);
      if (!hasStarted) await wait(askEveryMs, signal);
    }
  }

  return {
    onRunStarted() {
      if (adjusting || !isFull()) return;
      adjusting = adjust().finally(() => {
        adjusting = undefined;
      });
    },
    // BullMQ reads its limit only when one of its runs ends.
    onRunEnded() {
      if (mayGrow) worker.concurrency = Math.min(concurrency, worker.concurrency + 1);
      mayGrow = false;
    },
    async ended() {
      await adjusting;
      await Promise.all(extra);
    },
  };
}
