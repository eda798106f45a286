import { z } from 'zod';
import { repositoryOf } from '../../../sdk/internal/plan.ts';
import { sourceLimits } from '../config.ts';
import { upgradeMethods } from '../pod/major-upgrade.ts';
import type { PostgresSpec } from '../resource.ts';

/** What the source pod must know of the spec. Pure. */

export const excluded = z
  .object({
    databases: z.array(z.string().min(1).max(63)).optional().describe('Databases that are not copied.'),
    extensions: z
      .array(z.string().regex(/^[\w-]{1,63}$/, 'must be the name of an extension'))
      .optional()
      .describe('Extensions that are not created. Nothing else may depend on them.'),
    largeObjects: z
      .array(z.string().min(1).max(63))
      .optional()
      .describe(
        'Databases whose large objects may be left behind. A planned promotion waits until each is listed.',
      ),
    rows: z
      .array(z.string().min(1).max(400))
      .optional()
      .describe(
        'Unlogged tables, as DATABASE.SCHEMA.TABLE, and extensions, as DATABASE.EXTENSION, whose rows may be left behind. A planned promotion waits until each is listed.',
      ),
  })
  .describe('What a migration leaves out.');

/** Settings that change the result of a statement. */
export const resultSettings = [
  ...[
    'TimeZone',
    'DateStyle',
    'IntervalStyle',
    'default_text_search_config',
    'search_path',
    'lc_monetary',
    'lc_numeric',
    'lc_time',
  ],
  ...[
    'standard_conforming_strings',
    'bytea_output',
    'default_transaction_isolation',
    'transform_null_equals',
    'array_nulls',
    'xmloption',
  ],
];

export const settingsSchema = z.object({
  /** A standby needs at least its source's values. */
  limits: z.record(z.string(), z.number()),
  /** How many databases a migration can subscribe to. */
  maxDatabases: z.number(),
  /** The settings that change results, and that `spec.config` sets. In lower case. */
  configured: z.array(z.string()).optional(),
  exclude: excluded.optional(),
  /** The name in `spec.locale`. */
  locale: z.string().optional(),
  /** For an adoption: `spec.password` names a Secret, and `spec.pgHba` has an md5 rule. */
  keepsAppPassword: z.boolean().optional(),
  acceptsMd5: z.boolean().optional(),
  /** For an adoption: the variant, if the members run the official image. */
  officialImage: z.enum(['debian', 'alpine']).optional(),
  /** The pod works for a major upgrade by this method. */
  upgrade: z.enum(upgradeMethods).optional(),
});

export type SourceSettings = z.infer<typeof settingsSchema>;

/** With the values that members have by default. Each subscription takes one of each. */
export const workerLimits = {
  max_logical_replication_workers: 8,
  max_worker_processes: 8,
  max_replication_slots: 10,
};

/** One for the launcher, and one to copy tables. */
export const reservedWorkers = 2;

export function sourceSettings({
  config = {},
  source,
  locale,
  password,
  pgHba = [],
  image,
  version,
}: PostgresSpec): SourceSettings {
  const given = new Map(Object.entries(config).map(([name, value]) => [name.toLowerCase(), Number(value)]));
  const inForce = (defaults: Record<string, number>): [string, number][] =>
    Object.entries(defaults).map(([name, usual]) => [name, given.get(name) || usual]);
  const configured = resultSettings.map((name) => name.toLowerCase()).filter((name) => given.has(name));
  return {
    ...(configured.length > 0 && { configured }),
    ...(source?.exclude && { exclude: source.exclude }),
    ...(locale && { locale: locale.name }),
    ...(source?.adopt && {
      keepsAppPassword: password.secret !== undefined,
      acceptsMd5: pgHba.some((rule) => rule.trim().endsWith(' md5')),
      ...(/^(docker\.io\/)?(library\/)?postgres$/.test(repositoryOf(image)) && {
        officialImage: `${image} ${version}`.includes('alpine') ? 'alpine' : 'debian',
      }),
    }),
    limits: Object.fromEntries(inForce(sourceLimits)),
    maxDatabases: Math.min(...inForce(workerLimits).map(([, value]) => value)) - reservedWorkers,
  };
}
