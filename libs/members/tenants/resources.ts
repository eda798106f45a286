import { z } from 'zod';
import type { ResourceDefinition } from '../../kube/definition.ts';
import type { KubeObject, ResourceType } from '../../kube/object.ts';
import { rotation } from '../auth/user-password.ts';
import { duration } from '../spec/duration.ts';
import { maxSpecBytes, objectName, type TenantKind } from '../spec/tenants.ts';

/** What the kinds User, Database and Topic have in common. */

export const tenantKinds: TenantKind[] = ['User', 'Database', 'Topic'];

export const typeOf = (kind: TenantKind): ResourceType => ({
  group: 'quorate.io',
  version: 'v1alpha1',
  kind,
  plural: `${kind.toLowerCase()}s`,
  namespaced: true,
});

export const deletionPolicy = z
  .enum(['Retain', 'Delete'])
  .default('Retain')
  .describe('With Delete, deleting this resource deletes the data.');

export const passwordFields = {
  rotation,
  keepPreviousPassword: duration
    .default('1h')
    .describe('How long the previous password still works, if the database can have two.'),
};

const clusterOf = (kinds: string[]) =>
  z
    .object({
      kind: z.enum(kinds).describe('Resource kind of the cluster.'),
      name: objectName.describe('Name of the cluster.'),
      namespace: objectName
        .optional()
        .describe('Namespace of the cluster. Defaults to that of this resource.'),
    })
    .describe('The cluster. One in another namespace must list this namespace in spec.tenants.');

/** `undefined` if the resource is for another kind of cluster. */
export function clusterNamedIn(
  { metadata, spec }: KubeObject,
  kind: string,
): { namespace: string; name: string } | undefined {
  const { cluster } = (spec ?? {}) as { cluster?: { kind?: string; name?: string; namespace?: string } };
  if (cluster?.kind !== kind || cluster.name === undefined) return undefined;
  return { namespace: cluster.namespace ?? metadata.namespace ?? '', name: cluster.name };
}

const condition = z.object({
  type: z.string().describe('Ready: the resource is applied in the cluster as specified.'),
  status: z.enum(['True', 'False', 'Unknown']).describe('Status of the condition.'),
  reason: z.string().optional().describe('Machine-readable reason for the status.'),
  message: z.string().optional().describe('Human-readable explanation.'),
  lastTransitionTime: z.string().optional().describe('When the status last changed.'),
  lastUpdateTime: z.string().optional().describe('When the condition was last written.'),
  observedGeneration: z.number().int().optional().describe('The metadata.generation that it is based on.'),
});

export type TenantCondition = z.infer<typeof condition>;

/** A cluster reads only the namespaces that it lists, so the others keep this default. */
const unanswered: TenantCondition = {
  type: 'Ready',
  status: 'Unknown',
  reason: 'Pending',
  message: 'waiting for the cluster. If it is in another namespace, its spec.tenants must list this one',
  lastTransitionTime: '1970-01-01T00:00:00Z',
};

const status = z
  .object({
    conditions: z.array(condition).optional().describe('Current conditions.'),
    observedGeneration: z.number().int().optional().describe('The metadata.generation that it is based on.'),
    name: z.string().optional().describe('The name in the database.'),
    allowedRights: z
      .array(z.string())
      .optional()
      .describe(
        'The rights that a User gets from "allow" in spec.tenants, or from another namespace\'s sharedWith.',
      ),
    binding: z
      .object({ name: z.string().describe('Name of the Secret.') })
      .optional()
      .describe("A User's connection Secret, as the Service Binding Specification expects it."),
  })
  .default({ conditions: [unanswered], observedGeneration: -1 });

const column = (name: string, jsonPath: string, description: string) =>
  ({ name, type: 'string', jsonPath, description }) as const;

/** `clusterKinds`: the kinds of cluster that accept it. */
export function tenantResource(
  kind: TenantKind,
  description: string,
  clusterKinds: string[],
  fields: z.ZodRawShape,
): ResourceDefinition {
  const { group, version, plural } = typeOf(kind);
  const ready = '.status.conditions[?(@.type=="Ready")]';
  const name = z
    .string()
    .min(1)
    .max(249)
    .optional()
    .describe(
      `The name in the database. Defaults to that of this resource${kind === 'Topic' ? '' : ', with "_" for "-"'}.`,
    );
  return {
    ...{ group, version, kind, plural, singular: kind.toLowerCase(), shortNames: [], description, status },
    maxSpecBytes,
    spec: z.object({ cluster: clusterOf(clusterKinds), name, ...fields }),
    printerColumns: [
      column('Cluster', '.spec.cluster.name', 'Name of the cluster.'),
      column('Ready', `${ready}.status`, 'Whether the cluster has it as specified.'),
      column('Reason', `${ready}.reason`, 'Why it is ready or not.'),
      { ...column('Age', '.metadata.creationTimestamp', 'Time since creation.'), type: 'date' },
    ],
  };
}
