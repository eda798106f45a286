import { z } from 'zod';
import {
  checkAccess,
  checkGrants,
  checkTenants,
  clusterBackup,
  configField,
  duration,
  imageField,
  logging,
  logStorage,
  membersField,
  ownKind,
  password,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  replaceAfter,
  storage,
  tenantsAllowing,
  tenantsWithUsers,
  tls,
  userOptions,
  usersWithGrants,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';

export const maxMembers = 50;

/** The application user. It can create keyspaces, owns them, and can grant access to them. */
export const app = 'app';

/** The system keyspaces. User keyspaces may also start with `system`. */
export const systemKeyspace =
  /^system(_(schema|auth|distributed|traces|views|virtual_schema|cluster_metadata))?$/;

export const roleOptions = userOptions.pick({ superuser: true, createDatabases: true, memberOf: true });

const rack = z.object({
  name: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, 'lower-case letters, digits and dashes')
    .describe('Rack name in Cassandra.'),
  nodeSelector: z
    .record(z.string(), z.string())
    .optional()
    .describe(
      "Node labels that select where this rack's members run, e.g. {topology.kubernetes.io/zone: eu-1a}.",
    ),
});

const racks = z
  .array(rack)
  // With two racks, token allocation fails for the third member.
  .min(3, 'must list at least three racks, one per replica')
  .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, 'rack names must be unique')
  .describe(
    'Racks to distribute the members over. Replicas of a row are placed in different racks. Racks can only be ' +
      'enabled when the cluster is created. More can be added later.',
  );

const fields = z.object({
  version: z
    .string(wholeVersion(versions.cassandra))
    .regex(
      /^(4\.1|([5-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/,
      `${wholeVersion(versions.cassandra)}, from 4.1.0 on`,
    )
    .default(versions.cassandra.default)
    .describe('Cassandra version, e.g. "5.0.9".'),
  image: imageField('docker.io/library/cassandra'),
  members: membersField(1, maxMembers).describe(
    'Number of members. They join or are decommissioned one at a time, streaming their share of the data.',
  ),
  racks: racks.optional(),
  storage: storage
    .extend({ log: logStorage('commit log') })
    .default({ size: '10Gi' })
    .describe('The PVC of each member.'),
  config: configField(
    checkSettings,
    'cassandra.yaml settings, e.g. {concurrent_writes: 64}. A change causes a rolling restart.',
  ),
  password: password
    .default({})
    .describe(
      'Password of the user "app", which can create keyspaces. It is published in the Secret <name>-app.',
    ),
  tenants: tenantsAllowing(tenantsWithUsers, roleOptions.shape),
  users: z
    .array(usersWithGrants('keyspace').element.extend(roleOptions.shape))
    .optional()
    .describe(
      'Users in addition to "app". They have their grants, and the permissions that "app" gives them.',
    ),
  repairEvery: duration
    .default('7d')
    .describe(
      'Interval between repairs of each member, e.g. "7d". 0 disables scheduled repairs. Deleted rows can ' +
        'reappear if repairs are further apart than gc_grace_seconds (ten days).',
    ),
  tls,
  backup: clusterBackup.optional(),
  logging: logging.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const cassandraSpec = fields
  .superRefine(checkTenants)
  .superRefine(checkAccess(app, /^(cassandra|quorate)$/))
  .superRefine(checkGrants((name) => !systemKeyspace.test(name), 'is a system keyspace'))
  .superRefine(checkGrants((name) => !name.includes('-'), 'is no keyspace: their names have no hyphen'));

export type CassandraSpec = z.infer<typeof cassandraSpec>;

export const cassandraResource = ownKind({
  kind: 'Cassandra',
  plural: 'cassandras',
  description: 'A Cassandra cluster managed by Quorate.',
  spec: cassandraSpec,
  protections: [protections.encryption, protections.syncedWrites, protections.persistence],
});
