import { z } from 'zod';

/** The order of amounts in a sample. CPU is in cores, the rest in bytes. Samples are stored, so only append. */
export const measures = [
  'cpuAsked',
  'cpuUsed',
  'memoryAsked',
  'memoryUsed',
  'storageAsked',
  'backups',
  'storageUsed',
] as const;

export type Measure = (typeof measures)[number];

/** The measurements that can fail independently. */
export const meters = ['pods', 'claims'] as const;

export type Meter = (typeof meters)[number];

export const meterOf: Partial<Record<Measure, Meter>> = {
  cpuUsed: 'pods',
  memoryUsed: 'pods',
  storageUsed: 'claims',
};

export const amountsOf = (given: Partial<Record<Measure, number>>): number[] =>
  measures.map((measure) => given[measure] ?? 0);

export const sum = (one: readonly number[] | undefined, other: readonly number[]): number[] =>
  measures.map((_, index) => (one?.[index] ?? 0) + (other[index] ?? 0));

const lack = z.object({
  /** For the first pod or PVC that was not measured. */
  why: z.string(),
  /** The affected clusters. If absent, any may be. */
  keys: z.array(z.string()).optional(),
});

export type Lack = z.infer<typeof lack>;

/** Amounts are lists, so that 10,000 clusters fit in one message. */
export const usageSample = z.object({
  /** Absent in format 1. */
  format: z.literal(1).optional(),
  atMs: z.number(),
  /** The sampling interval. */
  everyMs: z.number(),
  /** What is missing in the amounts. */
  lacks: z.partialRecord(z.enum(meters), lack).default({
    pods: { why: 'an earlier version took the sample, and did not record what is missing' },
    claims: { why: 'an earlier version took the sample' },
  }),
  /** By key. */
  clusters: z.record(z.string(), z.array(z.number())),
});

export type UsageSample = z.infer<typeof usageSample>;

/** When the next sample counts as missing, in Unix milliseconds. */
export const overdueAtMs = ({ atMs, everyMs }: UsageSample): number => atMs + 2 * everyMs + 10_000;
