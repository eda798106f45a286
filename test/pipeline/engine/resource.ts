import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../../libs/kube/definition.ts';
import { apiVersionOf, type KubeObject, type ResourceType } from '../../../libs/kube/object.ts';
import { observedStatus } from '../../../libs/reconciler/status.ts';

/** The smallest cluster there can be: one ConfigMap, and where it is given, one member that somebody plays. */
export const toySpec = z.object({
  value: z.string().default('').describe('What the ConfigMap holds.'),
  memberUrl: z.string().optional().describe('Where the member answers; without it, there is none.'),
  hasChores: z.boolean().default(false).describe('Whether it looks for Chores.'),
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
  ...{ apiVersion: apiVersionOf(toyType), kind: toyType.kind },
  ...{ metadata: { namespace, name }, spec },
});

/** Something that the member of a Toy is to do, and that takes long. */
export const choreSpec = z.object({
  toy: z.string().describe('The name of the Toy.'),
  takesMs: z.number().int().describe('How long it takes.'),
});

export const choreResource = {
  group: 'test.quorate.io',
  version: 'v1',
  kind: 'Chore',
  plural: 'chores',
  singular: 'chore',
  shortNames: [],
  description: 'Something that a Toy is to do, and that takes long.',
  spec: choreSpec,
  status: z.object({ phase: z.enum(['Begun', 'Done']).optional().describe('How far it is.') }),
  printerColumns: [],
} satisfies ResourceDefinition;

export const choreType: ResourceType = resourceTypeOf(choreResource);

export const chore = (namespace: string, name: string, spec: z.infer<typeof choreSpec>): KubeObject => ({
  ...{ apiVersion: apiVersionOf(choreType), kind: choreType.kind },
  ...{ metadata: { namespace, name }, spec },
});

/** The Toy that it belongs to. */
export const toyOf = (chore: KubeObject): string | undefined =>
  (chore['spec'] as z.infer<typeof choreSpec> | undefined)?.toy;

export const configMapType: ResourceType = {
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  namespaced: true,
};
