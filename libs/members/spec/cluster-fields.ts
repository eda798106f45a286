import { z } from 'zod';
import { inheritedMetadata } from '../../reconciler/inherited-metadata.ts';
import { durability } from './durability.ts';
import { advertisableAccess, serviceAccess } from './external-access.ts';
import { replaceAfter } from './fields.ts';
import { maintenance } from './maintenance.ts';
import { monitoring } from './monitoring.ts';
import { passedOn } from './pod.ts';
import { rotation } from './rotation.ts';

/** The spec fields that every kind of cluster has. The shared part implements them, so no engine mentions them. */
const sharedFields = {
  inheritedMetadata: inheritedMetadata
    .optional()
    .describe(
      'Labels and annotations for all objects of the cluster, including its backup pods. A change restarts no member.',
    ),
  networkPolicy: z
    .object({
      clients: z
        .array(passedOn)
        .optional()
        .describe(
          'Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An empty list admits no client.',
        ),
      defaultClients: z
        .enum(['Anyone', 'Namespace'])
        .optional()
        .describe(
          "Without clients: who may reach the client port and the sidecars' ports. While another NetworkPolicy selects the members, only that one admits clients. If unset, anyone may reach the client port.",
        ),
      defaultScrapers: z
        .enum(['Installation'])
        .optional()
        .describe(
          'Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics port. defaultClients implies it. Quorate sets it in a new cluster, unless allowAnyScraper is true.',
        ),
      istioAmbient: z
        .boolean()
        .optional()
        .describe(
          "Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel reaches every port, so add an AuthorizationPolicy.",
        ),
      ingress: z
        .array(passedOn)
        .optional()
        .describe('More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.'),
    })
    .optional()
    .describe(
      'The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new cluster gets one, unless allowOpenPorts is true.',
    ),
  monitoring,
  externalAccess: serviceAccess,
  deletionProtection: z
    .boolean()
    .optional()
    .describe('While true, the API server refuses to delete this resource.'),
  stopped: z
    .boolean()
    .optional()
    .describe('While true, the cluster has no pods. Its PVCs, passwords and CA are kept.'),
  drainPolicy: z
    .enum(['Wait', 'AllowDowntime'])
    .optional()
    .describe(
      'What a node drain does if the cluster is too small to stay available without one member. The default depends on the kind, and `quorate plan --drain` shows it.',
    ),
  durability,
  failoverAfter: replaceAfter.describe(
    'How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12 seconds. With ' +
      '"never", a stalled or failed disk is only reported.',
  ),
  rotation,
  maintenance: maintenance
    .optional()
    .describe('Upgrades, restarts and rebalancing wait for these windows. Healing never waits.'),
};

export type SharedSpec = z.infer<z.ZodObject<typeof sharedFields>>;

/** Adds the shared fields to a kind's spec. A field that the kind defines itself keeps its meaning. */
export function withSharedFields<Spec extends z.ZodType>(spec: Spec): Spec {
  if (!(spec instanceof z.ZodObject)) return spec;
  const missing = Object.entries(sharedFields).filter(([field]) => !(field in spec.shape));
  return spec.safeExtend(Object.fromEntries(missing) as z.ZodRawShape) as unknown as Spec;
}

/** The shared fields of a spec that `schema` has parsed. */
export function sharedOf(schema: z.ZodType, spec: unknown): SharedSpec {
  const shape: z.ZodRawShape = schema instanceof z.ZodObject ? schema.shape : {};
  const isShared = ([field]: [string, unknown]): boolean =>
    field in sharedFields &&
    (shape[field] === sharedFields[field as keyof SharedSpec] || shape[field] === advertisableAccess);
  return Object.fromEntries(Object.entries(spec ?? {}).filter(isShared));
}
