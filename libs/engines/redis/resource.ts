import { z } from 'zod';
import { clusterBackup, ownKind, podSpec, preset, storage } from '../../members/index.ts';
import { password, paused, replaceAfter, repository } from '../../members/spec/fields.ts';
import { wholeVersion } from '../../members/spec/version-support.ts';
import { partsOf } from '../../members/spec/versions.ts';
import { tls } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { checkForPrimary, checkForTls, checkSettings } from './config.ts';

/** The Redis resource: a Redis Cluster, whose keys are spread over shards with replicas; or one primary with its replicas. */

/** Far more than anybody runs: Redis itself recommends no more than about 1000 nodes. */
export const mostMembers = 300;

/** Fewer primaries could not elect the successor of one that is lost. */
export const leastShards = 3;

const notTwo =
  'must be 1 (one primary, for any client) or at least 3 (a Redis Cluster, where a majority of primaries elects the successor of one that is lost)';

const officialImage = 'docker.io/library/redis';

const fields = z.object({
  version: z
    .string(wholeVersion(versions.redis))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.redis))
    .default(versions.redis.default)
    .describe('The version of Redis, e.g. "8.2.9": the tag of the image.'),
  image: repository.default(officialImage).describe('The image without its tag.'),
  shards: z
    .number()
    .int()
    .min(1)
    .max(100)
    .refine((shards) => shards !== 2, notTwo)
    .default(3)
    .describe(
      'Over how many primaries the keys are spread. With 1, there is no Redis Cluster, and any client will do. It cannot become more later, nor more become 1.',
    ),
  replicas: z
    .number()
    .int()
    .min(0)
    .max(5)
    .default(1)
    .describe(
      'How many copies each shard has beside its primary. Without any, a lost node takes its keys out of reach.',
    ),
  storage: storage
    .default({ size: '10Gi' })
    .describe('The volume of each member. Its data is there again when its pod is lost.'),
  config: z
    .record(z.string(), z.unknown())
    .superRefine(checkSettings)
    .optional()
    .describe('Settings of Redis, as in redis.conf, e.g. {maxmemory: 2gb}.'),
  password: password
    .optional()
    .describe(
      'Clients need a password. It is in the Secret <name>-app. Once there is one, the cluster keeps having one.',
    ),
  tls,
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const redisSpec = fields.superRefine(
  ({ version, image, shards, config = {}, tls: isAsked }, context) => {
    // It lacks cluster-port and cluster-announce-hostname, and would not start. The tags of other images may count otherwise.
    if (shards > 1 && image === officialImage && partsOf(version).major < 7)
      context.addIssue({
        code: 'custom',
        path: ['version'],
        message: 'a Redis Cluster needs 7.0.0 or later',
      });
    if (shards === 1) checkForPrimary(config, context);
    if (isAsked) checkForTls(config, context);
  },
);

export type RedisSpec = z.infer<typeof redisSpec>;

export const redisResource = ownKind({
  kind: 'Redis',
  plural: 'redises',
  description: 'A Redis Cluster, or one Redis with replicas, kept running by Quorate.',
  spec: redisSpec,
  counted: 'shards',
});
