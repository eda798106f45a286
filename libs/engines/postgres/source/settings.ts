import { z } from 'zod';
import { limits } from '../config.ts';
import type { PostgresSpec } from '../resource.ts';

/** What the source pod must know of the spec. Pure. */

export const settingsSchema = z.object({
  /** A standby needs at least its source's values. */
  limits: z.record(z.string(), z.number()),
  /** How many databases a migration can subscribe to. */
  maxDatabases: z.number(),
});

export type SourceSettings = z.infer<typeof settingsSchema>;

/** With the values that members have by default. Each subscription takes one of each. */
const workerLimits = {
  max_logical_replication_workers: 8,
  max_worker_processes: 8,
  max_replication_slots: 10,
};

/** One for the launcher, and one to copy tables. */
const reservedWorkers = 2;

export function sourceSettings({ config = {} }: PostgresSpec): SourceSettings {
  const given = new Map(Object.entries(config).map(([name, value]) => [name.toLowerCase(), Number(value)]));
  const inForce = (defaults: Record<string, number>): [string, number][] =>
    Object.entries(defaults).map(([name, usual]) => [name, given.get(name) || usual]);
  return {
    limits: Object.fromEntries(inForce(limits)),
    maxDatabases: Math.min(...inForce(workerLimits).map(([, value]) => value)) - reservedWorkers,
  };
}
