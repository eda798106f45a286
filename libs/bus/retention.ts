import { z } from 'zod';
import { defaultLimits, type StreamLimits, type StreamName } from './streams.ts';

const hourMs = 3_600_000;
const mebibyte = 1024 * 1024;

const hours = (stream: StreamName, what: string) =>
  z.coerce
    .number()
    .min(1)
    .default(defaultLimits[stream].maxAgeMs / hourMs)
    .describe(`Retention of ${what}, in hours. Set the same value on all services.`);

const mebibytes = (stream: StreamName, what: string) =>
  z.coerce
    .number()
    .int()
    .min(1)
    .default(defaultLimits[stream].maxBytes / mebibyte)
    .describe(
      `Size limit for ${what}, in MiB. The oldest are deleted first. NATS reserves this much disk. Set the same ` +
        'value on all services.',
    );

/** Stream retention by age and size, whichever is reached first. */
export const retentionSettings = z.object({
  QUORATE_EVENTS_HOURS: hours('events', 'events'),
  QUORATE_EVENTS_MIB: mebibytes('events', 'the events'),
  QUORATE_DECISIONS_HOURS: hours('decisions', 'decision records'),
  QUORATE_DECISIONS_MIB: mebibytes('decisions', 'the decision records'),
});

export function retentionOf(config: z.infer<typeof retentionSettings>): Record<StreamName, StreamLimits> {
  const limits = (ageHours: number, sizeMebibytes: number): StreamLimits => ({
    maxAgeMs: ageHours * hourMs,
    maxBytes: sizeMebibytes * mebibyte,
  });
  return {
    events: limits(config.QUORATE_EVENTS_HOURS, config.QUORATE_EVENTS_MIB),
    decisions: limits(config.QUORATE_DECISIONS_HOURS, config.QUORATE_DECISIONS_MIB),
    dead: defaultLimits.dead,
  };
}
