import { z } from 'zod';

/** How a member uses TLS, as recorded on its pod. */

/** Where a certificate is: a Secret, and the names of its entries. */
export const certificateFiles = z.object({
  secret: z.string(),
  certificate: z.string(),
  key: z.string(),
  authority: z.string(),
});

export type CertificateFiles = z.infer<typeof certificateFiles>;

/** `trusts` identifies the CA and the certificate that the member has loaded, see tls/migration.ts. */
export const memberTls = z.object({
  /** Peer TLS. `isOnly`: plaintext peers are rejected. */
  members: z.object({ files: certificateFiles, isOnly: z.boolean(), trusts: z.string() }).optional(),
  /** Client TLS. `isChecked`: clients need a certificate. Quorate connects with `own`. */
  clients: z
    .object({ files: certificateFiles, own: certificateFiles, isChecked: z.boolean(), trusts: z.string() })
    .optional(),
  /** Start of validity of the loaded certificate. `undefined` if the member reloads certificates online. */
  fromMs: z.number().optional(),
  /** The expiry of that certificate. Pods of earlier releases lack it. */
  untilMs: z.number().optional(),
});

export type MemberTls = z.infer<typeof memberTls>;

/** On a pod, as JSON. */
export const tlsAnnotation = 'quorate.io/tls';

export function parseMemberTls(text: string | undefined): MemberTls | undefined {
  if (text === undefined) return undefined;
  try {
    return memberTls.safeParse(JSON.parse(text)).data;
  } catch {
    // The annotation is invalid.
    return undefined;
  }
}
