import { z } from 'zod';

/** What clusters hold, in this order wherever amounts are a list: processor in cores, all else in bytes. */
export const measures = ['cpuAsked', 'cpuUsed', 'memoryAsked', 'memoryUsed', 'storage', 'backups'] as const;

export type Measure = (typeof measures)[number];

export const amountsOf = (given: Partial<Record<Measure, number>>): number[] =>
  measures.map((measure) => given[measure] ?? 0);

export const sum = (one: readonly number[] | undefined, other: readonly number[]): number[] =>
  other.map((amount, index) => amount + (one?.[index] ?? 0));

/** What all clusters of a kube held at one moment. Amounts are lists, so that ten thousand clusters fit into one message. */
export const usageSample = z.object({
  atMs: z.number(),
  /** When the next one is due, after this. */
  everyMs: z.number(),
  /** Why it is not known what was used; absent where it is. */
  unmeasured: z.string().optional(),
  /** By key. */
  clusters: z.record(z.string(), z.array(z.number()).length(measures.length)),
});

export type UsageSample = z.infer<typeof usageSample>;

/** Until when the next sample is only late, and not missing. In milliseconds since 1970. */
export const overdueAtMs = ({ atMs, everyMs }: UsageSample): number => atMs + 2 * everyMs + 10_000;
