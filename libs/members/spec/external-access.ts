import { z } from 'zod';
import type { Template } from '../rules.ts';

/** The schema of external access. See network/external-services.ts. */

export const hostName = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
export const isIp = (host: string): boolean => /^[\d.]+$/.test(host);

/** `spec.externalAccess` of most kinds. The members know nothing of it, so a change restarts none. */
export const serviceAccess = z
  .object({
    type: z.enum(['LoadBalancer', 'NodePort']).describe('Service type.'),
    host: z
      .string()
      .max(200)
      .regex(hostName, 'a host name, e.g. "db.example.com"')
      .optional()
      .describe(
        'Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.',
      ),
    annotations: z
      .record(z.string(), z.string())
      .optional()
      .describe('Annotations for these Services, e.g. to request an internal load balancer.'),
  })
  .optional()
  .describe(
    'Creates the Service <name>-external, and one per member if clients connect to particular members. Requires ' +
      'that clients authenticate.',
  );

/** As `serviceAccess`, for a database whose members can advertise those Services' addresses on request. */
export const advertisableAccess = serviceAccess
  .unwrap()
  .extend({
    advertise: z
      .boolean()
      .optional()
      .describe(
        'Members advertise their external addresses, so that a driver outside Kubernetes finds all of them. Requires ' +
          'spec.tls, and a DNS name in host.',
      ),
  })
  .optional()
  .describe(serviceAccess.description ?? '');

export type ServiceAccess = NonNullable<z.infer<typeof advertisableAccess>>;

/** `whyNot` is the database's own objection. */
export const checkAdvertising =
  <Spec extends { externalAccess?: ServiceAccess | undefined; tls?: object | undefined }>(
    whyNot: (spec: Spec) => string | undefined = () => undefined,
  ) =>
  (spec: Spec, context: z.RefinementCtx): void => {
    const { advertise, host } = spec.externalAccess ?? {};
    if (!advertise) return;
    const problems = [
      whyNot(spec),
      !spec.tls && 'needs spec.tls: add "tls: {}"',
      (host === undefined || isIp(host)) && 'needs a DNS name in spec.externalAccess.host',
    ];
    for (const message of problems)
      if (message) context.addIssue({ code: 'custom', path: ['externalAccess', 'advertise'], message });
  };

/** The addresses that members advertise, if they do. */
export function advertisedBy({ external, exposed, tlsPort, ports }: Template): Template['external'] {
  if (!exposed?.advertise || exposed.host === undefined) return external;
  return { type: exposed.type, host: exposed.host, port: tlsPort ?? ports.client };
}

/** `spec.externalAccess` of a database whose members advertise their external addresses. */
export const externalAccess = z
  .object({
    type: z
      .enum(['LoadBalancer', 'NodePort'])
      .describe('Service type: a load balancer or a node port for each member.'),
    host: z
      .string()
      .max(200)
      .regex(hostName, 'a host name, e.g. "db.example.com"')
      .describe(
        'Host name for external clients. With NodePort, a name or address of the nodes. With LoadBalancer, each ' +
          'member gets a subdomain of it, e.g. shop-1.db.example.com.',
      ),
    annotations: z
      .record(z.string(), z.string())
      .optional()
      .describe(
        'Annotations for these Services, e.g. to request an internal load balancer from your cloud provider.',
      ),
  })
  .optional()
  .describe(
    'Exposes each member outside the Kubernetes cluster through its own Service. Requires spec.users, because ' +
      'external clients must authenticate.',
  );

export type ExternalAccess = NonNullable<z.infer<typeof externalAccess>>;

/** Rejects external access without authentication, or without a reachable address. */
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
      'needs spec.users, or any external client could read and delete all data: add users, or "users: []"',
    );
  if (asked.type === 'LoadBalancer' && isIp(asked.host))
    refuse(['host'], 'must be a DNS name, not an IP address, because each member gets a subdomain of it');
}

/** Extra subject alternative names for external access. */
export function externalNames({ external, exposed, hasMemberAddresses }: Template): string[] {
  const { type, host } = external ?? exposed ?? {};
  if (host === undefined) return [];
  const hasSubdomains = type === 'LoadBalancer' && (external || hasMemberAddresses) && !isIp(host);
  return hasSubdomains ? [host, `*.${host}`] : [host];
}
