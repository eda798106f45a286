import { z } from 'zod';
import { adopt } from './adoption.ts';
import { backupDestination } from './backup.ts';
import { secretKey } from './fields.ts';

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

const adoptable = {
  username: z.string().min(1).max(256).optional().describe('The user, in place of the entry of the Secret.'),
  secretKey: secretKey.describe('The entry of the Secret that has the password. Defaults to "password".'),
  adopt: adopt.optional(),
};

function checkAdopt({ host, standby, adopt: asked }: SourceSpec, context: z.RefinementCtx): void {
  if (asked && standby)
    context.addIssue({ code: 'custom', path: ['adopt'], message: 'is not for a standby' });
  // The pod must still reach the source while those Services are closed, and after they have moved.
  const [first = '', second = ''] = host?.split('.') ?? [];
  // The name of a StatefulSet's pod stands before that of its Service.
  if (asked?.services.includes(first) || (/-\d+$/.test(first) && asked?.services.includes(second)))
    context.addIssue({
      code: 'custom',
      path: ['host'],
      message: 'is one of adopt.services, which move: name a Service that stays with the source',
    });
}

/** For databases that are copied once, or adopted by a dump. */
export const dumpedSource = z
  .object({ ...server, ...adoptable })
  .superRefine(checkAdopt)
  .superRefine(({ adopt: asked, username, secretKey: key }, context) => {
    if (asked && asked.method !== 'dump')
      context.addIssue({ code: 'custom', path: ['adopt', 'method'], message: 'must be dump' });
    if (!asked && (username ?? key) !== undefined)
      context.addIssue({ code: 'custom', message: 'username and secretKey need adopt' });
  })
  .describe(copiedSource.description ?? '');

/** For databases that replicate from their source. */
export const followedSource = z
  .object({ ...server, tlsMode, ...adoptable })
  .superRefine(checkAdopt)
  .describe('A database that a new cluster copies and then follows, read-only, until "quorate promote".');

const archive = backupDestination
  .extend({
    cluster: z
      .string()
      .regex(/^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$/, 'must be NAMESPACE/NAME')
      .describe('The source cluster, as NAMESPACE/NAME.'),
  })
  .describe("The source's backups and archived log, for a standby that cannot connect to the source.");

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
  ...adoptable,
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
  .superRefine(checkAdopt)
  .describe(followedSource.description ?? '');

export type SourceSpec = z.infer<typeof anySource>;

/** A copy in the persisted state, so that the source is still known after the spec has lost it. */
export const storedSource = anySource;

/** For messages. */
export const sourceName = ({ host, port, archive }: SourceSpec): string =>
  host === undefined ? `the archive of ${archive?.cluster}` : `${host}${port ? `:${port}` : ''}`;

/**
 * How far a cluster with `spec.source` is. Each phase is recorded before its work begins.
 *
 *     Following → Draining → Detaching → CleaningUp → Promoted → Demoting → Following
 *
 * Draining can go back to Following. A forced promotion skips it.
 */
export const phases = ['Following', 'Draining', 'Detaching', 'CleaningUp', 'Promoted', 'Demoting'] as const;
