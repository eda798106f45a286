import type { RunCompanion } from '../reconciler/companion.ts';

/** The programs that run beside members, by engine. Each is loaded alone, because every member pays for its memory. */
export const companions: Record<string, () => Promise<RunCompanion>> = {
  redis: async () => (await import('./redis/sentinel/companion.ts')).runSentinel,
};
