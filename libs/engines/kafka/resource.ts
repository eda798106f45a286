import { z } from 'zod';
import { clusterBackup, ownKind, podSpec, preset, storage } from '../../members/index.ts';
import { duration } from '../../members/spec/duration.ts';
import { checkExternalAccess, externalAccess } from '../../members/spec/external-access.ts';
import { password, paused, quantity, replaceAfter, repository } from '../../members/spec/fields.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkSettings, checkTlsSettings } from './config.ts';
import { checkTopics, topics } from './topics.ts';
import { app, checkUsers, users } from './users.ts';

const mostBrokers = 50;
export const mostMembers = mostBrokers + 5;

/** Those of members, where controllers have pods of their own. */
export const groups = { controller: 'controller', broker: 'broker' } as const;

const controllers = z
  .object({
    members: z
      .number()
      .int()
      .min(1)
      .max(5)
      .refine((count) => count % 2 === 1, '1, 3 or 5: an even number survives no more losses than one less')
      .default(3)
      .describe('How many there are: 1, 3 or 5. All of them vote.'),
    storage: z
      .object({
        size: quantity.default('5Gi').describe('How much each controller has.'),
        class: z.string().min(1).optional().describe('The storage class; that of the brokers if absent.'),
      })
      .default({ size: '5Gi' })
      .describe('The volume of each controller.'),
    pod: podSpec().optional().describe('Fields that they have in place of those in spec.pod.'),
  })
  .describe(
    'Controllers with pods of their own. spec.members are brokers alone then. A cluster has them from its beginning, or never.',
  );

const fields = z.object({
  version: z
    .string(wholeVersion(versions.kafka))
    .regex(
      /^(3\.9|([4-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/,
      `${wholeVersion(versions.kafka)}, from 3.9.0 on`,
    )
    .default(versions.kafka.default)
    .describe('The version of Kafka, e.g. "4.4.0": the tag of the image.'),
  featuresAfter: duration
    .default('1d')
    .describe(
      'How long all members run a new version before its features are used, e.g. "1d". Until then you can go back to the version of before.',
    ),
  image: repository.default('docker.io/apache/kafka').describe('The image without its tag.'),
  members: z
    .number()
    .int()
    .min(1)
    .max(mostBrokers)
    .default(3)
    .describe(
      'How many brokers there are. Without spec.controllers each is a controller, too, and up to five of them vote.',
    ),
  controllers: controllers.optional(),
  storage: storage.default({ size: '10Gi' }).describe('The volume of each member.'),
  moveRate: quantity
    .default('50Mi')
    .describe(
      'How much a second each member sends and receives at most for partitions that move from one member to another. "0" pauses that.',
    ),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe(
      'Settings of Kafka, as in server.properties, e.g. {log.retention.hours: 24}. Members restart for them, one after another.',
    ),
  tls,
  externalAccess,
  topics: topics.optional(),
  password: password
    .optional()
    .describe(`That of the user "${app}", where there is spec.users. It is in the Secret <name>-app.`),
  users: users.optional(),
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const kafkaSpec = fields
  .superRefine(checkTopics)
  .superRefine(checkTlsSettings)
  .superRefine(checkUsers)
  .superRefine(checkExternalAccess);

export type KafkaSpec = z.infer<typeof kafkaSpec>;

export const kafkaResource = ownKind({
  kind: 'Kafka',
  plural: 'kafkas',
  description: 'A cluster of Kafka in KRaft mode, kept running by Quorate.',
  spec: kafkaSpec,
});
