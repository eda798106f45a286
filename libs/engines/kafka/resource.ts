import { z } from 'zod';
import {
  backupWithoutQueries,
  checkExternalAccess,
  checkTenants,
  configField,
  copiedSource,
  duration,
  externalAccess,
  imageField,
  logging,
  membersField,
  ownKind,
  password,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  quantity,
  replaceAfter,
  storage,
  tenantsAllowing,
  tenantsWithTopics,
  tls,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { checkLogging, checkSettings, checkTlsSettings } from './config.ts';
import { checkListeners } from './listeners/check.ts';
import { anonymous, listeners } from './listeners/spec.ts';
import { checkTopics, topics } from './topics.ts';
import { app, checkUsers, restrictedOptions, user, users } from './users.ts';

const maxBrokers = 50;
export const maxMembers = maxBrokers + 5;

/** The member groups with dedicated controllers. */
export const groups = { controller: 'controller', broker: 'broker' } as const;

const controllers = z
  .object({
    members: z
      .number()
      .int()
      .min(1)
      .max(5)
      .refine((count) => count % 2 === 1, 'must be 1, 3 or 5: an even number adds no fault tolerance')
      .default(3)
      .describe('Number of controllers: 1, 3 or 5. All are voters.'),
    storage: z
      .object({
        size: quantity.default('5Gi').describe('PVC size of each controller.'),
        class: z.string().min(1).optional().describe('StorageClass name. Defaults to that of the brokers.'),
      })
      .default({ size: '5Gi' })
      .describe('The PVC of each controller.'),
    pod: podSpec().optional().describe('Overrides fields of spec.pod for the controllers.'),
  })
  .describe(
    'Dedicated controller pods. With them, spec.members counts brokers only. They can only be enabled when the cluster is created.',
  );

const fields = z.object({
  version: z
    .string(wholeVersion(versions.kafka))
    .regex(
      /^(3\.9|([4-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/,
      `${wholeVersion(versions.kafka)}, from 3.9.0 on`,
    )
    .default(versions.kafka.default)
    .describe('Kafka version, e.g. "4.4.0".'),
  featuresAfter: duration
    .default('1d')
    .describe(
      'How long all members must run a new version before its features are enabled, e.g. "1d". Until then you ' +
        'can downgrade to the previous version.',
    ),
  image: imageField('docker.io/apache/kafka'),
  members: membersField(1, maxBrokers).describe(
    'Number of brokers. Without spec.controllers, each broker is also a controller, and up to five are voters.',
  ),
  controllers: controllers.optional(),
  storage: storage.default({ size: '10Gi' }).describe('The PVC of each member.'),
  moveRate: quantity
    .default('50Mi')
    .describe(
      'Throttle for partition reassignment, in bytes per second that each member sends and receives. "0" pauses reassignment.',
    ),
  config: configField(
    checkSettings,
    'server.properties settings, e.g. {log.retention.hours: 24}. A change causes a rolling restart.',
  ),
  tls,
  externalAccess,
  listeners: listeners.optional(),
  anonymous: anonymous.optional(),
  topics: topics.optional(),
  password: password
    .optional()
    .describe(
      `Password of the user "${app}", if spec.users is set. It is published in the Secret <name>-app.`,
    ),
  tenants: tenantsAllowing(
    tenantsWithTopics,
    { ...restrictedOptions.shape, ...user.pick({ reads: true, writes: true, groups: true }).shape },
    { quotas: user.shape.quotas },
  ),
  users: users.optional(),
  backup: backupWithoutQueries.optional(),
  source: copiedSource.optional(),
  logging: logging.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const kafkaSpec = fields
  .superRefine(checkTopics)
  .superRefine(checkTlsSettings)
  .superRefine(checkTenants)
  .superRefine(checkLogging)
  .superRefine(checkUsers)
  .superRefine(checkExternalAccess)
  .superRefine(checkListeners);

export type KafkaSpec = z.infer<typeof kafkaSpec>;

export const kafkaResource = ownKind({
  kind: 'Kafka',
  plural: 'kafkas',
  description: 'A Kafka cluster in KRaft mode, managed by Quorate.',
  spec: kafkaSpec,
  protections: [
    {
      ...protections.login,
      field: 'users',
      isOn: (spec: KafkaSpec) => spec.users !== undefined,
      defaultValue: () => [],
    },
    protections.encryption,
    protections.syncedWrites,
    protections.persistence,
  ],
});
