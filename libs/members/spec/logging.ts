import { z } from 'zod';
import type { Template } from '../rules.ts';

/** `spec.logging`, for a server whose own configuration file cannot say this. The start script applies it. Pure. */

export const logging = z
  .object({
    level: z
      .enum(['error', 'warn', 'info', 'debug'])
      .optional()
      .describe('The least severe messages that are logged. Defaults to info.'),
    format: z
      .enum(['text', 'json'])
      .optional()
      .describe('With json, the server logs one JSON object per line. Defaults to text.'),
  })
  .describe("The server's log. A change causes a rolling restart.");

export type Logging = z.infer<typeof logging>;

const path = 'spec.logging';

/** For the template. A default that is spelled out restarts no member. */
export function loggingSettings({ level, format }: Logging = {}): Pick<Template, 'settings'> {
  const asked: Logging = {
    ...(level && level !== 'info' && { level }),
    ...(format === 'json' && { format }),
  };
  return Object.keys(asked).length > 0 ? { settings: { [path]: asked } } : {};
}

export function loggingVariables({ settings }: Template): object[] {
  const { level, format } = (settings?.[path] ?? {}) as Logging;
  return [
    ...(level ? [{ name: 'QUORATE_LOG_LEVEL', value: level.toUpperCase() }] : []),
    ...(format ? [{ name: 'QUORATE_LOG_FORMAT', value: format }] : []),
  ];
}
