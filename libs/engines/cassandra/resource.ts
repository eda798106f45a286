import { z } from 'zod';
import { checkAccess, usersNamed } from '../../members/auth/users.ts';
import { clusterBackup } from '../../members/backup/spec.ts';
import { duration } from '../../members/spec/duration.ts';
import { password, paused, preset, replaceAfter, repository, storage } from '../../members/spec/fields.ts';
import { podSpec } from '../../members/spec/pod.ts';
import { ownKind } from '../../members/spec/resource.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkSettings } from './config.ts';

export const mostMembers = 50;

/** Applications come as this user. It may make keyspaces, owns those, and can let others use them. */
export const app = 'app';

const rack = z.object({
  name: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, 'lower-case letters, digits and dashes')
    .describe('What Cassandra calls it.'),
  nodeSelector: z
    .record(z.string(), z.string())
    .optional()
    .describe('Its members run on nodes with these labels, e.g. {topology.kubernetes.io/zone: eu-1a}.'),
});

const racks = z
  .array(rack)
  // Cassandra finds no place in the ring for the third member of two racks.
  .min(3, 'three at least: one for each copy of the data')
  .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, 'each has a name of its own')
  .describe(
    'Members are dealt out over these, and copies of a row are in different ones. A cluster has racks from its beginning, or never. More can be added.',
  );

const fields = z.object({
  version: z
    .string(wholeVersion(versions.cassandra))
    .regex(
      /^(4\.1|([5-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/,
      `${wholeVersion(versions.cassandra)}, from 4.1.0 on`,
    )
    .default(versions.cassandra.default)
    .describe('The version of Cassandra, e.g. "5.0.9": the tag of the image.'),
  image: repository.default('docker.io/library/cassandra').describe('The image without its tag.'),
  members: z
    .number()
    .int()
    .min(1)
    .max(mostMembers)
    .default(3)
    .describe(
      'How many members there are. One joins or leaves at a time, and gets or gives its share of the data.',
    ),
  racks: racks.optional(),
  storage: storage.default({ size: '10Gi' }).describe('The volume of each member.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe(
      'Settings of Cassandra, as in cassandra.yaml, e.g. {concurrent_writes: 64}. Members restart for them, one after another.',
    ),
  password: password
    .default({})
    .describe('That of the user "app", who may make keyspaces. It is in the Secret <name>-app.'),
  users: usersNamed().optional().describe('Users beside "app". They may do what "app" grants them.'),
  repairEvery: duration
    .default('7d')
    .describe(
      'How often each member compares its data with the others, e.g. "7d"; 0 leaves that to you. Rows that were deleted can come back where it takes longer than gc_grace_seconds, ten days.',
    ),
  tls,
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const cassandraSpec = fields.superRefine(checkAccess(app, /^(cassandra|quorate)$/));

export type CassandraSpec = z.infer<typeof cassandraSpec>;

export const cassandraResource = ownKind({
  kind: 'Cassandra',
  plural: 'cassandras',
  description: 'A cluster of Cassandra, kept running by Quorate.',
  spec: cassandraSpec,
});
