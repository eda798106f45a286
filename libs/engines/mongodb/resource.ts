import { z } from 'zod';
import { checkAccess, databasesOf, usersNamed } from '../../members/auth/users.ts';
import { clusterBackup, ownKind, podSpec, preset, storage } from '../../members/index.ts';
import { paused, replaceAfter, repository } from '../../members/spec/fields.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';

/** The MongoDB resource: a replica set. */

/** MongoDB takes no more into a replica set. */
export const mostMembers = 50;

/** Databases of MongoDB's own, and one that every cluster has. */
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
    .describe('The version of MongoDB, e.g. "8.0.23": the tag of the image. The oldest is 4.4.2.'),
  featureCompatibilityVersion: z
    .string()
    .regex(/^[0-9]+\.[0-9]+$/)
    .optional()
    .describe(
      'The version whose features the members use, e.g. "7.0". As long as it stays, you can go back to that version. If absent, it is raised as soon as all members run a newer one.',
    ),
  image: repository.default('docker.io/library/mongo').describe('The image without its tag.'),
  members: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .default(3)
    .describe(
      'How many members there are. Three can lose one of them, five can lose two. Seven of them vote.',
    ),
  storage: storage.default({ size: '10Gi' }).describe('The volume of each member.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe('Settings of MongoDB, as in mongod.conf, e.g. {operationProfiling: {mode: slowOp}}.'),
  password: z
    .object({
      secret: z
        .string()
        .min(1)
        .optional()
        .describe('The Secret that has it, as "password". If absent, one is made.'),
    })
    .default({})
    .describe('That of the user "app", who owns the database "app". It is in the Secret <name>-app.'),
  users: usersNamed()
    .optional()
    .describe(
      'Users beside "app". They come by way of the database "app", and may write to those that belong to them.',
    ),
  databases: databasesOf('app')
    .optional()
    .describe('Databases beside "app". One that you take out stays as it is: drop it yourself.'),
  tls,
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const mongodbSpec = fields.superRefine(checkAccess('app', reserved));

export type MongodbSpec = z.infer<typeof mongodbSpec>;

export const mongodbResource = ownKind({
  kind: 'MongoDB',
  plural: 'mongodbs',
  description: 'A replica set of MongoDB, kept running by Quorate.',
  spec: mongodbSpec,
});
