import { z } from 'zod';
import { backupDestination } from '../backup/spec.ts';

/** `spec.source`: a database that runs elsewhere. */

const hostError = 'must be a DNS name or an IP address';

const server = {
  host: z
    .string()
    .max(253, hostError)
    .regex(/^[0-9A-Za-z:][0-9A-Za-z.:-]*$/, hostError)
    .describe("DNS name or IP address of the source's primary."),
  port: z.number().int().min(1).max(65535).optional().describe("Defaults to the database's usual port."),
  secret: z
    .string()
    .min(1)
    .optional()
    .describe('Secret with the entries "username" and "password", and "ca.crt" for a private CA.'),
  tls: z.boolean().optional().describe("Connects with TLS, and verifies the source's certificate."),
};

const tlsMode = z
  .enum(['verify-full', 'verify-ca', 'require'])
  .optional()
  .describe(
    'With tls: verify-full (the default) checks the CA and the host name, verify-ca only the CA, and require neither.',
  );

/** For databases that are copied once. */
export const copiedSource = z
  .object(server)
  .describe('A database whose data a new cluster copies once. It has no effect on an existing cluster.');

/** For databases that replicate from their source. */
export const followedSource = z
  .object({ ...server, tlsMode })
  .describe('A database that a new cluster copies and then follows, read-only, until "quorate promote".');

const archive = backupDestination
  .extend({
    cluster: z
      .string()
      .regex(/^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$/, 'must be NAMESPACE/NAME')
      .describe('The source cluster, as NAMESPACE/NAME.'),
  })
  .describe("The source's backups and archived log, for a standby without a route to it.");

const anySource = z.object({
  ...server,
  host: server.host.optional(),
  tlsMode,
  standby: z
    .boolean()
    .optional()
    .describe(
      'The source is another cluster of Quorate, and the two can switch roles. Otherwise this is a migration.',
    ),
  archive: archive.optional(),
});

/** For databases that can also be a standby. */
export const standbySource = anySource
  .refine(({ host, archive }) => (host === undefined) !== (archive === undefined), {
    error: 'name exactly one of host and archive',
  })
  .refine(({ standby, archive }) => standby === true || archive === undefined, {
    path: ['archive'],
    error: 'needs standby: true',
  })
  .describe(followedSource.description ?? '');

export type SourceSpec = z.infer<typeof anySource>;

/** A copy in the persisted state, so that the source is still known after the spec has lost it. */
export const storedSource = anySource;

/** For messages. */
export const sourceName = ({ host, port, archive }: SourceSpec): string =>
  host === undefined ? `the archive of ${archive?.cluster}` : `${host}${port ? `:${port}` : ''}`;
