import { z } from 'zod';
import {
  advertisableAccess,
  checkAccess,
  checkAdvertising,
  checkTenants,
  clusterBackup,
  configField,
  followedSource,
  imageField,
  isFullReference,
  ownKind,
  partsOf,
  passwordByKey,
  pausedField as paused,
  podSpec,
  preset,
  protections,
  replaceAfter,
  storage,
  tenantsAllowing,
  tenantsWithUsers,
  tls,
  wholeVersion,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { ownUser } from './account.ts';
import { checkForCache, checkForPrimary, checkForTls, checkSettings } from './config.ts';
import { checkSentinel, sentinel } from './sentinel/spec.ts';
import { protectedFunctions, user, users } from './users.ts';

/** The Redis resource: a sharded Redis Cluster, or a single primary with replicas. */

/** 100 shards with five replicas each. Redis recommends at most about 1000 nodes. */
export const maxMembers = 600;

/** With fewer primaries, losing one leaves no majority for a failover. */
export const minShards = 3;

const notTwo =
  'must be 1 (a single primary, for any client) or at least 3 (a Redis Cluster, where failover needs a majority of primaries)';

const officialImage = 'docker.io/library/redis';

const fields = z.object({
  version: z
    .string(wholeVersion(versions.redis))
    .regex(/^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$/, wholeVersion(versions.redis))
    .default(versions.redis.default)
    .describe('Redis version, e.g. "8.2.11".'),
  image: imageField(officialImage),
  shards: z
    .number()
    .int()
    .min(1)
    .max(100)
    .refine((shards) => shards !== 2, notTwo)
    .default(3)
    .describe(
      'Number of shards, each with one primary. With 1, Redis Cluster is disabled and any client works. It ' +
        'cannot be changed from 1 to more, or from more to 1.',
    ),
  replicas: z
    .number()
    .int()
    .min(0)
    .max(5)
    .default(1)
    .describe(
      'Number of replicas per shard, in addition to the primary. With 0, losing a node makes its keys unavailable.',
    ),
  replicaService: z
    .boolean()
    .optional()
    .describe(
      'With one shard: adds the Service <name>-replica, which leads to the ready replicas. Reads may lag. Defaults to true with spec.sentinel.',
    ),
  sentinel: sentinel.optional(),
  storage: storage
    .default({ size: '10Gi' })
    .describe('The PVC of each member. The data survives the loss of the pod.'),
  persistence: z
    .boolean()
    .optional()
    .describe(
      'With false, it is a cache: the members have no PVC and no AOF, and keys that no member has in memory are lost. It is fixed when the cluster is created.',
    ),
  config: configField(checkSettings, 'redis.conf settings, e.g. {maxmemory: 2gb}.'),
  password: passwordByKey
    .optional()
    .describe(
      'Requires clients to authenticate with a password, which is published in the Secret <name>-app. Once ' +
        'enabled, it cannot be disabled.',
    ),
  tenants: tenantsAllowing(tenantsWithUsers, user.pick({ keys: true, channels: true, rules: true }).shape),
  users: users.optional(),
  protectFunctions: z
    .literal(true)
    .optional()
    .describe(
      'A user that is limited to some keys or channels cannot change function libraries, unless its rules say so. Quorate sets it in a new cluster, unless allowSharedFunctions is true.',
    ),
  tls,
  backup: clusterBackup.optional(),
  source: followedSource.optional(),
  externalAccess: advertisableAccess,
  pod: podSpec().optional(),
  preset,
  replaceAfter,
  paused,
});

export const redisSpec = fields
  .superRefine(checkTenants)
  .superRefine(checkSentinel)
  .superRefine(checkAccess('default', RegExp(`^(${ownUser}|health)$`)))
  .superRefine((spec, context) => {
    if (spec.users?.length && !spec.password) {
      const message = 'the user "default" would still have all rights without a password: add "password: {}"';
      context.addIssue({ code: 'custom', path: ['users'], message });
    }
  })
  .superRefine(
    checkAdvertising(({ shards, externalAccess }) => {
      if (shards === 1)
        return 'is for a Redis Cluster: with one shard, the Service <name>-external leads to the primary';
      // Replicas connect to the announced port too, at the pod's IP.
      return externalAccess?.type === 'NodePort'
        ? 'needs the type LoadBalancer, because a node announces only one port'
        : undefined;
    }),
  )
  .superRefine(
    ({ version, image, shards, config = {}, tls: isAsked, source, persistence, replicaService }, context) => {
      if (shards > 1 && replicaService)
        context.addIssue({
          code: 'custom',
          path: ['replicaService'],
          message: "needs shards: 1. A Redis Cluster's clients find its replicas themselves",
        });
      // Redis 6 lacks cluster-port and cluster-announce-hostname, and would not start. Other images may number their tags
      // differently.
      if (shards > 1 && (image === officialImage || isFullReference(image)) && partsOf(version).major < 7)
        context.addIssue({
          code: 'custom',
          path: ['version'],
          message: 'a Redis Cluster needs 7.0.0 or later',
        });
      if (shards > 1 && source) {
        const message =
          'needs shards: 1. For a Redis Cluster, restore a backup of the promoted cluster into one';
        context.addIssue({ code: 'custom', path: ['source'], message });
      }
      if (persistence === false && source)
        context.addIssue({
          code: 'custom',
          path: ['source'],
          message: 'needs persistence: a promotion waits for the AOF',
        });
      if (persistence === false) checkForCache(config, context);
      if (shards === 1) checkForPrimary(config, context);
      if (isAsked) checkForTls(config, context);
    },
  );

export type RedisSpec = z.infer<typeof redisSpec>;

export const redisResource = ownKind({
  kind: 'Redis',
  plural: 'redises',
  description: 'A Redis Cluster, or a single Redis primary with replicas, managed by Quorate.',
  spec: redisSpec,
  protections: [
    protections.login,
    protections.encryption,
    protectedFunctions,
    protections.syncedWrites,
    protections.persistence,
  ],
  counted: 'shards',
});
