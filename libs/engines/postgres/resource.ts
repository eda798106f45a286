import { z } from 'zod';
import {
  backupOfTypes,
  checkAccess,
  checkGrants,
  checkTenants,
  configField,
  databasesOf,
  imageField,
  isFullReference,
  logging,
  logStorage,
  membersField,
  ownersInitSql,
  ownKind,
  partsOf,
  passwordByKey,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  replaceAfter,
  standbySource,
  storage,
  tenantsAllowing,
  tenantsWithDatabases,
  tls,
  usersWithGrants,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';
import { pgHba } from './hba.ts';
import { databaseLocale, locale } from './locale.ts';
import { upgradeMethods } from './pod/major-upgrade.ts';
import { pooler } from './pooler/spec.ts';
import { setupFields } from './setup.ts';
import { excluded } from './source/settings.ts';
import { checkRoles, restrictedOptions, roleOptions } from './users.ts';

/** More replicas only slow down commits, which wait for a share of them. */
export const maxMembers = 9;

const reservedDatabases = /^(postgres|public|none|template[01]|pg_.*)$/;
const reservedRoles = /^(public|none|pg_.*)$/;

const officialImage = 'docker.io/library/postgres';

const fields = z.object({
  version: z
    .string(wholeVersion(versions.postgres))
    .regex(/^[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.postgres))
    .default(versions.postgres.default)
    .describe('PostgreSQL version, e.g. "17.12".'),
  image: imageField(officialImage),
  members: membersField(1, maxMembers).describe(
    'Number of members, one of which is the primary. Replication is synchronous: a commit is acknowledged once ' +
      'half of the replicas have it.',
  ),
  storage: storage
    .extend({ log: logStorage('WAL') })
    .default({ size: '10Gi' })
    .describe('The PVC of each member. The data survives the loss of the pod.'),
  config: configField(checkSettings, 'postgresql.conf settings, e.g. {work_mem: 16MB}.'),
  locale: locale.optional(),
  logging: logging
    .pick({ format: true })
    .optional()
    .describe(
      'The format of the log. A change causes a rolling restart. For its level, set log_min_messages in config.',
    ),
  password: passwordByKey
    .default({})
    .describe(
      'Password of the user "app", which owns the database "app". It is published in the Secret <name>-app.',
    ),
  users: z
    .array(usersWithGrants().element.extend(roleOptions.shape))
    .optional()
    .describe(
      'Users in addition to "app". A user removed from the list is set to NOLOGIN. The objects it owns are kept.',
    ),
  tenants: tenantsAllowing(
    tenantsWithDatabases,
    { ...restrictedOptions.shape, extensions: setupFields('its databases, by a superuser').extensions },
    { connectionLimit: roleOptions.shape.connectionLimit },
  ),
  databases: z
    .array(
      databasesOf('app').element.extend({
        ...setupFields('this database'),
        ...ownersInitSql.shape,
        locale: databaseLocale,
      }),
    )
    .optional()
    .describe('Databases in addition to "app". Removing one from the list does not drop it.'),
  ...setupFields('the database "app"'),
  ...ownersInitSql.shape,
  pgHba: pgHba.optional(),
  pooler: pooler.optional(),
  tls,
  backup: backupOfTypes('physical', 'snapshot', 'dump').optional(),
  source: standbySource
    .safeExtend({ exclude: excluded.optional() })
    .describe(standbySource.description ?? '')
    .optional(),
  majorUpgrade: z
    .enum(upgradeMethods)
    .optional()
    .describe(
      'How a new major version gets the data. logical, the default, pauses clients for seconds, and cannot copy everything. ' +
        'pg_upgrade converts a replica, and pauses clients while it runs.',
    ),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const postgresSpec = fields
  .superRefine(checkTenants)
  .superRefine(checkAccess('app', reservedDatabases, reservedRoles))
  .superRefine(checkRoles)
  .superRefine(checkGrants((name) => name === 'app'))
  .superRefine(({ version, locale: asked, logging: log, databases = [] }, context) => {
    const refuse = (...path: PropertyKey[]) =>
      context.addIssue({ code: 'custom', path, message: 'needs PostgreSQL 15 or later' });
    if (partsOf(version).major >= 15) return;
    if (asked?.provider === 'icu') refuse('locale', 'provider');
    for (const [index, each] of databases.entries())
      if (each.locale?.provider === 'icu') refuse('databases', index, 'locale', 'provider');
    if (log?.format === 'json') refuse('logging', 'format');
  })
  .superRefine(({ version, image }, context) => {
    // Older servers lack wal_keep_size and would not start. Other images may use a different tag scheme.
    if ((image === officialImage || isFullReference(image)) && partsOf(version).major < 13)
      context.addIssue({ code: 'custom', path: ['version'], message: 'must be 13.0 or later' });
  });

export type PostgresSpec = z.infer<typeof postgresSpec>;

export const postgresResource = ownKind({
  kind: 'Postgres',
  plural: 'postgreses',
  description: 'A PostgreSQL primary with replicas, managed by Quorate.',
  spec: postgresSpec,
  protections: [
    protections.encryption,
    // With two members, every restart of the replica would stop the writes.
    { ...protections.syncedWrites, appliesTo: ({ members = 3 }: PostgresSpec) => members >= 3 },
    protections.persistence,
  ],
});
