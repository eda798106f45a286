import { z } from 'zod';
import { checkAccess, databasesOf, usersNamed } from '../../members/auth/users.ts';
import { continuousBackup } from '../../members/backup/spec.ts';
import { ownKind, podSpec, preset, storage } from '../../members/index.ts';
import { password, paused, replaceAfter, repository } from '../../members/spec/fields.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { partsOf } from '../../members/spec/versions.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';

/** The Postgres resource: one server that takes writes, and replicas of it. */

/** More replicas only cost: a write waits for so many of them. */
export const mostMembers = 9;

/** Names that PostgreSQL has itself, or that every cluster has. */
const reserved = /^(postgres|public|none|template[01]|pg_.*)$/;

const officialImage = 'docker.io/library/postgres';

const fields = z.object({
  version: z
    .string(wholeVersion(versions.postgres))
    .regex(/^[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.postgres))
    .default(versions.postgres.default)
    .describe('The version of PostgreSQL, e.g. "17.12": the tag of the image.'),
  image: repository.default(officialImage).describe('The image without its tag.'),
  members: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .default(3)
    .describe(
      'How many servers there are. One takes writes, and each write is confirmed when half of the others have it, too.',
    ),
  storage: storage
    .default({ size: '10Gi' })
    .describe('The volume of each member. Its data is there again when its pod is lost.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe('Settings of PostgreSQL, as in postgresql.conf, e.g. {work_mem: 16MB}.'),
  password: password
    .default({})
    .describe('That of the user "app", who owns the database "app". It is in the Secret <name>-app.'),
  users: usersNamed()
    .optional()
    .describe('Users beside "app". One that you take out may not come any more; what is its own stays.'),
  databases: databasesOf('app')
    .optional()
    .describe('Databases beside "app". One that you take out stays as it is: drop it yourself.'),
  tls,
  backup: continuousBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const postgresSpec = fields
  .superRefine(checkAccess('app', reserved))
  .superRefine(({ version, image }, context) => {
    // An older server does not know wal_keep_size, and would not start. The tags of other images may count otherwise.
    if (image === officialImage && partsOf(version).major < 13)
      context.addIssue({ code: 'custom', path: ['version'], message: 'must be 13.0 or later' });
  });

export type PostgresSpec = z.infer<typeof postgresSpec>;

export const postgresResource = ownKind({
  kind: 'Postgres',
  plural: 'postgreses',
  description: 'PostgreSQL with replicas, kept running by Quorate.',
  spec: postgresSpec,
});
