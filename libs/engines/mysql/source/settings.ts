import { z } from 'zod';
import type { MysqlSpec } from '../resource.ts';

/** What the source pod must know of the spec. Pure. */

/** The replication channel from `spec.source`. */
export const channel = 'quorate_source';

/** Where pod/start.sh puts the CA certificates for the channel, seen from the server's data directory. */
export const authorityFile = '../source-ca.crt';

/** The first copy changes these for its duration. */
export const copyVariables = {
  event_scheduler: 'OFF',
  log_bin_trust_function_creators: 'ON',
  max_allowed_packet: '1G',
};

const names = [
  ...Object.keys(copyVariables),
  'lower_case_table_names',
  'mysql_native_password',
  'partial_revokes',
];

export const sourceSettings = z.object({
  baseServerId: z.number(),
  /** Those of `names` that `my.cnf` sets. */
  variables: z.record(z.string(), z.string()),
  /** An adoption without `rootPasswordSecret`. */
  generatesRoot: z.literal(true).optional(),
  /** In the CLI: `variables` is empty, because the ConfigMap of the survey does not exist yet. */
  isSurveyed: z.literal(true).optional(),
});

export type SourceSettings = z.infer<typeof sourceSettings>;

export function settingsOf({ baseServerId, config, source, rootPasswordSecret }: MysqlSpec): SourceSettings {
  const { lines = [] } = (config ?? {}) as { lines?: string[] };
  const given = lines.map((line) => line.split('=')).filter(([name = '']) => names.includes(name));
  return {
    baseServerId,
    variables: Object.fromEntries(given),
    ...(source?.adopt && !rootPasswordSecret && { generatesRoot: true }),
  };
}
