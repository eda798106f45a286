import { z } from 'zod';
import type { Template } from '../rules.ts';

/** How a spec asks for clients outside the Kubernetes cluster, see external.ts. */

const hostName = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const isIp = (host: string): boolean => /^[\d.]+$/.test(host);

/** `spec.externalAccess`. */
export const externalAccess = z
  .object({
    type: z
      .enum(['LoadBalancer', 'NodePort'])
      .describe('Of the services: each member has a load balancer, or a port of all nodes.'),
    host: z
      .string()
      .max(200)
      .regex(hostName, 'a host name, e.g. "db.example.com"')
      .describe(
        'What clients outside call it. With NodePort, a name or address of the nodes. With LoadBalancer, each member has a name below this one, e.g. shop-1.db.example.com.',
      ),
    annotations: z
      .record(z.string(), z.string())
      .optional()
      .describe(
        'Annotations of these services, e.g. the one by which your cloud makes a load balancer internal.',
      ),
  })
  .optional()
  .describe(
    'Clients outside the Kubernetes cluster reach each member, by a service of its own. They need a password, so there must be spec.users.',
  );

export type ExternalAccess = NonNullable<z.infer<typeof externalAccess>>;

/** Refuses what lets everybody in, and what clients could not come to. */
export function checkExternalAccess(
  {
    externalAccess: asked,
    users,
  }: { externalAccess?: ExternalAccess | undefined; users?: object | undefined },
  context: z.RefinementCtx,
): void {
  if (!asked) return;
  const refuse = (path: string[], message: string) =>
    context.addIssue({ code: 'custom', path: ['externalAccess', ...path], message });
  if (!users)
    refuse(
      [],
      'without spec.users, whoever reaches it could read and delete everything: add them, or "users: []"',
    );
  if (asked.type === 'LoadBalancer' && isIp(asked.host))
    refuse(['host'], 'each member has a name below this one, so it cannot be an address');
}

/** What certificates are to be good for beside the names inside. */
export function externalNames({ external }: Template): string[] {
  if (!external) return [];
  const { type, host } = external;
  return type === 'LoadBalancer' ? [host, `*.${host}`] : [host];
}
