import { z } from 'zod';
import { settleAll } from '../run/members.ts';
import { action } from '../vocabulary.ts';

/** Waits until every cluster matches its latest spec. */
export const settle = action(
  z.strictObject({ withinMs: z.int().min(1000).default(300_000) }),
  (scene, { withinMs }) => settleAll(scene, withinMs),
);
