import { z } from 'zod';
import { passedOn, passwordByKey } from '../../../sdk/internal/plan.ts';

/** `spec.sentinel`. */

export const sentinel = z
  .object({
    masterName: z
      .string()
      .regex(/^[\w.:@/-]{1,100}$/, 'may contain only letters, digits and _.:@/-, and at most 100 of them')
      .default('mymaster')
      .describe('The name by which clients ask for the primary.'),
    password: passwordByKey
      .extend({
        secret: passwordByKey.shape.secret.describe(
          'Secret with the password in the key "password". If unset, it is that of spec.password.',
        ),
      })
      .optional()
      .describe(
        'Requires clients to log in to Sentinel. If unset, no login is needed, and any login is accepted.',
      ),
    resources: passedOn.optional().describe('Requests and limits of the container sentinel.'),
  })
  .describe(
    'With one shard: each member answers Sentinel clients on port 26379. Quorate still decides every failover. A change restarts the members.',
  );

export type SentinelSpec = z.infer<typeof sentinel>;

/** The name of the container, and of its port. */
export const sentinelName = 'sentinel';

/** Sentinel names replicas by their Service, so it needs one. */
export const hasReplicaService = (spec: {
  replicaService?: boolean | undefined;
  sentinel?: object | undefined;
}): boolean => spec.replicaService ?? spec.sentinel !== undefined;

interface Surrounding {
  shards: number;
  sentinel?: SentinelSpec | undefined;
  password?: object | undefined;
  pod?:
    | { sidecars?: { name: string }[] | undefined; initContainers?: { name: string }[] | undefined }
    | undefined;
}

export function checkSentinel(
  { shards, sentinel: asked, password, pod = {} }: Surrounding,
  context: z.RefinementCtx,
): void {
  if (!asked) return;
  const refuse = (path: string[], message: string): void =>
    context.addIssue({ code: 'custom', path, message });
  if (shards > 1)
    refuse(['sentinel'], "needs shards: 1. A Redis Cluster's clients find its primaries themselves");
  if (asked.password && asked.password.secret === undefined && !password)
    refuse(['sentinel', 'password'], 'needs a secret, or spec.password');
  if (asked.password?.secretKey !== undefined && asked.password.secret === undefined)
    refuse(['sentinel', 'password', 'secretKey'], 'needs a secret');
  if ([...(pod.sidecars ?? []), ...(pod.initContainers ?? [])].some(({ name }) => name === sentinelName))
    refuse(['pod'], `with spec.sentinel, the container name ${sentinelName} is reserved`);
}
