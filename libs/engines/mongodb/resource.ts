import { z } from 'zod';
import {
  advertisableAccess,
  backupOfTypes,
  checkAccess,
  checkAdvertising,
  checkGrants,
  checkTenants,
  configField,
  databasesOf,
  dumpedSource,
  imageField,
  membersField,
  ownKind,
  passwordByKey,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  replaceAfter,
  storage,
  tenantsAllowing,
  tenantsWithDatabases,
  tls,
  usersWithGrants,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { checkOplogSize, checkSettings } from './config.ts';
import { whyNoPhysicalBackup, whyNoSnapshot } from './facts.ts';
import { checkAuthSources, roleOptions } from './users.ts';

/** The MongoDB resource: a replica set. */

/** MongoDB's limit. */
export const maxMembers = 50;

/** The system databases and the application database. */
const reserved = /^(app|admin|config|local)$/;

const fields = z.object({
  version: z
    .string(wholeVersion(versions.mongodb))
    // Before 4.4.2 there is no command "hello".
    .regex(
      /^(4\.4\.([2-9]|[1-9][0-9]+)|([5-9]|[1-9][0-9]+)\.[0-9]+\.[0-9]+)([-+.][0-9A-Za-z.+-]+)?$/,
      `${wholeVersion(versions.mongodb)}, from 4.4.2 on`,
    )
    .default(versions.mongodb.default)
    .describe('MongoDB version, e.g. "8.0.38". The minimum is 4.4.2.'),
  featureCompatibilityVersion: z
    .string()
    .regex(/^[0-9]+\.[0-9]+$/)
    .optional()
    .describe(
      'Pins the feature compatibility version (FCV), e.g. "7.0", so that you can downgrade to that version. If ' +
        'unset, the FCV is raised as soon as all members run a newer version.',
    ),
  image: imageField('docker.io/library/mongo'),
  members: membersField(1, maxMembers).describe(
    'Number of members. 3 tolerate one failure, 5 tolerate two. At most 7 vote.',
  ),
  storage: storage.default({ size: '10Gi' }).describe('The PVC of each member.'),
  config: configField(checkSettings, 'mongod.conf settings, e.g. {operationProfiling: {mode: slowOp}}.'),
  password: passwordByKey
    .default({})
    .describe(
      'Password of the user "app", which owns the database "app". It is published in the Secret <name>-app.',
    ),
  allowUnauthenticated: z
    .boolean()
    .optional()
    .describe(
      'Turns access control off, with security.transitionToAuth: any client can read and delete all data. A change restarts the members.',
    ),
  primaryService: z
    .boolean()
    .optional()
    .describe(
      'Adds the Service <name>-primary, for clients that do not discover the replica set. An adopted Service needs it. A change restarts the members.',
    ),
  users: z
    .array(usersWithGrants().element.extend(roleOptions.shape))
    .optional()
    .describe(
      'Users in addition to "app". They authenticate against the database "app" and can write to the databases they own.',
    ),
  tenants: tenantsAllowing(tenantsWithDatabases, roleOptions.shape),
  databases: databasesOf('app')
    .optional()
    .describe('Databases in addition to "app". Removing one from the list does not drop it.'),
  tls,
  backup: backupOfTypes('physical', 'logical', 'snapshot').optional(),
  source: dumpedSource.optional(),
  externalAccess: advertisableAccess,
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const mongodbSpec = fields
  .superRefine(checkTenants)
  .superRefine(checkOplogSize)
  .superRefine(checkAccess('app', reserved, /^app$/))
  .superRefine(checkAuthSources)
  .superRefine(checkAdvertising())
  .superRefine(checkGrants((name) => name === 'app'))
  .superRefine((spec, context) => {
    const refuse = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [field], message });
    if (spec.source?.adopt && !spec.primaryService)
      refuse('primaryService', 'must be true, because the adopted Services lead to the primary');
    if (spec.allowUnauthenticated && (spec.tenants?.length || spec.externalAccess))
      refuse('allowUnauthenticated', 'cannot be combined with tenants or externalAccess');
  })
  .superRefine(({ backup, version, members }, context) => {
    const check = (type: string | undefined, ...path: (string | number)[]): void => {
      const message =
        type === 'snapshot'
          ? whyNoSnapshot(version)
          : type === 'physical' && whyNoPhysicalBackup(version, members);
      if (message) context.addIssue({ code: 'custom', path: ['backup', ...path, 'type'], message });
    };
    check(backup?.type);
    for (const [index, { type }] of (backup?.schedules ?? []).entries()) check(type, 'schedules', index);
  });

export type MongodbSpec = z.infer<typeof mongodbSpec>;

export const mongodbResource = ownKind({
  kind: 'MongoDB',
  plural: 'mongodbs',
  description: 'A MongoDB replica set managed by Quorate.',
  spec: mongodbSpec,
  protections: [
    // It always has a password, which its waiver defeats.
    { ...protections.login, isOn: (spec: MongodbSpec) => !spec.allowUnauthenticated },
    protections.encryption,
    protections.persistence,
  ],
});
