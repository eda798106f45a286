/** Times in the names of backups. They sort as texts do, and every store takes them: `20261217T030000`. */
export const timeName = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 19).replaceAll(/[-:]/g, '');

/** The time that the last part of a path has in it, in milliseconds; NaN where it has none. */
export function timeInName(path: string): number {
  const [, date, hour, minute, second] = /(\d{8})T(\d\d)(\d\d)(\d\d)[^/]*$/.exec(path) ?? [];
  const day = date?.replace(/(....)(..)(..)/, '$1-$2-$3');
  return Date.parse(`${day}T${hour}:${minute}:${second}Z`);
}

/** A time as Kubernetes writes it: `2026-12-17T03:00:00Z`. */
export const isoSeconds = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19)}Z`;
