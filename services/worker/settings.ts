import { z } from 'zod';
import { retentionSettings } from '../../libs/bus/retention.ts';
import { clusterWideAnnotations } from '../../libs/engines/index.ts';
import { channelLabel, mainChannel } from '../../libs/reconciler/channel.ts';
import { redisSettings, settings } from '../../libs/service/config.ts';
import { digestSettings } from '../../libs/service/digest-key.ts';

export const workerSettings = settings.extend({
  ...redisSettings.shape,
  ...retentionSettings.shape,
  ...digestSettings.shape,
  QUORATE_CHANNEL: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/, 'use lower-case letters, digits and dashes')
    .default(mainChannel)
    .describe(
      `Any other than \`${mainChannel}\` looks only after resources that name it in their label \`${channelLabel}\`, beside the main one (docs/operations/upgrade.md).`,
    ),
  QUORATE_CLUSTER_WIDE: z
    .enum(['all', 'annotated'])
    .default('all')
    .describe(
      `Which clusters are looked after where it is those of every namespace: \`all\`, or \`annotated\`, only those that have the annotation ${clusterWideAnnotations}, beside operators for single namespaces, which leave these alone.`,
    ),
  QUORATE_CONCURRENCY: z.coerce
    .number()
    .int()
    .min(1)
    .max(1000)
    .default(20)
    .describe('How many clusters one worker works on at once; passes mostly wait for answers.'),
  QUORATE_IMAGE: z
    .string()
    .optional()
    .describe(
      "Quorate's own image, which the pods of backups run; without it `quorate` in this version. The Helm chart names the one that the worker itself runs.",
    ),
  QUORATE_LEASE: z
    .string()
    .regex(/^[a-z0-9-]+\/[a-z0-9.-]+$/, 'use <namespace>/<name>')
    .optional()
    .describe(
      'The Lease that this process must hold to reconcile, as `<namespace>/<name>` (docs/operations/high-availability.md). Without it, it always reconciles.',
    ),
  QUORATE_LEASE_ROLE: z
    .enum(['main', 'shared', 'standby'])
    .default('main')
    .describe(
      '`main` holds the Lease alone. `shared` holds it together with all workers of one Redis. `standby` takes it only when it has expired, and releases it when the others are back.',
    ),
  QUORATE_LEASE_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(10_000)
    .describe(
      'How long after its last renewal another may take the Lease, in milliseconds. The same for all.',
    ),
  QUORATE_LEASE_NEEDS: z
    .string()
    .regex(/^[^:,]+:\d+(,[^:,]+:\d+)*$/, 'use <host>:<port>, with commas between')
    .optional()
    .transform((text) => text?.split(',') ?? [])
    .describe(
      'The Lease is held only while these servers accept connections: `<host>:<port>`, separated by commas.',
    ),
  QUORATE_MAIN_NATS_URL: z
    .string()
    .optional()
    .describe(
      'For a standby with a NATS of its own: where it moves its history before it releases the Lease.',
    ),
  QUORATE_LOCK_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(5000)
    .describe('How long after a worker was last heard of another takes its task over, in milliseconds.'),
  QUORATE_USAGE_MS: z.coerce
    .number()
    .int()
    .max(3_600_000)
    .refine((everyMs) => everyMs === 0 || everyMs >= 1000, 'use 0, or at least 1000')
    .default(900_000)
    .describe('How often a sample is taken of what clusters ask for and use, in milliseconds; 0: never.'),
  QUORATE_USAGE_EXEC: z
    .enum(['true', 'false'])
    .default('false')
    .describe(
      'Whether a sample runs `du` in members, to tell how full their claims are. That takes the right to `pods/exec`.',
    ),
  QUORATE_RESYNC_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(7_200_000)
    .describe(
      'The longest time that a cluster at rest is only looked at, in milliseconds; then it gets a pass. As often, clusters are listed, as a net under events that were lost.',
    ),
});
