import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../../libs/kube/definition.ts';
import { apiVersionOf, type KubeObject, type ResourceType } from '../../../libs/kube/object.ts';
import { observedStatus } from '../../../libs/reconciler/status.ts';

/** A minimal cluster: one ConfigMap and, optionally, one fake member. */
export const toySpec = z.object({
  value: z.string().default('').describe('What the ConfigMap holds.'),
  memberUrl: z.string().optional().describe('Where the member answers; without it, there is none.'),
  lookAgainMs: z.number().int().default(10_000).describe('How soon to look at the member again.'),
});

export type ToySpec = z.infer<typeof toySpec>;

export const toyResource = {
  group: 'test.quorate.io',
  version: 'v1',
  kind: 'Toy',
  plural: 'toys',
  singular: 'toy',
  shortNames: [],
  description: 'The smallest cluster there can be, for tests and benchmarks of Quorate.',
  spec: toySpec,
  status: observedStatus('Available or Blocked.').extend({
    value: z.string().optional().describe('What the ConfigMap holds at present.'),
    member: z.string().optional().describe('What the member says of itself.'),
  }),
  printerColumns: [],
} satisfies ResourceDefinition;

export const toyType: ResourceType = resourceTypeOf(toyResource);

/** A cluster as a user applies it. */
export const toy = (namespace: string, name: string, spec: z.input<typeof toySpec>): KubeObject => ({
  apiVersion: apiVersionOf(toyType),
  kind: toyType.kind,
  metadata: { namespace, name },
  spec,
});

export const configMapType: ResourceType = {
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  namespaced: true,
};
