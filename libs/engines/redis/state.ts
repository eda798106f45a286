import { z } from 'zod';

/** What Redis persists in the annotation `quorate.io/notes`, beside the shared fields. */
export const redisState = z.object({
  /** Of a cache. It has no PVCs by which a pod that has lost its labels would be found. */
  cacheMembers: z.array(z.string()).optional(),
});

export const cacheMembersIn = (notes: object): string[] =>
  (notes as z.infer<typeof redisState>).cacheMembers ?? [];
