import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { action } from '../vocabulary.ts';

/** Sleeps for a fixed time, or a random one up to `orMs`, to prolong a fault or vary its start. */
export const rest = action(
  z.strictObject({ ms: z.int().min(0), orMs: z.int().min(1).optional() }),
  async ({ random }, { ms, orMs = ms + 1 }) => {
    await sleep(ms + random.below(Math.max(1, orMs - ms)));
  },
);
