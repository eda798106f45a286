import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { duration } from '../../members/spec/duration.ts';
import { observedStatus } from '../../reconciler/status.ts';

/**
 * On a cluster: the other namespace whose Upgrades may take it. Without such consent, whoever may make an Upgrade could edit the
 * clusters of all teams.
 */
export const upgradesByLabel = 'quorate.io/upgrades-by';

export const upgradeSpec = z.object({
  kind: z.string().min(1).describe('The kind of the clusters, as their resources say it.'),
  to: z
    .string()
    .regex(/^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$/, 'a version')
    .describe('Their new spec.version. Of a kind that has none, the tag of spec.image.'),
  allowMajor: z
    .boolean()
    .default(false)
    .describe('Clusters may go to another major version. Otherwise nothing begins if one would.'),
  selector: z
    .record(z.string(), z.string())
    .default({})
    .describe(
      `Only clusters with these labels. It chooses among those of its own namespace, and those that name this in their label ${upgradesByLabel}.`,
    ),
  waves: z
    .array(
      z.union([z.number().int().min(1), z.string().regex(/^(100|[1-9][0-9]?)%$/, 'a share, e.g. "10%"')]),
    )
    .max(100)
    .default([1, '10%', '50%'])
    .describe(
      'How many have the new version after each wave: a number, or a share. A last wave takes the rest.',
    ),
  wellFor: duration
    .default('10m')
    .describe('How long all that have the new version must be well before the next wave begins.'),
  paused: z
    .boolean()
    .default(false)
    .describe('While true, no more clusters get the new version. Those that have begun go on.'),
});

export type UpgradeSpec = z.infer<typeof upgradeSpec>;

const states = ['Waiting', 'Running', 'Paused', 'Stopped', 'Complete'] as const;

export type UpgradeState = (typeof states)[number];

export const upgradeResource = {
  group: 'quorate.io',
  version: 'v1alpha1',
  kind: 'Upgrade',
  plural: 'upgrades',
  singular: 'upgrade',
  shortNames: [],
  description: 'Brings clusters of one kind to another version, in waves. The first failure stops it.',
  spec: upgradeSpec,
  status: observedStatus('Complete: all have the new version, and were well with it.').extend({
    state: z.enum(states).optional().describe('How far it is. Stopped and Complete are final.'),
    wave: z.string().optional().describe('The wave that has begun last, e.g. "2 of 4".'),
    upgraded: z.string().optional().describe('How many are well with the new version, e.g. "3 of 30".'),
  }),
  printerColumns: [
    { name: 'Kind', type: 'string', jsonPath: '.spec.kind', description: 'The kind of the clusters.' },
    { name: 'To', type: 'string', jsonPath: '.spec.to', description: 'Their new version.' },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'How far it is.' },
    { name: 'Wave', type: 'string', jsonPath: '.status.wave', description: 'The wave that has begun last.' },
    {
      name: 'Upgraded',
      type: 'string',
      jsonPath: '.status.upgraded',
      description: 'Well with the new version.',
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Since when it exists.',
    },
  ],
} satisfies ResourceDefinition;

export const upgradeType = resourceTypeOf(upgradeResource);

/** How many of so many clusters have the new version after each wave. No wave is empty. Pure. */
export function waveEnds(waves: UpgradeSpec['waves'], count: number): number[] {
  const asked = waves.map((wave) =>
    typeof wave === 'number' ? wave : Math.ceil((Number.parseInt(wave, 10) * count) / 100),
  );
  const ends = [...asked, count].map((end) => Math.min(end, count));
  return ends.filter((end, index) => end > Math.max(0, ...ends.slice(0, index)));
}
