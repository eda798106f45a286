import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { quantity } from '../../members/spec/fields.ts';
import { observedStatus } from '../../reconciler/status.ts';

const amount = z.union([z.number().int(), quantity]);

export const limits = z.record(
  z.string(),
  z.object({
    min: amount.optional().describe('Minimum: an integer, or a quantity such as "1Gi".'),
    max: amount.optional().describe('Maximum.'),
    oneOf: z.array(z.unknown()).min(1).optional().describe('Allowed values. A single value fixes the field.'),
  }),
);

export type Limits = z.infer<typeof limits>;

export const presetSpec = z.object({
  kind: z.string().min(1).describe('Resource kind of the clusters that this Preset applies to.'),
  values: z
    .looseObject({})
    .default({})
    .describe(
      'Default spec fields for that kind. They are copied once into each cluster that does not set them.',
    ),
  limits: limits
    .default({})
    .describe(
      'Limits on a cluster\'s spec, by field path, e.g. "storage.size". Other fields are unrestricted.',
    ),
});

export type PresetSpec = z.infer<typeof presetSpec>;

export const presetResource = {
  group: 'quorate.io',
  version: 'v1alpha1',
  kind: 'Preset',
  plural: 'presets',
  singular: 'preset',
  shortNames: [],
  description: 'Defaults and limits for the clusters in the same namespace that reference it in spec.preset.',
  spec: presetSpec,
  status: observedStatus('Available: clusters can use it.').extend({
    phase: z.enum(['Valid', 'Invalid']).optional().describe('Whether the Preset is valid for its kind.'),
  }),
  printerColumns: [
    {
      name: 'For',
      type: 'string',
      jsonPath: '.spec.kind',
      description: 'Resource kind of the clusters that this Preset applies to.',
    },
    {
      name: 'Phase',
      type: 'string',
      jsonPath: '.status.phase',
      description: 'Whether the Preset is valid for its kind.',
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Time since creation.',
    },
  ],
} satisfies ResourceDefinition;

export const presetType = resourceTypeOf(presetResource);
