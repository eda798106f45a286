import { z } from 'zod';
import { urgencies } from './order.ts';

/** What a worker tells `quorate workers`. The counters only grow, so two reports give its load. */
export const workerReport = z.object({
  /** Unique, unlike the name. */
  id: z.string(),
  name: z.string(),
  version: z.string(),
  concurrency: z.number(),
  running: z.number(),
  /** Since the process has started. */
  counters: z.object({
    uptimeMs: z.number(),
    cpuMs: z.number(),
    /** The time in which its event loop was not idle. That includes the time in which it waited for a CPU. */
    busyMs: z.number(),
    reconciles: z.number(),
  }),
  /** Absent while Redis does not answer. */
  queue: z
    .object({
      /** The clusters that this worker polls. */
      polled: z.number(),
      waiting: z.record(z.enum(urgencies), z.number()),
      oldestMs: z.number(),
      latestPollMs: z.number(),
    })
    .optional(),
});

export type WorkerReport = z.infer<typeof workerReport>;
