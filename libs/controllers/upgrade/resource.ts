import { z } from 'zod';
import { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
import { duration } from '../../members/spec/duration.ts';
import { observedStatus } from '../../reconciler/status.ts';

/**
 * On a cluster: another namespace whose Upgrades may upgrade it. Without this opt-in, permission to create an Upgrade
 * would allow editing every team's clusters.
 */
export const upgradesByLabel = 'quorate.io/upgrades-by';

export const upgradeSpec = z.object({
  kind: z.string().min(1).describe('Resource kind of the clusters to upgrade.'),
  to: z
    .string()
    .regex(/^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$/, 'a version')
    .describe('New spec.version. For a kind without that field, the new tag of spec.image.'),
  allowMajor: z
    .boolean()
    .default(false)
    .describe(
      'Allows major version upgrades. Otherwise the Upgrade does not start if any cluster would change its major version.',
    ),
  selector: z
    .record(z.string(), z.string())
    .default({})
    .describe(
      "Label selector for the clusters. It applies to clusters in the Upgrade's namespace, and to clusters that " +
        `name that namespace in their label ${upgradesByLabel}.`,
    ),
  waves: z
    .array(
      z.union([z.number().int().min(1), z.string().regex(/^(100|[1-9][0-9]?)%$/, 'a share, e.g. "10%"')]),
    )
    .max(100)
    .default([1, '10%', '50%'])
    .describe(
      'Cumulative number or percentage of clusters upgraded after each wave. A final wave upgrades the rest.',
    ),
  wellFor: duration
    .default('10m')
    .describe('How long all upgraded clusters must be healthy before the next wave starts.'),
  paused: z
    .boolean()
    .default(false)
    .describe('While true, no further cluster starts upgrading. Upgrades in progress continue.'),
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
  description: 'Upgrades clusters of one kind to another version, in waves. It stops at the first failure.',
  spec: upgradeSpec,
  status: observedStatus('Complete: all clusters are healthy on the new version.').extend({
    state: z.enum(states).optional().describe('State of the Upgrade. Stopped and Complete are final.'),
    wave: z.string().optional().describe('Most recently started wave, e.g. "2 of 4".'),
    upgraded: z
      .string()
      .optional()
      .describe('Number of healthy clusters on the new version, e.g. "3 of 30".'),
  }),
  printerColumns: [
    {
      name: 'Kind',
      type: 'string',
      jsonPath: '.spec.kind',
      description: 'Resource kind of the clusters to upgrade.',
    },
    { name: 'To', type: 'string', jsonPath: '.spec.to', description: 'Target version.' },
    { name: 'State', type: 'string', jsonPath: '.status.state', description: 'State of the Upgrade.' },
    { name: 'Wave', type: 'string', jsonPath: '.status.wave', description: 'Most recently started wave.' },
    {
      name: 'Upgraded',
      type: 'string',
      jsonPath: '.status.upgraded',
      description: 'Healthy clusters on the new version.',
    },
    {
      name: 'Age',
      type: 'date',
      jsonPath: '.metadata.creationTimestamp',
      description: 'Time since creation.',
    },
  ],
} satisfies ResourceDefinition;

export const upgradeType = resourceTypeOf(upgradeResource);

/** Cumulative cluster counts after each wave. No wave is empty. Pure. */
export function waveEnds(waves: UpgradeSpec['waves'], count: number): number[] {
  const asked = waves.map((wave) =>
    typeof wave === 'number' ? wave : Math.ceil((Number.parseInt(wave, 10) * count) / 100),
  );
  const ends = [...asked, count].map((end) => Math.min(end, count));
  return ends.filter((end, index) => end > Math.max(0, ...ends.slice(0, index)));
}
