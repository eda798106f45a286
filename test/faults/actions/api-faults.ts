import { z } from 'zod';
import { createKubectl } from '../../e2e/bench/kubectl.ts';
import { setApiFaults } from '../run/lane.ts';
import { action } from '../vocabulary.ts';

/** Replaces the API fault rules; see `libs/sandbox/faults.ts`. Matching requests of the test itself are hit too. */
export const apiFaults = action(
  z.strictObject({ rules: z.array(z.record(z.string(), z.unknown())) }),
  async ({ lane: { stack, programs } }, { rules }) => {
    await setApiFaults(createKubectl(programs.kubectl ?? 'kubectl', stack.kubeconfigPath), rules);
  },
);
