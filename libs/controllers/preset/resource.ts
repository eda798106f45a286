import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { quantity } from '../../members/spec/fields.ts';
import { observedStatus } from '../../reconciler/status.ts';

const amount = z.union([z.number().int(), quantity]);

export const limits = z.record(
  z.string(),
  z.object({
    min: amount.optional().describe('The least: a whole number, or a quantity such as "1Gi".'),
    max: amount.optional().describe('The most.'),
    oneOf: z
      .array(z.unknown())
      .min(1)
      .optional()
      .describe('The values that are allowed. A field with a single one cannot be changed.'),
  }),
);

export type Limits = z.infer<typeof limits>;

export const presetSpec = z.object({
  kind: z.string().min(1).describe('The kind of the clusters that it is for, as their resources say it.'),
  values: z
    .looseObject({})
    .default({})
    .describe('Fields of the spec of that kind. A cluster takes those that it does not set itself, once.'),
  limits: limits
    .default({})
    .describe('What a cluster may set, by the path of the field, e.g. "storage.size". All else is free.'),
});

export type PresetSpec = z.infer<typeof presetSpec>;

export const presetResource = {
  group: 'quorate.io',
  version: 'v1alpha1',
  kind: 'Preset',
  plural: 'presets',
  singular: 'preset',
  shortNames: [],
  description: 'Values and limits for the clusters of its namespace that name it in spec.preset.',
  spec: presetSpec,
  status: observedStatus('Available: clusters can take it.').extend({
    phase: z.enum(['Valid', 'Invalid']).optional().describe('Whether it fits its kind.'),
  }),
  printerColumns: [
    { name: 'For', type: 'string', jsonPath: '.spec.kind', description: 'The kind that it is for.' },
    { name: 'Phase', type: 'string', jsonPath: '.status.phase', description: 'Whether it fits that kind.' },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
} satisfies ResourceDefinition;

export const presetType = resourceTypeOf(presetResource);
