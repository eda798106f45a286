import { z } from 'zod';

/** Building blocks of the chart's values. */

export const group = <Shape extends z.ZodRawShape>(description: string, shape: Shape) =>
  z
    .strictObject(shape)
    // Helm merges values with the defaults, so an empty group gets all its defaults.
    .prefault({} as never)
    .describe(description);

export const text = (description: string) => z.string().default('').describe(description);

/** Credentials belong in a Secret, not in a URL. */
export const url = (pattern: RegExp, description: string) =>
  z.string().regex(pattern).default('').describe(description);

const quantities = z.record(z.string(), z.union([z.string(), z.number()]));

export const resources = (requests: Record<string, string>, limits: Record<string, string>) =>
  group('Container resource requests and limits.', {
    requests: quantities.default(requests).describe('Resources that the scheduler reserves.'),
    limits: quantities
      .default(limits)
      .describe('The container is restarted above the memory limit, and throttled above the CPU limit.'),
  });

export const image = (repository: string, tag: string, tagDescription = 'Tag.') => ({
  repository: z.string().min(1).default(repository).describe('Image, without the tag.'),
  tag: z.string().default(tag).describe(tagDescription),
  pullPolicy: z
    .enum(['Always', 'IfNotPresent', 'Never'])
    .default('IfNotPresent')
    .describe('Image pull policy.'),
});
