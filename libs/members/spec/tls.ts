import { z } from 'zod';
import { duration } from './duration.ts';

/** `spec.tls` of every kind. */

export const issuerRef = z.object({
  name: z.string().min(1).describe('Name of the issuer.'),
  kind: z.string().default('Issuer').describe('Issuer, ClusterIssuer, or a kind of another group.'),
  group: z.string().default('cert-manager.io').describe('API group of the issuer.'),
});

export type IssuerRef = z.infer<typeof issuerRef>;

/** `spec.tls` of every kind. */
export const tls = z
  .object({
    issuerRef: issuerRef
      .optional()
      .describe('cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.'),
    secret: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You renew it.',
      ),
    names: z
      .array(
        z
          .string()
          .max(253)
          .regex(
            /^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/,
            'must be a DNS name or an IPv4 address',
          ),
      )
      .max(50)
      .optional()
      .describe(
        'More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an ingress.',
      ),
    allowPlaintext: z
      .boolean()
      .optional()
      .describe(
        'Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A database with one port for both serves only plaintext there.',
      ),
    clientGracePeriod: duration
      .optional()
      .describe(
        'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after the Secret ' +
          '<name>-app is updated, e.g. "10m". Defaults to two minutes.',
      ),
  })
  .refine(
    ({ issuerRef: issuer, secret }) => !issuer || secret === undefined,
    'set issuerRef or secret, not both',
  )
  .optional()
  .describe(
    'TLS between members and for clients. Certificates are issued and renewed automatically. A new cluster gets it, unless allowUnencrypted is true.',
  );
