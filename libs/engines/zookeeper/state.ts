import { z } from 'zod';
import type { StoredState } from '../../sdk/plan.ts';

/** What ZooKeeper persists in the annotation `quorate.io/notes`, beside the shared fields. */
export const zookeeperState = z.object({
  /** Quorate has changed the ACL of `/`, see situations/root-acl.ts. */
  protectsRoot: z.literal(true).optional(),
});

export type State = StoredState & z.infer<typeof zookeeperState>;
