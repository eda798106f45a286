import { z } from 'zod';
import type { PodFact } from '../facts/facts.ts';

export const durability = z
  .enum(['default', 'strict'])
  .optional()
  .describe(
    'With "strict", a write is acknowledged only once it is synced on more than one member, as far as the database ' +
      'can. A new cluster gets "strict" if its database does not sync by itself. "default" is the same as allowWriteLoss.',
  );

/** For a spec that has the shared fields. */
export const isStrict = (spec: object): boolean => (spec as { durability?: unknown }).durability === 'strict';

/** What a database promises for an acknowledged write. */
export interface Durability<Spec> {
  /** Whether this member syncs a write before it acknowledges. Absent if it always does. */
  syncs?(pod: PodFact, spec: Spec): boolean;
  /** The writes that get a second copy, if the client has a say, e.g. "with acks=all". */
  requires?: string;
  /** What can still be lost, if only the primary ever syncs before the acknowledgement. */
  shortfall?: string;
  /** A failover alone can lose writes. */
  isAsynchronous?: true;
  /** With strict, the primary waits for a replica, so it cannot be alone. */
  needsReplica?: true;
  /** The first version that can be strict. */
  since?: string;
}
