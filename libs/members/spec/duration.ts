import { z } from 'zod';

/** Durations in a spec: `90s`, `30m`, `12h`, `7d`, `2w`, and 0. */

const unitsMs = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };

const pattern = '0|[1-9][0-9]{0,5}[smhdw]';

const written = RegExp(`^(${pattern})$`);

const error = 'must be a duration in s, m, h, d or w, e.g. 12h or 2w; or 0';

const zeroOr = (text: RegExp, message: string) =>
  z.union([z.number().int().min(0, message).max(0, message), z.string().regex(text, message)], {
    error: message,
  });

export const duration = zeroOr(written, error);

export const durationOrForever = zeroOr(RegExp(`^(forever|${pattern})$`), `${error}; or forever`);

/** `undefined` if the text is not a duration. */
export function durationMs(text: string): number | undefined {
  if (!written.test(text)) return undefined;
  const unit = text.at(-1) as keyof typeof unitsMs;
  return text === '0' ? 0 : Number(text.slice(0, -1)) * unitsMs[unit];
}
