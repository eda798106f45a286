import { z } from 'zod';
import { retentionSettings } from '../../libs/bus/retention.ts';
import { clusterWideAnnotations } from '../../libs/engines/index.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { readAs } from '../../libs/members/state/annotation.ts';
import { channelLabel, mainChannel } from '../../libs/reconciler/channel.ts';
import { redisSettings, settings } from '../../libs/service/config.ts';
import { digestSettings } from '../../libs/service/digest-key.ts';

const passwordSecret = (setting: string): z.ZodOptional<z.ZodString> =>
  z
    .string()
    .regex(/^[^/]+\/[^/]+$/, 'use <namespace>/<name>')
    .optional()
    .describe(
      `A Secret, as \`<namespace>/<name>\`, whose key \`password\` replaces \`${setting}\`. A missing key is generated.`,
    );

export const workerSettings = settings.extend({
  ...redisSettings.shape,
  ...retentionSettings.shape,
  ...digestSettings.shape,
  QUORATE_CHANNEL: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/, 'use lower-case letters, digits and dashes')
    .default(mainChannel)
    .describe(
      `With a value other than \`${mainChannel}\`, this release runs next to the main one and manages only resources whose label \`${channelLabel}\` has that value (docs/operations/upgrade.md).`,
    ),
  QUORATE_CLUSTER_WIDE: z
    .enum(['all', 'annotated'])
    .default('all')
    .describe(
      `Which clusters a cluster-wide installation manages: \`all\`, or \`annotated\` for only those with the annotation ${clusterWideAnnotations}. Namespaced operators ignore annotated clusters.`,
    ),
  QUORATE_CONCURRENCY: z.coerce
    .number()
    .int()
    .min(1)
    .max(1000)
    .default(20)
    .describe(
      'Maximum concurrent reconciles per worker. A worker that is short of CPU runs fewer. A worker with spare CPU may run up to twice this number to start repairs, and up to five times this number to start failovers.',
    ),
  QUORATE_NAMESPACE: z
    .string()
    .optional()
    .describe(
      "Namespace of Quorate's own pods, which the NetworkPolicy of a cluster admits. The Helm chart sets it.",
    ),
  QUORATE_CLUSTER_DOMAIN: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/)
    .default('cluster.local')
    .describe('DNS domain of the Kubernetes cluster, for the names in certificates.'),
  QUORATE_SCRAPERS: z
    .string()
    .refine((text) => readAs(z.array(z.looseObject({})), text) !== null, 'must be a JSON list of objects')
    .optional()
    .describe(
      'Who may read the metrics of members that have the default NetworkPolicy, as the JSON of "from" in a NetworkPolicy. The Helm chart sets it.',
    ),
  QUORATE_IMAGE: z
    .string()
    .optional()
    .describe(
      "Quorate's own image, used for backup pods. Defaults to `quorate` at this version. The Helm chart sets it " +
        "to the worker's image. If the value is that default name, the worker reads the image and the pull secrets from its own pod.",
    ),
  QUORATE_PUBLISHED_IMAGE: z
    .string()
    .optional()
    .describe(
      'Set in a published image, to the name that it was published under. If QUORATE_IMAGE has that value, backup pods get the image that the worker itself runs, such as a copy in your own registry.',
    ),
  QUORATE_IMAGE_PULL_SECRETS: z
    .string()
    .optional()
    .describe(
      "Names of pull secrets, separated by commas, for pods that run Quorate's image. The Helm chart sets it from `image.pullSecrets`.",
    ),
  QUORATE_IMAGE_MIRROR: z
    .string()
    .optional()
    .describe(
      'Registry and path that is put before the image of every new pod. The Helm chart sets it from `imageMirror`.',
    ),
  QUORATE_LEASE: z
    .string()
    .regex(/^[a-z0-9-]+\/[a-z0-9.-]+$/, 'use <namespace>/<name>')
    .optional()
    .describe(
      'The Lease that this process must hold to reconcile, as `<namespace>/<name>` (docs/operations/high-availability.md). If unset, the process always reconciles.',
    ),
  QUORATE_LEASE_ROLE: z
    .enum(['main', 'shared', 'standby'])
    .default('main')
    .describe(
      '`main` holds the Lease alone. `shared` holds it together with all workers that use the same Redis. ' +
        '`standby` acquires it only after it expires, and releases it when the others return.',
    ),
  QUORATE_LEASE_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(10_000)
    .describe(
      'Lease duration in milliseconds, counted from the last renewal. Set the same value on all processes.',
    ),
  QUORATE_LEASE_NEEDS: z
    .string()
    .regex(/^[^:,]+:\d+(,[^:,]+:\d+)*$/, 'use a comma-separated list of <host>:<port>')
    .optional()
    .transform((text) => text?.split(',') ?? [])
    .describe(
      'The Lease is held only while these servers accept connections: `<host>:<port>`, separated by commas.',
    ),
  QUORATE_POD_IP: z
    .union([z.ipv4(), z.ipv6()])
    .optional()
    .describe(
      "The IP of this pod. If its `QUORATE_HTTP_PORT` or a server of `QUORATE_LEASE_NEEDS` stops accepting connections, the spare operator waits only half of the Lease's duration. The Helm chart sets it.",
    ),
  QUORATE_MAIN_NATS_URL: z
    .string()
    .optional()
    .describe(
      'For a spare operator with its own NATS: the NATS to which it moves its history before it releases the Lease.',
    ),
  QUORATE_ADMISSION_POLICIES: z
    .string()
    .transform((text, context): KubeObject[] => {
      try {
        return JSON.parse(text);
      } catch {
        context.addIssue('use a JSON list of objects');
        return z.NEVER;
      }
    })
    .optional()
    .describe(
      'Admission policies and their bindings, as a JSON list, which the worker applies before it starts. The OLM bundle sets it.',
    ),
  QUORATE_NATS_LOGIN: passwordSecret('NATS_PASSWORD'),
  QUORATE_REDIS_LOGIN: passwordSecret('REDIS_PASSWORD'),
  QUORATE_NATS_RELAY_PORT: z.coerce
    .number()
    .int()
    .min(1)
    .max(65_535)
    .optional()
    .describe(
      'A port on 127.0.0.1 that leads to the bundled NATS as `NATS_USER`, for the CLI (docs/operations/server-logins.md).',
    ),
  QUORATE_LOCK_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(5000)
    .describe(
      'Task lock timeout in milliseconds. After a worker is silent for this long, another worker takes its task.',
    ),
  QUORATE_USAGE_MS: z.coerce
    .number()
    .int()
    .max(3_600_000)
    .refine((everyMs) => everyMs === 0 || everyMs >= 1000, 'use 0, or at least 1000')
    .default(900_000)
    .describe('Interval for sampling resource requests and usage, in milliseconds. 0 disables sampling.'),
  QUORATE_USAGE_EXEC: z
    .enum(['true', 'false'])
    .default('false')
    .describe('Runs `du` in members to measure PVC usage. Requires the RBAC permission `pods/exec`.'),
  QUORATE_SAMPLE_MS: z.coerce
    .number()
    .int()
    .max(3_600_000)
    .refine((everyMs) => everyMs === 0 || everyMs >= 1000, 'use 0, or at least 1000')
    .default(60_000)
    .describe(
      'Interval for reading consumer lag from the databases while the metrics are scraped, in milliseconds. 0 disables it.',
    ),
  QUORATE_POLL_MS: z.coerce
    .number()
    .int()
    .min(2000)
    .max(10_000)
    .default(10_000)
    .describe(
      'Health poll interval in milliseconds, for databases whose clients use every member. A primary behind a Service is polled every 2 s.',
    ),
  QUORATE_RESYNC_MS: z.coerce
    .number()
    .int()
    .min(1000)
    .default(7_200_000)
    .describe(
      'Resync interval in milliseconds: the longest time that an idle cluster gets only health polls before a ' +
        'full reconcile. Clusters are also relisted at this interval, in case events were lost.',
    ),
});
