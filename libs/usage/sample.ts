import { z } from 'zod';

/**
 * What clusters hold, in this order wherever amounts are a list: processor in cores, all else in bytes. Samples are kept through
 * upgrades, so a new measure goes to the end.
 */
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

/** What has to be measured, and may fail by itself. All else stands in the objects of Kubernetes. */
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
  /** Of the first pod or claim that was not measured. */
  why: z.string(),
  /** The clusters that have such a one. Without it, that may be any. */
  keys: z.array(z.string()).optional(),
});

export type Lack = z.infer<typeof lack>;

/** What all clusters of a kube held at one moment. Amounts are lists, so that ten thousand clusters fit into one message. */
export const usageSample = z.object({
  /** Absent in format 1. */
  format: z.literal(1).optional(),
  atMs: z.number(),
  /** When the next one is due, after this. */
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

/** Until when the next sample is only late, and not missing. In milliseconds since 1970. */
export const overdueAtMs = ({ atMs, everyMs }: UsageSample): number => atMs + 2 * everyMs + 10_000;
