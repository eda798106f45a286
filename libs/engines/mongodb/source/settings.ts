import { z } from 'zod';
import type { MongodbSpec } from '../resource.ts';

/** What the check of a source must know of the spec. Pure. */

export const sourceSettings = z.object({
  allowsUnauthenticated: z.boolean(),
  /** Quorate sets their passwords. */
  users: z.array(z.string()),
});

export const settingsOf = ({
  allowUnauthenticated = false,
  users = [],
}: MongodbSpec): z.infer<typeof sourceSettings> => ({
  allowsUnauthenticated: allowUnauthenticated,
  users: users.map(({ name }) => name),
});
