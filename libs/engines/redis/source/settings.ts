import { z } from 'zod';
import {
  amountOfQuantity as amountOf,
  repositoryOf,
  type SourceCompanion,
} from '../../../sdk/internal/plan.ts';
import { sentinelPort } from '../ports.ts';
import type { RedisSpec } from '../resource.ts';

/** What the check of a source must know of the spec. Pure. */

export const sourceSettings = z.object({
  isValkey: z.boolean(),
  databases: z.number(),
  /** 0 means no limit. */
  maxMemoryBytes: z.number(),
  /** The members may load modules that the official image lacks. */
  hasOwnModules: z.boolean(),
  /** For an adoption: the users whose password is from a Secret. */
  logins: z.array(z.string()).optional(),
  /** For an adoption with `spec.sentinel`. */
  masterName: z.string().optional(),
});

export type SourceSettings = z.infer<typeof sourceSettings>;

/** As in redis.conf, where `k` is 1000 and `kb` is 1024. */
function bytesOf(text: string): number {
  const [, digits, unit = '', binary] = /^(\d+)([kmg]?)(b?)$/.exec(text.toLowerCase()) ?? [];
  return Number(digits ?? 0) * (binary ? 1024 : 1000) ** (unit === '' ? 0 : 'kmg'.indexOf(unit) + 1);
}

export function settingsOf({
  image,
  config = {},
  pod,
  source,
  password,
  users = [],
  sentinel,
}: RedisSpec): SourceSettings {
  const { limits } = (pod?.resources ?? {}) as { limits?: { memory?: unknown } };
  // pod/start.sh has the same rule.
  const ofLimit = ((amountOf(String(limits?.memory ?? '')) ?? 0) * 3) / 4;
  return {
    isValkey: /valkey/.test(image),
    databases: Number(config['databases']) || 16,
    maxMemoryBytes: config['maxmemory'] === undefined ? ofLimit : bytesOf(String(config['maxmemory'])),
    hasOwnModules: 'loadmodule' in config || !/\/(redis|valkey)$/.test(repositoryOf(image)),
    ...(source?.adopt && {
      logins: [{ name: 'default', ...password }, ...users].flatMap(({ name, secret }) =>
        secret ? name : [],
      ),
      ...(sentinel && { masterName: sentinel.masterName }),
    }),
  };
}

/** The source's Sentinels have the login that its clients will go on using. */
export function sourceSentinel({ sentinel, password }: RedisSpec): SourceCompanion | undefined {
  const login = sentinel?.password && (sentinel.password.secret === undefined ? password : sentinel.password);
  return sentinel && { port: sentinelPort, secret: login?.secret, secretKey: login?.secretKey };
}
